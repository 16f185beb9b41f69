package walk

import (
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// The versions to which the remarks about other engines refer: the last classic one, and the last one
// whose batches hold each key once.
var (
	classicVersion     = minorRelease(machine.EngineNamed("ordered").Since - 1)
	uniqueBatchVersion = minorRelease(machine.EngineNamed("coalesced").Since - 1)
)

func minorRelease(minor int) string { return "v0." + decimal(int64(minor)) + ".0" }

// tracedDepth is the length of a FIFO above which Pop measures its own time.
const tracedDepth = 10

func (w *walker) isClassic() bool { return w.s.Engine().Trays }

// fifoWalk walks through DeltaFIFO and RealFIFO, and the loop that pops them.
type fifoWalk struct{ *walker }

func (w fifoWalk) isStored(key trace.ID) bool {
	_, ok := w.s.Store.Get(key)
	return ok
}

func deltaType(t int64) string { return machine.DeltaType(t).String() }

func deltaTypes(deltas []state.Delta) (types []string) {
	for _, d := range deltas {
		types = append(types, deltaType(d.Type))
	}
	return types
}

// replace adds the FIFO's Replace, and reports whether it succeeded.
func (w fifoWalk) replace() bool {
	if w.isClassic() {
		return w.deltaReplace()
	}
	return w.realReplace()
}

// checkSynced adds the test behind HasSynced.
func (w fifoWalk) checkSynced() {
	name, synced, waiting := "RealFIFO.checkSynced_locked", "246 247+ 249 250", "246 247-*"
	if w.isClassic() {
		name, synced, waiting = "DeltaFIFO.checkSynced_locked", "377 378+ 380 381", "377 378-*"
	}
	call := w.enter(name, 0)
	call.Remark = "has-synced"
	w.set("left", decimal(w.s.FIFO.Left))
	if w.either(w.s.FIFO.Left == 0, synced, waiting) && w.s.FIFO.Busy {
		call.Remark, call.Version = "synced-after-pop", classicVersion
	} else {
		w.cause(trace.FIFOSynced)
	}
	w.leave()
}
