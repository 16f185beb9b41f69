package hub

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/server/gate"
)

type renewingCluster struct {
	*fakeCluster
	renewed chan struct{}
}

func (c renewingCluster) Renewed() <-chan struct{} { return c.renewed }

func TestAFeedDoesNotWaitForItsBackoffAfterALogin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := renewingCluster{newCluster(), make(chan struct{}, 1)}
		c.put("a", "")
		h := New(t.Context(), c, nil)
		if _, err := list(t, h, gate.Query{}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		c.with(func() { c.broken++; c.listErr, c.watchErr = gate.ErrCredentials, gate.ErrCredentials })
		time.Sleep(3 * time.Minute)

		// Renewals that do not help this feed lose no objects, and cause few requests.
		before := c.count("list ")
		for range 600 {
			select {
			case c.renewed <- struct{}{}:
			default:
			}
			time.Sleep(100 * time.Millisecond)
		}
		if l, err := list(t, h, gate.Query{}); err != nil || len(l.names()) != 1 || c.count("list ")-before > 30 {
			t.Errorf("after %d more lists, the cache has %v: %v", c.count("list ")-before, l.names(), err)
		}
		time.Sleep(3 * time.Minute)

		c.put("b", "")
		c.with(func() { c.listErr, c.watchErr = nil, nil })
		c.renewed <- struct{}{}
		synctest.Wait()
		l, err := list(t, h, gate.Query{})
		if state := h.Feeds()[0].State; err != nil || state != "current" || !slices.Equal(l.names(), c.names()) {
			t.Errorf("right after the login, the feed is %s and has %v: %v", state, l.names(), err)
		}
	})
}
