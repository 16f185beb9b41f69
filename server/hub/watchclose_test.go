package hub_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// closeAfterWatch keeps net/http from reusing the connection of a watch.
//
// Before net/http reuses a connection, it drains the closed body for up to 50 ms. client-go closes a
// watch's body while another goroutine reads it, so the drain waits for a mutex. A synctest bubble's
// clock stops while a goroutine waits for a mutex, so the 50 ms would never pass.
type closeAfterWatch struct{ next http.RoundTripper }

func (c closeAfterWatch) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Query().Has("watch") {
		r = r.Clone(r.Context())
		r.Close = true
	}
	return c.next.RoundTrip(r)
}

// Without closeAfterWatch, this test hangs in the first sleep after Stop.
func TestStoppingAClientGoWatchEndsItAtTheServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStack(t, newFaulty(t, false), setup{})
		w, err := s.client.Resource(podsOf).Watch(t.Context(), metav1.ListOptions{SendInitialEvents: new(false), ResourceVersionMatch: "NotOlderThan"})
		if err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if got := s.front.open(); got != 1 {
			t.Fatalf("%d connections during the watch, want 1", got)
		}
		w.Stop()
		time.Sleep(time.Second)
		if got := s.front.open(); got != 0 {
			t.Errorf("%d connections after Stop, want 0", got)
		}
	})
}

// open returns the number of connections that are still in use.
func (w *wire) open() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	halves := 0
	for _, h := range w.halves {
		if !h.over() {
			halves++
		}
	}
	return (halves + 1) / 2
}
