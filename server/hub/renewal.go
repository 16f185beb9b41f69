package hub

import (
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
			f.retryIfRejected()
		}
		h.mu.Unlock()
		select {
		case <-time.After(renewalPause):
		case <-h.ctx.Done():
			return
		}
	}
}

// retryIfRejected starts a new Reflector if the credentials have failed. The feed keeps its objects.
func (f *feed) retryIfRejected() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.trouble != nil && f.trouble.Reason == gate.ErrCredentials.Reason {
		f.over()
	}
}
