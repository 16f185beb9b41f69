package samplecode

import (
	"fmt"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
)

const defaultLimiter = "workqueue.DefaultTypedControllerRateLimiter[string]()"

// withLimiter replaces the default rate limiter in a line if the scenario has a fast-slow limiter.
func withLimiter(line string, c sim.Config) string {
	l := c.FastSlow
	if !l.Valid() {
		return line
	}
	code := fmt.Sprintf("workqueue.NewTypedItemFastSlowRateLimiter[string](%s, %s, %d)", duration(l.Fast), duration(l.Slow), l.Attempts)
	if c.QPS != 0 {
		bucket := fmt.Sprintf("&workqueue.TypedBucketRateLimiter[string]{Limiter: rate.NewLimiter(%g, %d)}", c.QPS, c.Burst)
		code = fmt.Sprintf("workqueue.NewTypedMaxOfRateLimiter(%s, %s)", code, bucket)
	}
	return strings.Replace(line, defaultLimiter, code, 1)
}

// duration returns d as a Go expression.
func duration(d time.Duration) string {
	switch {
	case d%time.Second == 0:
		return fmt.Sprintf("%d*time.Second", d/time.Second)
	case d%time.Millisecond == 0:
		return fmt.Sprintf("%d*time.Millisecond", d.Milliseconds())
	}
	return fmt.Sprintf("%d*time.Nanosecond", d.Nanoseconds())
}
