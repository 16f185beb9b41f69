package state

import (
	"fmt"
	"time"
)

// FastSlow holds the settings of an ItemFastSlowRateLimiter. The zero value means another limiter.
type FastSlow struct {
	Fast, Slow time.Duration
	Attempts   int // how many failures of a key get the fast delay
}

// Valid reports whether all settings are positive and Slow is longer than Fast.
func (l FastSlow) Valid() bool { return l.Attempts > 0 && l.Fast > 0 && l.Slow > l.Fast }

// Delay returns the delay after a key's nth failure, ns.
func (l FastSlow) Delay(n int64) int64 {
	if n <= int64(l.Attempts) {
		return int64(l.Fast)
	}
	return int64(l.Slow)
}

// String returns the settings as a scenario's header has them.
func (l FastSlow) String() string {
	return fmt.Sprintf("fast=%s slow=%s attempts=%d", l.Fast, l.Slow, l.Attempts)
}
