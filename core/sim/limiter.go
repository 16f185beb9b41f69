package sim

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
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
	c.FastSlow = state.FastSlow{}
	return c, true
}

// newLimiter builds the per-key limiter, combined with the token bucket if there is one.
func (w *World) newLimiter() {
	keyer := machine.KeyDefault[string]()
	tap := w.rec.AddPart("limiter", "limiter")
	perKeyTap := tap
	if w.cfg.QPS != 0 {
		perKeyTap = trace.Tap{} // MaxOf records the result
	}
	if l := w.cfg.FastSlow; l.Valid() {
		// trace: limiter.fastslow
		w.limit = machine.NewFastSlow(int64(l.Fast), int64(l.Slow), l.Attempts, perKeyTap, keyer)
		tap.Begin()
		tap.Note(trace.LimitFastSlow, 0, strconv.Itoa(l.Attempts), int64(l.Fast), int64(l.Slow))
	} else {
		w.limit = machine.NewExponential(int64(w.cfg.Base), int64(w.cfg.Max), perKeyTap, keyer)
	}
	if w.cfg.QPS != 0 {
		bucket := machine.NewBucket(w.cfg.QPS, w.cfg.Burst, trace.Tap{}, keyer)
		bucket.Tell(tap)
		w.bucket = bucket
		w.limit = machine.NewMaxOf([]machine.Limiter[string]{w.limit, bucket}, tap, keyer)
	}
}
