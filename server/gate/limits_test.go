package gate

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

func TestListBeyondTheLimitIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := newGate(t, "")
		list := func() int {
			w := httptest.NewRecorder()
			g.answer(w, httptest.NewRequestWithContext(t.Context(), "GET", "/api/v1/pods", nil), Request{}, func(ctx context.Context, _ Request) (*Body, error) {
				<-ctx.Done()
				return nil, ctx.Err()
			})
			return w.Code
		}
		for range maxLists {
			go list()
		}
		synctest.Wait()
		began := time.Now()
		if code := list(); code != http.StatusTooManyRequests || time.Since(began) != listPatience {
			t.Errorf("status %d after %v, want 429 after %v", code, time.Since(began), listPatience)
		}
	})
}

// stalledClient never reads, so a write blocks until its deadline.
type stalledClient struct {
	*httptest.ResponseRecorder
	deadline time.Time
}

func (c *stalledClient) SetWriteDeadline(at time.Time) error { c.deadline = at; return nil }

func (c *stalledClient) Write([]byte) (int, error) {
	time.Sleep(time.Until(c.deadline))
	return 0, os.ErrDeadlineExceeded
}

// busySource is a source whose watches always have another event.
type busySource struct{ nothing }

func (s busySource) Watch(context.Context, Request) (Stream, error) { return s, nil }
func (busySource) Close()                                           {}
func (busySource) Next(context.Context, time.Duration) (Event, error) {
	return Event{Line: []byte("{}\n"), RV: "1"}, nil
}

func TestStalledClientsAreDropped(t *testing.T) {
	for path, want := range map[string]time.Duration{"/api/v1/pods": answerPatience, "/api/v1/pods?watch=1": writePatience} {
		synctest.Test(t, func(t *testing.T) {
			g, began := newGate(t, ""), time.Now()
			g.source = busySource{}
			r := httptest.NewRequest("GET", path, nil)
			r.Host = "scope:1"
			client := &stalledClient{ResponseRecorder: httptest.NewRecorder()}
			if g.ServeHTTP(client, r); time.Since(began) != want {
				t.Errorf("%s: status %d, dropped after %v, want %v", path, client.Code, time.Since(began), want)
			}
		})
	}
}
