package cut

import (
	"context"
	"math"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	// firstReach is how many reconciles on each side of the example the smallest cut has.
	firstReach = 12
	// If the cut around the example has more than smallEnough events, which take about 500 kB, then up to
	// otherExamples occurrences are tried in its place.
	smallEnough   = 8000
	otherExamples = 6
)

// Finding returns a small cut that shows one finding. It tries more keys and a longer time around the
// example until the rules report the finding for the cut.
func Finding(ctx context.Context, a *analysis.Analysis, f analysis.Finding) (*trace.Recorder, error) {
	only := []analysis.Finding{f}
	var best *trace.Recorder
	limit := math.MaxInt // only attempts with fewer reconciles can improve on best
	for _, o := range occurrencesToTry(&f) {
		for _, attempt := range attemptsAround(a, &f, o) {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			if attempt.reconciles >= limit {
				break
			}
			if rec := part(a, attempt.Filter, only); (best == nil || rec.Len() < best.Len()) && shows(rec, a, &f) {
				best, limit = rec, attempt.reconciles
			}
		}
		if best == nil {
			return Apply(a, Filter{Until: a.End()}, only), nil
		} else if best.Len() <= smallEnough {
			break
		}
	}
	return named(best, a), nil
}

// Peer returns the part of another process that a finding needs: the key that made the write, without findings.
func Peer(w analysis.PeerWrite) *trace.Recorder {
	a := w.Process
	return Apply(a, Filter{Until: a.End(), Keys: []analysis.KeyID{a.KeyOfWrite(w.Write)}, Objects: []trace.ID{a.Writes[w.Write].Object}}, nil)
}

// occurrencesToTry returns a finding's example, and then other occurrences at even distances.
func occurrencesToTry(f *analysis.Finding) []analysis.Occurrence {
	list := []analysis.Occurrence{{Key: f.Key, Seq: f.Seq}}
	if f.Example < len(f.Occurrences) {
		list[0].Steps = f.Occurrences[f.Example].Steps
	}
	for i := 0; i < len(f.Occurrences); i += len(f.Occurrences)/otherExamples + 1 {
		if i != f.Example {
			list = append(list, f.Occurrences[i])
		}
	}
	return list
}

// shows reports whether a cut of a has a finding itself, and not only as a symptom.
func shows(rec *trace.Recorder, a *analysis.Analysis, f *analysis.Finding) bool {
	cut, found := analyse(rec, a)
	return len(found) > 0 && cut.Signature(&found[0]) == a.Signature(f)
}

// attempt is a filter with the number of reconciles that it selects.
type attempt struct {
	Filter
	reconciles int
}

// attemptsAround returns ever larger parts around an occurrence. The last one is the whole recording.
func attemptsAround(a *analysis.Analysis, f *analysis.Finding, o analysis.Occurrence) (list []attempt) {
	e := exampleOf(a, f, o)
	for _, scope := range []Filter{
		{Keys: e.keys, Objects: e.objects},
		{Keys: slices.Concat(e.keys, f.Affected), Objects: e.objects},
		{Controllers: e.controllers, Objects: e.objects},
		{},
	} {
		var starts []int64
		keys := newSelection(a, scope).keys
		for _, r := range a.Reconciles[1:] {
			if keys[r.Key] {
				starts = append(starts, a.At(r.Start))
			}
		}
		for reach, whole := firstReach, false; !whole; reach *= 3 {
			first := max(0, sort.Search(len(starts), func(i int) bool { return starts[i] >= e.from })-reach)
			last := min(len(starts), sort.Search(len(starts), func(i int) bool { return starts[i] > e.to })+reach)
			scope.Since, scope.Until = 0, a.End()
			if first > 0 {
				scope.Since = starts[first]
			}
			if last < len(starts) {
				scope.Until = starts[last] - 1
			}
			list, whole = append(list, attempt{scope, last - first}), last-first == len(starts)
		}
	}
	slices.SortStableFunc(list, func(x, y attempt) int { return x.reconciles - y.reconciles })
	return list
}

// example is what takes part in an occurrence of a finding.
type example struct {
	keys        []analysis.KeyID
	controllers []analysis.ControllerID
	objects     []trace.ID
	from, to    int64
}

func exampleOf(a *analysis.Analysis, f *analysis.Finding, o analysis.Occurrence) example {
	// The lists start with the empty row, because a nil list would select everything.
	e := example{keys: []analysis.KeyID{0, o.Key, f.Other}, controllers: []analysis.ControllerID{f.Controller}, from: a.At(o.Seq), to: a.At(o.Seq)}
	for _, s := range o.Steps {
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
