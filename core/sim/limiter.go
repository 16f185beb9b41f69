package sim

import (
	"cmp"
	"time"
)

// Names of the rate limiter presets.
const (
	// ClientGoLimiter is workqueue.DefaultTypedControllerRateLimiter: exponential backoff per key
	// from 5 ms to 1000 s, combined with a shared token bucket of 10 per second and a burst of 100.
	ClientGoLimiter = "client-go"
	// ControllerRuntimeLimiter is controller-runtime's default with its priority queue: the same
	// backoff without a token bucket. The zero Config uses it on either queue.
	ControllerRuntimeLimiter = "controller-runtime"
)

const (
	defaultBase   = 5 * time.Millisecond
	defaultMax    = 1000 * time.Second
	clientGoQPS   = 10
	clientGoBurst = 100
)

// WithLimiter returns c with the named rate limiter preset. If there is no such preset, it returns
// c unchanged and false.
func (c Config) WithLimiter(name string) (Config, bool) {
	switch name {
	case ClientGoLimiter:
		c.QPS, c.Burst = clientGoQPS, clientGoBurst
	case ControllerRuntimeLimiter:
		c.QPS, c.Burst = 0, 0
	default:
		return c, false
	}
	c.Base, c.Max = defaultBase, defaultMax
	return c, true
}

// LimiterName returns the preset that matches c's rate limiter, or "" for custom values.
func (c Config) LimiterName() string {
	switch {
	case cmp.Or(c.Base, defaultBase) != defaultBase || cmp.Or(c.Max, defaultMax) != defaultMax:
		return ""
	case c.QPS == 0:
		return ControllerRuntimeLimiter
	case c.QPS == clientGoQPS && c.Burst == clientGoBurst:
		return ClientGoLimiter
	}
	return ""
}
