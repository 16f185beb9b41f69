package leak

import (
	"testing"
	"testing/synctest"
)

type exitCode int

func (c exitCode) Run() int { return int(c) }

func TestCheck(t *testing.T) {
	for _, want := range []int{0, 3} {
		if got := Check(exitCode(want)); got != want {
			t.Errorf("without a leak, Check = %d, want %d", got, want)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		stop := make(chan struct{})
		defer close(stop)
		go func() { <-stop }()
		if got := Check(exitCode(0)); got != 1 {
			t.Errorf("with a leaked goroutine, Check = %d, want 1", got)
		}
	})
}
