// Package cut makes a smaller recording from a part of a larger one. A cut keeps whole reconciles and
// handler calls, and the reconcile behind every change that it keeps, so that it blames no other writer.
// It lists the findings of the original, and the rules report no others.
package cut

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
)

// Filter says what to keep.
type Filter struct {
	Since, Until int64 // ns since the start; both ends are included
	// Controllers and Keys each select everything if they are nil.
	Controllers []analysis.ControllerID
	Keys        []analysis.KeyID
	// Objects adds objects, by key, to those that the selected keys use.
	Objects []trace.ID
	// Test, if it is not 0, leaves out the other tests, and the fakes whose clusters are not in Fakes.
	Test  int64
	Fakes []string
}

// Apply returns the part of a recording that a filter selects. Found is the findings that it may show. If
// the filter leaves nothing out, the result does not say that it was cut.
func Apply(a *analysis.Analysis, f Filter, found []analysis.Finding) *trace.Recorder {
	return named(part(a, f, found), a)
}

// named adds to a cut of a the names of the findings that it shows.
func named(rec *trace.Recorder, a *analysis.Analysis) *trace.Recorder {
	if rec.Process.Cut {
		cut, found := analyse(rec, a)
		list := analysis.ParseCutList(rec.Process.Findings)
		list.Names = cut.Names(found)
		rec.Process.Findings = list.String()
	}
	return rec
}

// analyse runs the rules on a cut of a.
func analyse(rec *trace.Recorder, a *analysis.Analysis) (*analysis.Analysis, []analysis.Finding) {
	cut := analysis.New(rec)
	cut.StuckAfter, cut.Peers, cut.Offset = a.StuckAfter, a.Peers, a.Offset
	cut.Update()
	return cut, rules.Find(cut)
}

// part is Apply without the names.
func part(a *analysis.Analysis, f Filter, found []analysis.Finding) *trace.Recorder {
	s := newSelection(a, f)
	s.selectRows()
	rec := a.Rec.Select(s.events)
	if rec.Process.Cut || slices.Contains(s.kept[1:], false) || len(found) < len(rules.Find(a)) {
		list := analysis.CutList{Signatures: append(a.Signatures(found), analysis.NamedCut)}
		rec.Process.Cut, rec.Process.Findings = true, list.String()
	}
	return rec
}

// selection holds what is kept, by the rows of the analysis and by event.
type selection struct {
	*analysis.Analysis
	Filter
	everything  bool // no controller or key is left out
	controllers []bool
	keys        []bool
	objects     map[trace.ID]bool
	reconciles  []bool
	changes     []bool
	kept        []bool // by Seq
	decided     []bool // by Seq: a row has decided, so the event does not follow its cause
}

func newSelection(a *analysis.Analysis, f Filter) *selection {
	s := &selection{Analysis: a, Filter: f, everything: f.Controllers == nil && f.Keys == nil, objects: map[trace.ID]bool{},
		controllers: make([]bool, len(a.Controllers)), keys: make([]bool, len(a.Keys)),
		reconciles: make([]bool, len(a.Reconciles)), changes: make([]bool, len(a.Changes)),
		kept: make([]bool, a.Rec.Len()+1), decided: make([]bool, a.Rec.Len()+1)}
	for _, k := range f.Keys {
		s.keys[k] = true
	}
	for k := 1; k < len(a.Keys); k++ {
		key := &a.Keys[k]
		s.keys[k] = (f.Keys == nil || s.keys[k]) && (f.Controllers == nil || slices.Contains(f.Controllers, key.Controller))
		if s.keys[k] {
			s.controllers[key.Controller], s.objects[key.Name] = true, true
		}
	}
	for _, c := range f.Controllers {
		s.controllers[c] = true
	}
	for _, object := range f.Objects {
		s.objects[object] = true
	}
	return s
}

func (s *selection) within(at int64) bool { return at >= s.Since && at <= s.Filter.Until }

func (s *selection) uses(object trace.ID) bool { return s.everything || s.objects[object] }

// isOtherFake reports whether a resource belongs to the fake of a test that is left out.
func (s *selection) isOtherFake(resource trace.ComponentID) bool {
	return s.Test != 0 && s.IsFake(resource) && !slices.Contains(s.Fakes, s.Rec.Components()[resource].Cluster)
}

func (s *selection) decide(seq analysis.Seq, keep bool) {
	if seq != 0 {
		s.kept[seq], s.decided[seq] = s.kept[seq] || keep, true
	}
}

