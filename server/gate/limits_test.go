package gate

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

func TestListBeyondTheLimitIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &Gate{lists: make(chan struct{}, maxLists), log: slog.New(slog.DiscardHandler)}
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
