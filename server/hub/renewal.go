package hub

import (
	"context"
	"time"

	"github.com/informerscope/informerscope/server/gate"
)

// renewalPause is the shortest time between two early retries. Credentials can work for some requests only.
const renewalPause = 15 * time.Second

// retryAfterRenewals ends the backoff of the feeds that wait for credentials, so that a user who has logged in
// does not wait for it.
func (h *Hub) retryAfterRenewals(renewed <-chan struct{}) {
	for {
		select {
		case <-renewed:
		case <-h.ctx.Done():
			return
		}
		h.mu.Lock()
		for _, f := range h.feeds {
			f.wake()
		}
		h.mu.Unlock()
		select {
		case <-time.After(renewalPause):
		case <-h.ctx.Done():
			return
		}
	}
}

// wake ends the pause of untilAccepted.
func (f *feed) wake() {
	if !f.isRejected() {
		return
	}
	select {
	case f.renewed <- struct{}{}:
	default: // it is already due
	}
}

// isRejected reports whether the feed's last request has failed because of the credentials.
func (f *feed) isRejected() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.trouble != nil && f.trouble.Reason == gate.ErrCredentials.Reason
}

// untilAccepted repeats a request while the credentials fail. The Reflector would do that too, but nothing can end
// its backoff except a relist, which ends the clients' watches.
func untilAccepted[T any](ctx context.Context, f *feed, request func() (T, error)) (T, error) {
	for backoff := pauses(); ; {
		result, err := request()
		if err == nil || ctx.Err() != nil || !f.isRejected() {
			return result, err
		}
		select {
		case <-time.After(backoff.Step()):
		case <-f.renewed:
		case <-ctx.Done():
			return result, ctx.Err()
		}
	}
}
