package samplecode

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
)

func TestTheControllerBuildsTheFastSlowLimiter(t *testing.T) {
	config := sim.Config{FastSlow: state.FastSlow{Fast: 5 * time.Millisecond, Slow: 10 * time.Second, Attempts: 2}}
	code := fmt.Sprint(Listing(Options{Config: config, Columns: 80}).Lines)
	want := "NewTypedItemFastSlowRateLimiter[string](5*time.Millisecond, 10*time.Second, 2)"
	if !strings.Contains(code, want) || strings.Contains(code, defaultLimiter) {
		t.Errorf("want %s in place of the default limiter:\n%s", want, code)
	}
}
