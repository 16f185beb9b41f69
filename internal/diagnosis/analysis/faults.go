package analysis

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/faults"
)

// FaultID indexes Analysis.Faults.
type FaultID uint32

// Fault is a fault that run --provoke injected at a write.
type Fault struct {
	Kind     faults.Kind
	Seq      Seq
	Write    WriteID
	Released Seq // the end of a hold; 0 if the trace does not have it
}

const (
	// maxHold is how long a hold lasts at most, with some time to release it on a busy machine.
	maxHold = 3 * second
	// catchUp is how long after a hold the caches can still be working through its events.
	catchUp = second / 10
)

func (a *Analysis) applyFault(e *trace.Event) {
	a.Provoked.Apply(a.Rec, e)
	switch e.Op {
	case trace.FaultInject:
		f := Fault{Kind: faults.Kind(e.After), Seq: a.seq, Write: WriteID(a.row(a.cause(), trace.WriteSend))}
		if f.Write != 0 && f.Kind == faults.Errors {
			a.Writes[f.Write].Injected = true
		}
		a.setRow(uint32(len(a.Faults)))
		a.Faults = append(a.Faults, f)
	case trace.FaultRelease:
		if id := a.row(a.cause(), trace.FaultInject); id != 0 {
			a.Faults[id].Released = a.seq
		}
	}
}

// ReconcileOfFault returns the reconcile that got a fault.
func (a *Analysis) ReconcileOfFault(id FaultID) ReconcileID {
	return a.Writes[a.Faults[id].Write].Reconcile
}

// HoldSpan returns the time for which a fault held the watch events.
func (a *Analysis) HoldSpan(id FaultID) Span {
	f := &a.Faults[id]
	return Span{a.At(f.Seq), min(a.Until(f.Released), a.At(f.Seq)+maxHold)}
}

// faultAfter returns the first fault after an event, which can be the end of the table.
func (a *Analysis) faultAfter(seq Seq) FaultID {
	return FaultID(sort.Search(len(a.Faults), func(i int) bool { return a.Faults[i].Seq > seq }))
}

// holdsDuring returns the holds that affected the caches between two events, newest first. To can be 0.
func (a *Analysis) holdsDuring(from, to Seq) (holds []FaultID) {
	if len(a.Faults) == 1 {
		return nil
	}
	since := a.At(from) - catchUp
	for id := a.faultAfter(cmp.Or(to, Latest)) - 1; id > 0 && a.At(a.Faults[id].Seq)+maxHold >= since; id-- {
		if a.Faults[id].Kind == faults.Stale && a.HoldSpan(id).To >= since {
			holds = append(holds, id)
		}
	}
	return holds
}

// HoldOver returns a hold that made the caches lag for a reconcile at an event, or 0. It prefers one that an
// earlier reconcile of the same key got.
func (a *Analysis) HoldOver(r ReconcileID, seq Seq) (hold FaultID) {
	for _, id := range a.holdsDuring(seq, seq) {
		if by := a.ReconcileOfFault(id); by != r && a.Reconciles[by].Key == a.Reconciles[r].Key {
			return id
		}
		hold = cmp.Or(hold, id)
	}
	return hold
}

// HeldTime returns how long watch events were held between two events, in ns. To can be 0.
func (a *Analysis) HeldTime(from, to Seq) (total int64) {
	now := a.At(from)
	for _, id := range slices.Backward(a.holdsDuring(from, to)) {
		span := a.HoldSpan(id)
		if start, end := max(now, span.From), min(span.To, a.Until(to)); start < end {
			total, now = total+end-start, end
		}
	}
	return total
}

// FaultAt returns the fault that was injected at a write, or 0.
func (a *Analysis) FaultAt(w WriteID) FaultID {
	for id := a.faultAfter(a.Writes[w].Sent); int(id) < len(a.Faults) && a.Faults[id].Seq < cmp.Or(a.Writes[w].Answered, Latest); id++ {
		if a.Faults[id].Write == w {
			return id
		}
	}
	return 0
}

// FailedBy returns the fault that can explain why a reconcile did not succeed, or 0: one of its writes was made to
// fail, or it ran on held caches.
func (a *Analysis) FailedBy(id ReconcileID) FaultID {
	r := &a.Reconciles[id]
	if len(a.Faults) == 1 || id == 0 || r.OK() && a.FailedWrite(id) == 0 {
		return 0
	}
	for w := range a.LatestWrites(id) {
		if a.Writes[w].Injected {
			return a.FaultAt(w)
		}
	}
	return cmp.Or(a.HoldOver(id, r.Start), a.HoldOver(id, cmp.Or(r.Returned, r.End, r.Start)))
}

// IsExtra reports whether a reconcile may be there only because of a fault, or did work that it would have
// skipped without one. It is a rerun or a retry, or it began on held caches.
func (a *Analysis) IsExtra(id ReconcileID) bool {
	if len(a.Faults) == 1 || id == 0 {
		return false
	}
	for cause := range a.LatestCauses(id) {
		if a.Causes[cause].Kind == ByFault {
			return true
		}
	}
	return a.FailedBy(a.Before(id)) != 0 || a.HoldOver(id, a.Reconciles[id].Start) != 0
}

// CallSite is a line at which reconciles write, and what one kind of fault did with it.
type CallSite struct {
	Write    WriteID // its first
	Provoked bool
	Reason   faults.Reason // why it was not provoked; 0 if that is unknown
}

// CallSites returns the lines at which reconciles wrote state, in order of their first write. A hold provokes
// all later writes of its reconcile too, because their events are held.
func (a *Analysis) CallSites(kind faults.Kind) (sites []CallSite) {
	index := map[trace.Frame]int{}
	for id := range WriteID(len(a.Writes)) {
		w := &a.Writes[id]
		if w.Reconcile == 0 || !a.IsState(w) {
			continue
		}
		line := a.Frame(w.Site)
		if _, known := index[line]; !known {
			index[line], sites = len(sites), append(sites, CallSite{Write: id})
		}
		site := &sites[index[line]]
		isOwn := func(hold FaultID) bool { return a.ReconcileOfFault(hold) == w.Reconcile }
		site.Provoked = site.Provoked || kind == faults.Errors && w.Injected ||
			kind == faults.Stale && slices.ContainsFunc(a.holdsDuring(w.Sent, w.Answered), isOwn)
	}
	for _, skip := range a.Provoked.Skips {
		if i, known := index[a.Frame(skip.Site)]; known && !sites[i].Provoked && (sites[i].Reason == 0 || skip.Reason < sites[i].Reason) {
			sites[i].Reason = skip.Reason
		}
	}
	return sites
}
