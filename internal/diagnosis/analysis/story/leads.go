package story

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

const (
	maxLeadFaults = 3 // the last ones before the failure
	maxTwice      = 5 // places
)

// Lead is what the injected faults may have to do with a failed test.
type Lead struct {
	Test          string   `json:"test"`
	Result        string   `json:"result"`
	Faults        []string `json:"faults"`                  // that hit the test's objects
	Twice         []string `json:"ranTwice,omitempty"`      // the lines that those faults made run again, latest first
	Repaired      int      `json:"repaired,omitempty"`      // of Faults: the retry of a direct call made the write
	Stopped       string   `json:"stopped,omitempty"`       // another error, with which a direct call ended after a fault
	Conflict      string   `json:"conflict,omitempty"`      // the line at which the test's own write met a conflict
	Others        int      `json:"otherFaults"`             // that were injected elsewhere while it ran
	Warnings      []string `json:"warnings,omitempty"`      // that a fault at the call site of one of Faults led to
	OtherWarnings []string `json:"otherWarnings,omitempty"` // the same for Others
	// Failing names the controllers that kept failing after a fault when the test failed, each followed by that fault.
	Failing []string `json:"keepsFailing,omitempty"`

	beganFailing bool // one of them began during the test
}

// Lead relates a failed test to the faults that were injected before its result was known, and to the findings of
// its process.
func (t *Teller) Lead(test Test, found []analysis.Finding) Lead {
	a, touched := test.Process, t.Touched(test)
	x := explain.New(a, t.lang)
	lead := Lead{Test: test.Name, Result: t.Result(test), Faults: []string{}}
	for _, f := range a.LastingFailures(a.SeqAt(test.Until() - a.Offset)) {
		fault := &a.Faults[f.Fault]
		isNew := uint64(fault.Seq) > test.Begin
		isTouched := slices.ContainsFunc(touched, func(s *Story) bool { return slices.Contains(t.Keys(s.Object, a), a.Reconciles[f.Last].Key) })
		if isNew || isTouched || uint64(a.Reconciles[f.Last].Start) > test.Begin {
			lead.Failing = append(lead.Failing, x.LastingFailure(f), x.Fault(f.Fault))
			lead.beganFailing = lead.beganFailing || isNew
		}
	}
	warningsAfter := func(f *analysis.Fault) (headlines []string) {
		for i := range found {
			if warning := &found[i]; warning.Severity == analysis.Warning && followsFaultLike(a, warning, f) {
				headlines = append(headlines, "["+string(warning.Kind)+"] "+x.Summary(*warning).Headline)
			}
		}
		return headlines
	}
	for id := analysis.FaultID(1); int(id) < len(a.Faults); id++ {
		f, r := &a.Faults[id], a.ReconcileOfFault(id)
		w := &a.Writes[f.Write]
		isHit := func(s *Story) bool {
			return s.Object == objectOf(a, w.Resource, a.Rec.Text(w.Object)) || slices.Contains(t.Keys(s.Object, a), a.Reconciles[r].Key)
		}
		switch {
		case a.Offset+a.At(f.Seq) > test.Until():
		case a.IsDirect(r) && !slices.ContainsFunc(touched, isHit): // another test's call affects only that test
		case slices.ContainsFunc(touched, isHit) && (uint64(f.Seq) > test.Begin || !createdSince(a, r, analysis.Seq(test.Begin))):
			lead.Faults = appendNew(lead.Faults, x.Fault(id))
			if !a.IsDirect(r) { // a retry is meant to run the same lines
				lead.Twice = appendNew(ranTwice(a, id), lead.Twice...)
			} else if next := a.Keys[a.Reconciles[r].Key].Reconciles[a.Reconciles[r].Number:]; len(next) > 0 && repeats(a, next[0], w) {
				lead.Repaired++
			}
			lead.Stopped = cmp.Or(otherError(a, r), lead.Stopped)
			lead.Warnings = appendNew(lead.Warnings, warningsAfter(f)...)
		case uint64(f.Seq) > test.Begin:
			lead.Others++
			lead.OtherWarnings = appendNew(lead.OtherWarnings, warningsAfter(f)...)
		}
	}
	if w := lastWriteOf(test); w.Code == analysis.StatusConflict && w.Verb != trace.VerbCreate {
		_, line := codepath.TestOf(a.Rec, uint64(w.Sent))
		lead.Conflict = excerpt.Position(line)
	}
	return lead
}

// otherError returns the error with which a direct call ended after one of its attempts, or "". A call is retried
// only for the injected error.
func otherError(a *analysis.Analysis, r analysis.ReconcileID) string {
	if !a.IsDirect(r) {
		return ""
	}
	for _, next := range a.Keys[a.Reconciles[r].Key].Reconciles[a.Reconciles[r].Number:] {
		if a.Causes[a.FirstCause(next)].Kind != analysis.ByTestRetry {
			break
		}
		r = next
	}
	return explain.Safe(a.Rec.Text(a.Reconciles[r].Error))
}

// repeats reports whether a reconcile succeeded with a write that had failed.
func repeats(a *analysis.Analysis, r analysis.ReconcileID, failed *analysis.Write) bool {
	return slices.ContainsFunc(a.WritesOf(r), func(id analysis.WriteID) bool { return !a.Writes[id].Failed() && a.SameCall(&a.Writes[id], failed) })
}

