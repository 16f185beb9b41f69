package machine

import "github.com/informerscope/informerscope/core/trace"

// population counts down what was in a FIFO when it was first filled. A FIFO has synced
// when it was filled and nothing of that is left.
type population struct {
	populated bool
	synced    bool
	told      bool // somebody was told that it has synced
	left      int
}

// fill says that n items are the initial population; only the first filling counts.
func (p *population) fill(tap trace.Tap, n int) {
	if p.populated {
		return
	}
	// trace: fifo.initial filled
	p.populated, p.left = true, n
	p.emit(tap)
	p.check(tap)
}

// leave says that n items were handed out or processed.
func (p *population) leave(tap trace.Tap, n int) {
	if p.left <= 0 {
		return
	}
	// trace: fifo.initial
	p.left -= n
	p.emit(tap)
}

func (p *population) emit(tap trace.Tap) {
	populated := int64(0)
	if p.populated {
		populated = 1
	}
	tap.Numbers(trace.FIFOInit, 0, int64(p.left), populated)
}

// exhausted reports whether the FIFO was filled and the count has reached zero.
func (p *population) exhausted() bool { return p.populated && p.left == 0 }

// check marks the FIFO as synced if the population is exhausted. No Pop may be running.
func (p *population) check(tap trace.Tap) {
	if !p.synced && p.exhausted() {
		// trace: fifo.synced
		p.synced = true
		tap.Emit(trace.FIFOSynced, 0)
	}
}

// edge reports the first time it is asked after the FIFO has synced.
func (p *population) edge() bool {
	if !p.synced || p.told {
		return false
	}
	p.told = true
	return true
}
