package calls

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

var (
	indexOps   = []trace.Op{trace.IndexAdd, trace.IndexDel}
	storeOps   = []trace.Op{trace.StorePut, trace.StoreDel}
	handlerOps = []trace.Op{trace.NotePush, trace.NoteTake}
)

// captionOps lists what a caption can be about, best first, in the views that hide most of an event's way.
var captionOps = map[string][][]trace.Op{
	"index":     {indexOps, storeOps},
	"store":     {indexOps, slices.Concat(storeOps, handlerOps)},
	"listener":  {handlerOps},
	"limiter":   {{trace.LimitWhen}, {trace.HeapDue}},
	"listwatch": {{trace.ReflListed, trace.ReflWatch}, {trace.ReflEvent}},
}

// CaptionOps returns the ops that the caption of a press should tell, or nil for the usual ones.
func (f Figure) CaptionOps(events []trace.Event) []trace.Op {
	if f.State.Crash != "" {
		return nil
	}
	for _, ops := range captionOps[f.View] {
		if slices.ContainsFunc(events, func(e trace.Event) bool { return slices.Contains(ops, e.Op) }) {
			return ops
		}
	}
	return nil
}
