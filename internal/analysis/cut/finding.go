package cut

import (
	"context"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/rules"
)

// firstReach is how many reconciles on each side of the example the smallest cut has.
const firstReach = 12

// Finding returns a small cut that shows one finding. It tries more keys and a longer time around the
// example until the rules report the finding for the cut.
func Finding(ctx context.Context, a *analysis.Analysis, f analysis.Finding) (*trace.Recorder, error) {
	only := []analysis.Finding{f}
	e := exampleOf(a, &f)
	scopes := []Filter{
		{Keys: e.keys, Objects: e.objects},
		{Keys: slices.Concat(e.keys, f.Affected), Objects: e.objects},
		{Controllers: e.controllers, Objects: e.objects},
		{},
	}
	for reach := firstReach; len(scopes) > 0; reach *= 3 {
		var unfinished []Filter
		for _, scope := range scopes {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			scope.Since, scope.Until = e.window(newSelection(a, scope), reach)
			rec := Apply(a, scope, only)
			cut := analysis.New(rec)
			cut.StuckAfter = a.StuckAfter
			cut.Update()
			isWanted := func(g analysis.Finding) bool { return cut.Signature(&g) == a.Signature(&f) } // and not only its symptom
			if slices.ContainsFunc(rules.Find(cut), isWanted) {
				return rec, nil
			}
			if scope.Since > 0 || scope.Until < a.End() {
				unfinished = append(unfinished, scope)
			}
		}
		scopes = unfinished
	}
	return Apply(a, Filter{Until: a.End()}, only), nil
}

// example is what takes part in a finding's example.
type example struct {
	keys        []analysis.KeyID
	controllers []analysis.ControllerID
	objects     []trace.ID
	from, to    int64
}

func exampleOf(a *analysis.Analysis, f *analysis.Finding) example {
	// The lists start with the empty row, because a nil list would select everything.
	e := example{keys: []analysis.KeyID{0, f.Key, f.Other}, controllers: []analysis.ControllerID{f.Controller}, from: a.At(f.Seq), to: a.At(f.Seq)}
	var steps []analysis.Step
	if f.Example < len(f.Occurrences) {
		steps = f.Occurrences[f.Example].Steps
	}
	for _, s := range steps {
		w, read, cause := &a.Writes[s.Write], &a.Reads[s.Read], &a.Causes[s.Cause]
		change, call := &a.Changes[max(s.Change, s.Writer)], &a.Calls[s.Call]
		seqs := []analysis.Seq{w.Sent, w.Answered, read.Seq, cause.Seq, change.Seq, call.Start, a.Reconciles[s.Result].End}
		reconciles := []analysis.ReconcileID{w.Reconcile, read.Reconcile, s.Result}
		if s.Remark != nil {
			seqs, reconciles = append(seqs, s.Remark.Seq), append(reconciles, s.Remark.Reconcile)
		}
		for _, seq := range seqs {
			if seq != 0 {
				e.from, e.to = min(e.from, a.At(seq)), max(e.to, a.At(seq))
			}
		}
		for _, r := range reconciles {
			e.keys = append(e.keys, a.Reconciles[r].Key)
		}
		e.keys, e.objects = append(e.keys, cause.Key), append(e.objects, w.Object, change.Object, call.Object)
	}
	for _, k := range e.keys {
		e.controllers = append(e.controllers, a.Keys[k].Controller)
	}
	return e
}

// window returns the time of the example with up to reach selected reconciles on each side.
func (e *example) window(s *selection, reach int) (since, until int64) {
	a := s.Analysis
	var starts []int64
	for _, r := range a.Reconciles[1:] {
		if s.keys[r.Key] {
			starts = append(starts, a.At(r.Start))
		}
	}
	first := sort.Search(len(starts), func(i int) bool { return starts[i] >= e.from }) - reach
	last := sort.Search(len(starts), func(i int) bool { return starts[i] > e.to }) + reach
	until = a.End()
	if first > 0 {
		since = starts[first]
	}
	if last < len(starts) {
		until = starts[last] - 1
	}
	return since, until
}