// selectRows keeps the selected reconciles with their causes, and then what explains the objects that
// they use.
func (s *selection) selectRows() {
	a := s.Analysis
	for id := 1; id < len(a.Reconciles); id++ {
		r := &a.Reconciles[id]
		s.reconciles[id] = s.keys[r.Key] && a.At(r.Start) <= s.Filter.Until && a.Until(r.End) >= s.Since
	}
	for _, read := range a.Reads {
		s.objects[read.Object] = s.objects[read.Object] || s.reconciles[read.Reconcile] && !read.List
	}
	for _, w := range a.Writes {
		s.objects[w.Object] = s.objects[w.Object] || s.reconciles[w.Reconcile]
	}
	selected, calls := slices.Clone(s.reconciles), make([]bool, len(a.Calls))
	for _, c := range a.Causes[1:] {
		unserved := c.Reconcile == 0 && c.Dropped == 0
		keep := selected[c.Reconcile] || s.keys[c.Key] && (s.within(a.At(c.Seq)) || unserved)
		if c.Seq != a.Reconciles[c.Reconcile].Start { // a reconcile without a request stands in for its own cause
			s.decide(c.Seq, keep)
		}
		if keep {
			calls[c.Call], s.reconciles[c.From] = true, true
		}
	}
	s.selectCalls(calls)
	s.selectChanges()
	for id := 1; id < len(a.Reconciles); id++ {
		s.decide(a.Reconciles[id].Start, s.reconciles[id])
	}
	for _, w := range a.Writes[1:] {
		isUsed := s.uses(w.Object) && !s.isOtherFake(w.Resource) && s.within(a.At(w.Sent))
		inKeptReconcile := w.Reconcile != 0 && s.reconciles[w.Reconcile]
		s.decide(w.Sent, inKeptReconcile || w.Reconcile == 0 && isUsed)
	}
	s.selectTests()
}

// selectTests keeps the tests that ran during the cut, or else Filter.Test with its subtests, and the names of
// those whose writes or calls it keeps.
func (s *selection) selectTests() {
	a, wrote := s.Analysis, map[int64]bool{}
	for _, w := range a.Writes[1:] {
		if s.kept[w.Sent] {
			wrote[a.Event(w.Sent).B] = true
		}
	}
	for id := 1; id < len(a.Reconciles); id++ {
		if s.reconciles[id] {
			wrote[a.TestOf(a.Reconciles[id].Start)] = true
		}
	}
	tests := codepath.Tests(a.Rec)
	within := codepath.Nesting(tests)
	for _, t := range tests {
		begin, end := analysis.Seq(t.Begin), analysis.Seq(t.End)
		keep := wrote[t.ID] || a.At(begin) <= s.Filter.Until && a.Until(end) >= s.Since
		keepDetail := keep
		if s.Test != 0 {
			keepDetail = within(t.ID, s.Test)
			ends := a.Until(end) <= s.Filter.Until                                 // otherwise it would seem not to end
			isOtherFailure := t.Result == codepath.Failed && !within(s.Test, t.ID) // a part of it would tell a wrong story
			isNamed := wrote[t.ID] && ends && !isOtherFailure
			keep = keepDetail || isNamed
		}
		s.decide(begin, keep)
		s.decide(end, keep)
		s.decide(analysis.Seq(t.Detail), keepDetail)
	}
}

// selectCalls adds the handler calls that enqueued nothing to those that are needed.
func (s *selection) selectCalls(needed []bool) {
	a, feeds := s.Analysis, map[uint16]bool{}
	for _, e := range a.Rec.Edges() {
		feeds[e.Listener] = feeds[e.Listener] || s.controllers[a.ControllerOf(e.To)]
	}
	for id := 1; id < len(a.Calls); id++ {
		call := &a.Calls[id]
		relevant := s.everything || call.Enqueued == 0 && (feeds[call.Listener] && s.Filter.Keys == nil || s.objects[call.Object])
		keep := needed[id] || relevant && s.within(a.At(call.Start))
		s.decide(call.Start, keep)
		if push := a.Rec.CauseOf(uint64(call.Start)); push != 0 {
			s.decide(analysis.Seq(push), keep)
		}
		if keep {
			s.changes[call.Change], s.objects[call.Object] = true, true
		}
	}
	s.changes[0] = false
}

// selectChanges keeps an unbroken history of each object, and the writer of each change.
func (s *selection) selectChanges() {
	a := s.Analysis
	for id := 1; id < len(a.Changes); id++ {
		c := &a.Changes[id]
		at := a.At(c.Seq)
		isUsed := at >= s.Since && s.uses(c.Object) && !s.isOtherFake(c.Informer)
		isNeeded := s.changes[id] || s.changes[c.Previous]
		keep := at <= s.Filter.Until && (isNeeded || isUsed)
		s.changes[id] = keep
		s.decide(c.Seq, keep)
		if !keep {
			continue
		}
		if w, _ := a.Writer(analysis.ChangeID(id)); w != 0 {
			s.reconciles[a.Writes[w].Reconcile] = true
			s.decide(a.Writes[w].Sent, true)
		}
	}
}
