package loop

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"testing/synctest"
	"time"
)

// turns removes the races between goroutines that wake at the same virtual time. It releases one at a time, in the
// order that the load model has chosen. No time passes while a goroutine waits for its turn, so the real libraries
// still decide when each key is due, which keys the workers get, and when a token is free.
type turns struct {
	mu      sync.Mutex
	pending []turn
	posted  chan struct{}
}

type turn struct {
	phase, order int
	run          func()
}

// The phases of one instant.
const (
	listPhase = iota
	startPhase
	wakePhase
	changePhase
)

func (t *turns) post(phase, order int, run func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.pending = append(t.pending, turn{phase, order, run})
	select {
	case t.posted <- struct{}{}:
	default:
	}
}

// await blocks until the caller's turn. It returns false if the run ends first.
func (t *turns) await(ctx context.Context, phase, order int) bool {
	released := make(chan struct{})
	t.post(phase, order, func() { close(released) })
	select {
	case <-released:
		return true
	case <-ctx.Done():
		return false
	}
}

// next waits until all other goroutines block, and returns the first turn or nil.
func (t *turns) next() (run func()) {
	synctest.Wait()
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.pending) == 0 {
		return nil
	}
	slices.SortFunc(t.pending, func(a, b turn) int { return cmp.Or(a.phase-b.phase, a.order-b.order) })
	run = t.pending[0].run
	t.pending = t.pending[1:]
	return run
}

func (t *turns) runFor(d time.Duration) {
	end := time.After(d)
	for {
		select {
		case <-end:
			return
		case <-t.posted:
			for run := t.next(); run != nil; run = t.next() {
				run()
			}
		}
	}
}
