package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// withProcessedSyncs fills an empty FIFO with the deltas of a resync that began and ended within the step. Like a
// handler's finished calls, they have a tick. Without them, a still would not show that a resync passes the FIFO.
// line names them if they have no labels.
func (d informerParts) withProcessedSyncs(list *flow.List) (_ *flow.List, line flow.Block) {
	const most = 8 // more would be dots, which have no tick
	syncs := d.processedSyncs()
	if len(syncs) == 0 || list.Total > 0 {
		return list, flow.Sequence()
	}
	if len(syncs) > most {
		return list, syncLine(syncs)
	}
	done := &flow.List{Place: FIFOPart, Total: len(syncs), Unit: list.Unit}
	sharesLabel := d.v.cramped() || d.v.narrow() // a label for each would take several lines
	ids := map[string]int{}
	for i, delta := range syncs {
		c := d.deltaCard(delta, ids)
		c.Index, c.Status, c.Token.Done = i, "✓", true
		c.Pinned = i == 0 // its label names the type, however little room there is
		if sharesLabel {
			c.Verb, c.Version, c.Status = "", "", ""
		}
		done.Cards = append(done.Cards, c)
	}
	if !sharesLabel {
		return done, flow.Sequence()
	}
	return done, syncLine(syncs)
}

// syncLine names the deltas of a processed resync together.
func syncLine(syncs []state.Delta) flow.Block {
	label := DeltaName(syncs[0])
	if len(syncs) > 1 {
		label += " ×" + draw.Number(len(syncs))
	}
	return &flow.Text{Runs: []draw.Run{draw.Inked(label+" ✓", draw.Text2)}}
}

// processedSyncs returns the Sync deltas, or the SyncAll, of the step's last resync, if the FIFO has since run empty.
func (d informerParts) processedSyncs() (syncs []state.Delta) {
	isAtRest := !d.ended() && !d.inMotion() && !d.s.FIFO.Busy
	if !d.v.Sizer.Detailed || !isAtRest {
		return nil
	}
	// A long step can have several resyncs. Only the last one is drawn, and nothing from before a restart.
	for _, e := range slices.Backward(d.events) {
		endsEarlierResync := e.Op == trace.FIFOBegin && syncs != nil
		if endsEarlierResync || e.Op == trace.Restart {
			break
		}
		// Older FIFOs queue a delta for each key, and the newer ones a single delta for all.
		switch {
		case e.Op == trace.FIFOPush && e.Type() == trace.DeltaSync && !isReplacing(d.s):
			syncs = append(syncs, state.Delta{Type: e.Type(), Key: e.Key, RV: d.s.Recorder().Object(e.Val).RV})
		case e.Op == trace.FIFOMark && e.Type() == trace.DeltaSyncAll:
			syncs = append(syncs, state.Delta{Type: e.Type()})
		}
	}
	slices.Reverse(syncs)
	return syncs
}

// isReplacing reports whether Replace is the latest call of a program's own FIFO. Without EmitDeltaTypeReplaced, its
// deltas have the type Sync, although there is no resync.
func isReplacing(s *state.State) bool { return s.Structure.Call.Method == "Replace" }
