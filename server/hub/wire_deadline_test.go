package hub_test

import (
	"errors"
	"os"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// An HTTP server ends a pending read with a deadline in the past, on many connections at once.
func TestPastDeadlinesEndConcurrentReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var group sync.WaitGroup
		for range 8 {
			c := &conn{in: newHalf(), out: newHalf()}
			group.Go(func() {
				if _, err := c.Read(make([]byte, 1)); !errors.Is(err, os.ErrDeadlineExceeded) {
					t.Errorf("Read returned %v, want the deadline's error", err)
				}
			})
			group.Go(func() {
				time.Sleep(time.Second) // until every reader waits
				for range 5000 {
					_ = c.SetReadDeadline(time.Unix(1, 0))
				}
			})
		}
		group.Wait()
	})
}
