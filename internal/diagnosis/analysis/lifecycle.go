package analysis

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
)

// Lifecycle is the history of a controller-runtime manager, controller or source, or of a leader elector.
// Each Seq is the first event with that state, except that Failed is the last.
type Lifecycle struct {
	Name trace.ID // of a controller, the kind that a source watches, or an elector's lock
	Site trace.ID // where it was created

	Created, Started, Ready, Failed, Ended Seq

	Error trace.ID // of Ended, or else of Failed
	// Controller is the index of a source's controller in Analysis.ManagedControllers, or -1.
	Controller int
}

type lifecycleID struct {
	op trace.Op
	id int64
}

func (a *Analysis) changeState(table *[]Lifecycle, e *trace.Event) {
	id := lifecycleID{e.Op, e.A}
	i, known := a.lifecycles[id]
	// The recorder's id is an address, which Go can reuse. A controller is announced with each of its sources.
	if known && e.After == trace.StateCreated {
		known = e.Op == trace.ControllerState && (*table)[i].Name == e.Key && (*table)[i].Ended == 0
	}
	if known && e.After == trace.StateStarted {
		known = (*table)[i].Started == 0
	}
	if known && e.Op == trace.LeaderState && e.After == trace.StateReady && (*table)[i].Failed != 0 {
		term := Lifecycle{Name: (*table)[i].Name, Site: (*table)[i].Site, Started: a.seq, Controller: -1}
		i, *table = len(*table), append(*table, term) // an elector that regains its Lease begins a new row
		a.lifecycles[id] = i
	}
	if !known {
		i = len(*table)
		a.lifecycles[id] = i
		*table = append(*table, Lifecycle{Controller: -1})
	}
	l := &(*table)[i]
	l.Name, l.Site = cmp.Or(l.Name, e.Key), cmp.Or(l.Site, a.Rec.SiteOf(e.Seq))
	if controller, ok := a.lifecycles[lifecycleID{trace.ControllerState, e.B}]; ok && e.B != 0 {
		l.Controller = controller
	}
	switch e.After {
	case trace.StateCreated:
		l.Created = cmp.Or(l.Created, a.seq)
	case trace.StateStarted:
		l.Started = a.seq
	case trace.StateReady:
		l.Ready = cmp.Or(l.Ready, a.seq)
	case trace.StateFailed:
		l.Failed, l.Error = a.seq, e.Val
	case trace.StateEnded:
		l.Ended, l.Error = a.seq, e.Val
	}
}
