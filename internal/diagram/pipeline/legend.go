package pipeline

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
)

// legendKey is what a legend was made from.
type legendKey struct {
	recorder *trace.Recorder
	events   uint64
}

// Legend returns the colours and tags of the keys in a trace.
func (z *Sizer) Legend(rec *trace.Recorder) *diagram.Legend {
	key := legendKey{rec, min(rec.Len(), diagram.ScannedEvents)}
	if z.legend == nil || z.legendOf != key {
		z.legend = diagram.NewLegend(diagram.KeysOf(rec))
		z.legendOf = key
	}
	return z.legend
}
