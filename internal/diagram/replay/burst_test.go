package replay

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

func TestTheBurstIsTheLastOneBeforeThePlayhead(t *testing.T) {
	var endless []int
	for second := 10; second < 190; second++ {
		endless = append(endless, second)
	}
	for name, c := range map[string]struct {
		seconds            []int // of the watch events
		shown, first, last int
	}{
		"the last of two":        {[]int{10, 10, 11, 50, 51, 52}, 200, 50, 52},
		"the one before":         {[]int{10, 10, 11, 50, 51, 52}, 30, 10, 11},
		"the first, before both": {[]int{10, 10, 11, 50, 51, 52}, 0, 10, 11},
		"Pods that start slowly": {[]int{10, 10, 10, 20, 20, 20, 30, 30, 30}, 15, 10, 30},
		"noise around it":        {[]int{5, 10, 10, 11, 20, 30, 90}, 200, 10, 11},
		"a small last step":      {[]int{10, 10, 11, 20, 20, 30, 30}, 200, 10, 20},
		"only noise":             {[]int{10, 90}, 200, 90, 90},
		"no rest":                {endless, 200, 129, 189},
		"no rest, rewound":       {endless, 40, 40, 100},
		"only a list":            {nil, 200, 0, 0},
	} {
		rec := trace.New(0)
		fifo := rec.AddPart("fifo", "fifo ordered").Part()
		rec.AddPart("store", "store")
		push := func(second int, delta int64) {
			rec.Append(trace.Event{Op: trace.FIFOPush, At: int64(second) * 1e9, Part: fifo, Key: rec.Intern("a"), B: delta, Flag: trace.First})
		}
		for _, second := range append([]int{0}, c.seconds...) {
			push(second, map[bool]int64{true: trace.DeltaReplaced, false: trace.DeltaUpdated}[second == 0])
		}
		for range 10 { // a relist
			push(200, trace.DeltaReplaced)
		}
		p := New(Source{Analysis: analysis.Of(rec), System: state.NewSystem(rec)}, 0)
		p.Seek(time.Duration(c.shown) * time.Second)
		from, to, found := p.Burst()
		isRight := from == time.Duration(c.first)*time.Second-beforeBurst && to == time.Duration(c.last)*time.Second+afterBurst
		if found != (c.seconds != nil) || found && !isRight {
			t.Errorf("%s: the burst (%t) is from %v to %v, want the events from %d s to %d s", name, found, from, to, c.first, c.last)
		}
	}
}
