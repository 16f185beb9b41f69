package rules

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// AbandonedWrite reports a write that got a 5xx after another write of its reconcile had succeeded, and that the
// retry left out. The retry saw the first write and took the work for done.
var AbandonedWrite = &Rule{
	Kind:        "abandoned-write",
	JudgesTests: true,
	Lessons:     map[string]string{"": "skipped-retry@3"},
	Run:         findAbandonedWrites,
	Evidence: func(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		retry := settledAfter(p, o.Write)
		return []analysis.Step{{Write: changeBefore(p, o.Write)}, {Write: o.Write, Fault: "lost"}, {Result: o.Reconcile},
			{Remark: earlyReturn(p, o.Write, retry), Fault: "early"}, {Result: retry, Fault: "skipped"}}
	},
}

// variantNoError is for a reconcile that did not return the error, and so may have ignored it.
const variantNoError = "no-error"

func findAbandonedWrites(p *Pass) {
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		// A conflict does not count: the object had changed, so the write may no longer be needed.
		if w.Code < analysis.StatusServerError || w.Reconcile == 0 || !p.IsState(w) || isTestsOwnError(p, w) {
			continue
		}
		first := changeBefore(p, id)
		if first == 0 || gaveUpOnFault(p, w) || wasAlreadyDone(p, id) { // to give up is a lost write
			continue
		}
		mayBeStored := !w.Injected && !p.IsWatched(w.Resource)
		if retry := settledAfter(p, id); retry != 0 && !mayBeStored && !isMadeUpFor(p, id, retry) && !othersInterfered(p, id, retry) {
			variant := variantRetry
			if p.Reconciles[w.Reconcile].OK() && !requeuedFor(p, id) {
				variant = variantNoError
			}
			var facts []analysis.Fact
			if early := earlyReturn(p, id, retry); early != nil {
				facts = []analysis.Fact{{Label: FactEarlyReturn, Value: excerpt.Position(early.Line)}}
			}
			// Each caller of a shared helper decides for itself when to write each kind.
			p.ReportAs(fmt.Sprint(w.Resource, p.UserFrames(w.Site)), analysis.Finding{Variant: variant, Severity: analysis.Warning, Confidence: analysis.Probable, Count: 1, Reconcile: w.Reconcile, Write: id,
				Facts: facts, Args: []string{"first", p.ObjectKind(p.Writes[first].Resource) + " " + p.Rec.Text(p.Writes[first].Object)}})
		}
	}
}

// requeuedFor reports whether the lines show that a reconcile checked the error of a write, and asked for a retry there.
func requeuedFor(p *Pass, id analysis.WriteID) bool {
	r := &p.Reconciles[p.Writes[id].Reconcile]
	check := swallowed(p, id)
	if r.Outcome != analysis.RequeueAfter || check == nil || check.Message != swallowedInBranch {
		return false
	}
	return slices.ContainsFunc(codepath.Of(p.Rec, uint64(r.End)).Returns(), func(b codepath.Block) bool { return b.Frame() == check.Line })
}

// FactEarlyReturn labels the line at which a retry left the way to a write.
const FactEarlyReturn = "early-return"

// earlyReturn returns the line at which a retry returned before the outermost call that it skipped on the way to a
// write, or nil if no lines show one.
func earlyReturn(p *Pass, id analysis.WriteID, retry analysis.ReconcileID) *analysis.Remark {
	r := &p.Reconciles[retry]
	path := codepath.Of(p.Rec, uint64(r.End))
	for _, call := range slices.Backward(p.UserFrames(p.Writes[id].Site)) {
		if path.Ran(call.File, call.Line) {
			continue
		}
		function := path.FuncAt(call)
		for _, b := range slices.Backward(path.Blocks) {
			if b.Kind == trace.BlockReturn && b.Func == function && b.First < call.Line {
				return &analysis.Remark{Message: "early-return", Args: []string{"place", excerpt.Position(call)}, Actor: evidence.Controller,
					Reconcile: retry, Seq: cmp.Or(r.Returned, r.End), Line: b.Frame()}
			}
		}
		break
	}
	return nil
}

// changeBefore returns the last write that changed something before a failed write of the same reconcile. It returns
// 0 if a failure came in between, because the later write then only reports or cleans up that failure.
func changeBefore(p *Pass, failure analysis.WriteID) analysis.WriteID {
	for id := range p.LatestWrites(p.Writes[failure].Reconcile) {
		switch w := &p.Writes[id]; {
		case id >= failure:
		case w.Code == analysis.StatusConflict && w.Verb == trace.VerbCreate: // AlreadyExists is routine
		case w.Failed() && p.IsState(w):
			return 0
		case p.ChangedState(id):
			return id
		}
	}
	return 0
}

// wasAlreadyDone reports whether a Create or Delete only repeats one that its key had made. A stale cache causes
// that, and the retry is right to leave it out.
func wasAlreadyDone(p *Pass, id analysis.WriteID) bool {
	failed := &p.Writes[id]
	r := failed.Reconcile
	for range maxHistory {
		for earlier := range p.LatestWrites(r) {
			w := &p.Writes[earlier]
			changedExistence := w.Accepted() && (w.Verb == trace.VerbCreate || w.Verb == trace.VerbDelete)
			if earlier < id && changedExistence && w.Target() == failed.Target() {
				return w.Verb == failed.Verb
			}
		}
		if r = p.Before(r); r == 0 {
			break
		}
	}
	return false
}

