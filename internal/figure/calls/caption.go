package calls

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/story/tell"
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

// Caption describes the last press by what the view shows of it. m is the step of that press.
func (f Figure) Caption(t tell.Teller, m tell.Moment) string {
	m.Only = f.opsToTell(m.Line.PartEvents(m.Step, m.Part))
	return t.Caption(m)
}

// opsToTell returns the ops that the caption of a press should tell, or nil for the usual ones.
func (f Figure) opsToTell(events []trace.Event) []trace.Op {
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