// followsFaultLike reports whether a fault, or another of its kind at its call site, led to a finding.
func followsFaultLike(a *analysis.Analysis, f *analysis.Finding, fault *analysis.Fault) bool {
	return slices.ContainsFunc(f.Occurrences, func(o analysis.Occurrence) bool {
		its := &a.Faults[o.Injected]
		return o.Injected != 0 && its.Kind == fault.Kind && a.SameCall(&a.Writes[its.Write], &a.Writes[fault.Write])
	})
}

// LeadLines puts a lead into a few sentences.
func (t *Teller) LeadLines(test Test, lead Lead) (lines []string) {
	if lead.Conflict != "" {
		lines = append(lines, t.say("lead.conflict", "place", lead.Conflict))
	}
	if lead.beganFailing {
		lines = append(lines, lead.Failing...)
		if len(lead.Warnings) == 0 && !t.showsAll {
			return lines
		}
	}
	for _, warning := range lead.OtherWarnings {
		if !slices.Contains(lead.Warnings, warning) {
			lines = append(lines, t.say("lead.warning.other", "warning", warning))
		}
	}
	if len(lead.Faults) > 0 || len(lead.Failing) == 0 {
		lines = appendNew(lines, t.faultLines(test, lead)...)
	}
	return appendNew(lines, lead.Failing...)
}

// faultLines describes the faults that hit a test's objects, or says that none did.
func (t *Teller) faultLines(test Test, lead Lead) (lines []string) {
	if earlier := len(lead.Faults) - maxLeadFaults; earlier > 0 {
		lines = append(lines, t.say("lead.earlier", "n", explain.Count(earlier)))
	}
	lines = append(lines, lead.Faults[max(0, len(lead.Faults)-maxLeadFaults):]...)
	for _, warning := range lead.Warnings {
		lines = append(lines, t.say("lead.warning", "warning", warning))
	}
	switch {
	case lead.Stopped != "":
		return append(lines, t.say("lead.stopped", "error", lead.Stopped))
	case len(lead.Twice) > 0:
		return append(lines, t.say("lead.twice", "lines", explain.New(test.Process, t.lang).List(lead.Twice, maxTwice)))
	case len(lead.Faults) > 0 && lead.Repaired >= len(lead.Faults) && len(lead.Warnings) == 0:
		return append(lines, t.say("lead.repaired"))
	case len(lead.Faults) > 0:
		return lines
	case lead.Others > 0:
		return append(lines, t.say("lead.others", "n", explain.Count(lead.Others)))
	}
	return append(lines, t.say("lead.none"))
}

func appendNew(list []string, items ...string) []string {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// createdSince reports whether the object of a reconcile was created again after an event. Tests reuse names.
func createdSince(a *analysis.Analysis, r analysis.ReconcileID, seq analysis.Seq) bool {
	name := a.Keys[a.Reconciles[r].Key].Name
	since := a.Writes[sort.Search(len(a.Writes), func(i int) bool { return a.Writes[i].Sent > seq }):]
	return slices.ContainsFunc(since, func(w analysis.Write) bool { return w.Verb == trace.VerbCreate && w.Object == name && w.Reconcile == 0 })
}

// lastWriteOf returns the last write that a test made before its result was known, or the empty one. A conflict
// before that did not stop the test.
func lastWriteOf(test Test) *analysis.Write {
	a := test.Process
	for i := len(a.Writes) - 1; i > 0; i-- {
		w := &a.Writes[i]
		if by, _ := codepath.TestOf(a.Rec, uint64(w.Sent)); by == test.ID && a.Offset+a.At(w.Sent) <= test.Until() {
			return w
		}
	}
	return &a.Writes[0]
}

// ranTwice returns the lines that ran in the reconcile that got a fault and again in the next. They come from the
// functions that led to the fault's write, without those that also ran in the reconcile after that. If no lines
// were recorded, they are those of the writes.
func ranTwice(a *analysis.Analysis, id analysis.FaultID) (places []string) {
	first := a.ReconcileOfFault(id)
	r := &a.Reconciles[first]
	later := slices.Concat(a.Keys[r.Key].Reconciles[r.Number:], []analysis.ReconcileID{0, 0})
	again, usual := Reconcile{a, later[0]}.Path(), Reconcile{a, later[1]}.Path()
	callers := a.UserFrames(a.Writes[a.Faults[id].Write].Site)
	path := Reconcile{a, first}.Path()
	for _, f := range slices.Backward(path.Funcs()) { // the function that writes comes first
		if !slices.ContainsFunc(callers, func(c trace.Frame) bool { return c.File == f.File && f.First <= c.Line && c.Line <= f.End }) {
			continue
		}
		from, to := f.End, 0
		for _, b := range path.Blocks {
			if b.Func == f && b.Index != 0 && slices.Contains(again.Blocks, b) && !slices.Contains(usual.Blocks, b) {
				from, to = min(from, b.First), max(to, b.Last)
			}
		}
		if place := excerpt.Position(trace.Frame{File: f.File, Line: from}); to > from {
			places = append(places, fmt.Sprint(place, "-", to))
		} else if to == from {
			places = append(places, place)
		}
	}
	if len(places) > 0 {
		return places
	}
	for _, w := range a.WritesOf(later[0]) {
		if slices.ContainsFunc(a.WritesOf(first), func(before analysis.WriteID) bool { return a.SameLine(&a.Writes[before], &a.Writes[w]) }) {
			places = appendNew(places, explain.Safe(a.Site(a.Writes[w].Site)))
		}
	}
	return places
}