// isMadeUpFor reports whether the key of a failed write tries it again. After the retry has settled, an edit of the
// key's object asks for new work, so later writes do not count.
func isMadeUpFor(p *Pass, id analysis.WriteID, retry analysis.ReconcileID) bool {
	failed := &p.Writes[id]
	r := &p.Reconciles[failed.Reconcile]
	for _, later := range p.Keys[r.Key].Reconciles[r.Number-1:] {
		if later > retry && editedByAnother(p, later) {
			break
		}
		for again := range p.LatestWrites(later) {
			w := &p.Writes[again]
			sameLine, samePart := p.SameLine(w, failed), w.Target() == failed.Target() && w.Subresource == failed.Subresource
			switch {
			case again <= id:
			case sameLine && (samePart || failed.Verb == trace.VerbCreate): // a new name can be random
				return true
			case samePart && p.WritesStatus(w): // any line can write the whole status
				return true
			}
		}
	}
	return false
}

// settledAfter returns the first reconcile after a failed write that would have had to make it, or 0. It succeeded
// and had seen the key's writes. It changed nothing that leads to another step, or it wrote from a later line.
func settledAfter(p *Pass, failure analysis.WriteID) analysis.ReconcileID {
	r := &p.Reconciles[p.Writes[failure].Reconcile]
	isFurther := func(id analysis.WriteID) bool { return isLaterLine(p, p.Writes[id].Site, p.Writes[failure].Site) }
	for _, id := range p.Keys[r.Key].Reconciles[r.Number:] {
		if !p.Reconciles[id].OK() || p.Inconclusive(id) || slices.ContainsFunc(p.ReadsOf(id), p.Stale) {
			continue
		}
		if !slices.ContainsFunc(p.WritesOf(id), p.ChangedState) || p.RestsAfter(id) || slices.ContainsFunc(p.WritesOf(id), isFurther) {
			return id
		}
	}
	return 0
}

// isLaterLine reports whether one call comes after another in the function in which their stacks part.
func isLaterLine(p *Pass, site, other trace.ID) bool {
	a, b := p.UserFrames(site), p.UserFrames(other)
	for i := range min(len(a), len(b)) {
		if x, y := a[len(a)-1-i], b[len(b)-1-i]; x != y {
			return x.Func == y.Func && x.Line > y.Line
		}
	}
	return false
}

// othersInterfered reports whether something other than the failure can explain why a retry left a write out: events
// are missing, the object changed or went away, or another writer changed what the reconciles use.
func othersInterfered(p *Pass, id analysis.WriteID, retry analysis.ReconcileID) bool {
	failed := &p.Writes[id]
	r, end := &p.Reconciles[failed.Reconcile], p.Reconciles[retry].End
	used := map[analysis.Target]bool{failed.Target(): true}
	for _, each := range p.Keys[r.Key].Reconciles[r.Number-1 : p.Reconciles[retry].Number] {
		for read := range p.LatestReads(each) {
			used[analysis.Target{Resource: p.ResourceOf(p.Reads[read].Informer), Object: p.Reads[read].Object}] = true
		}
		for _, q := range p.RequestsOf(each) {
			used[analysis.Target{Resource: q.Resource, Object: q.Object}] = true
		}
		for cause := range p.LatestCauses(each) {
			used[p.TargetOf(&p.Changes[p.Link(cause).Change])] = true
		}
	}
	for later := id + 1; int(later) < len(p.Writes) && p.Writes[later].Sent < end; later++ {
		w := &p.Writes[later]
		replaces := w.Target() == failed.Target() && (w.Subresource == failed.Subresource || w.Verb == trace.VerbDelete)
		otherWroteInput := used[w.Target()] && p.KeyOfWrite(later) != r.Key && !isSiblingsStatus(p, later, id)
		if p.ChangedState(later) && (replaces || otherWroteInput) {
			return true
		}
	}
	for change := p.ChangeAfter(r.Start); change < p.ChangeAfter(end); change++ {
		c := &p.Changes[change]
		writer, _ := p.Writer(change)
		isFirstSight := c.Observed && c.Initial
		if isFirstSight || wasKnownTo(p, failed, c) || isSiblingsStatus(p, writer, id) {
			continue
		}
		gone := c.Type == analysis.Deleted && p.TargetOf(c) == failed.Target()
		inputChanged := used[p.TargetOf(c)] && (writer == id || p.KeyOfWrite(writer) != r.Key)
		if gone || inputChanged {
			return true
		}
	}
	return slices.ContainsFunc(p.Gaps, func(g analysis.Gap) bool { return g.Seq > r.Start })
}

// wasKnownTo reports whether a reconcile first read an object after a change had reached the cache, and before one
// of its writes. That write and its retry then had the same input.
func wasKnownTo(p *Pass, w *analysis.Write, c *analysis.Change) bool {
	for _, id := range p.ReadsOf(w.Reconcile) {
		if read := &p.Reads[id]; read.Informer == c.Informer && (read.List || read.Object == c.Object) {
			return c.Seq < read.Seq && read.Seq < w.Sent
		}
	}
	return false
}

// isSiblingsStatus reports whether a write only sets the status of an object that a reconcile had created before it
// failed to create another. Every new child gets a status, and that does not make its siblings unnecessary.
func isSiblingsStatus(p *Pass, id, failure analysis.WriteID) bool {
	w, failed := &p.Writes[id], &p.Writes[failure]
	createdIt := func(own analysis.WriteID) bool {
		return p.Writes[own].Code == 201 && p.Writes[own].Target() == w.Target()
	}
	creates := failed.Subresource == 0 && (failed.Verb == trace.VerbCreate || failed.Verb == trace.VerbApply)
	return creates && p.WritesStatus(w) && w.Resource != failed.Resource && slices.ContainsFunc(p.WritesOf(failed.Reconcile), createdIt)
}
