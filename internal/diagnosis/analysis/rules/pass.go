package rules

import (
	"cmp"
	"slices"
	"sort"
	"sync"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// Pass is one run of one rule. It merges the findings of keys that have the same problem.
type Pass struct {
	*analysis.Analysis
	delays *analysis.Delays
	tests  func() []codepath.Test
	rule   *Rule
	list   []analysis.Finding
	groups map[group]int // to the index in list
	totals map[groupKey]int
}

// group is what the reports that merge into one finding have in common.
type group struct {
	kind        analysis.Kind
	variant     string
	severity    analysis.Severity
	controller  analysis.ControllerID
	informer    trace.ComponentID
	listener    uint16
	explainedBy analysis.Harm
	label       string
	site        trace.Frame
}

type groupKey struct {
	index int
	key   analysis.KeyID
}

// Find runs all rules on the events read so far and returns their findings, warnings first. It takes
// time in proportion to the size of the analysis.
func Find(a *analysis.Analysis) []analysis.Finding {
	var found []analysis.Finding
	delays := a.Delays()
	tests := sync.OnceValue(func() []codepath.Test { return codepath.Tests(a.Rec) })
	for _, rule := range All {
		p := &Pass{Analysis: a, delays: delays, tests: tests, rule: rule, groups: map[group]int{}, totals: map[groupKey]int{}}
		rule.Run(p)
		p.finish()
		found = append(found, p.list...)
	}
	return warningsFirst(foldUndoneWrites(a, foldRepeats(a, a.Genuine(adoptSymptoms(a, found)))))
}

// FindInPart is like Find for a part of a recording whose findings are unknown. The rest can hold the
// cause of a symptom, a pending retry, a recovery, or most of a controller's reconciles. A warning
// therefore becomes a note unless its rule says that the part proves it.
func FindInPart(a *analysis.Analysis) []analysis.Finding {
	found := Find(a)
	for i := range found {
		if !found[i].Proven {
			found[i].Severity = analysis.Note
		}
	}
	return warningsFirst(found)
}

func warningsFirst(found []analysis.Finding) []analysis.Finding {
	sort.SliceStable(found, func(i, j int) bool { return found[i].Severity > found[j].Severity }) // "warning" > "note"
	return found
}

// Report adds a finding. Its key, controller, time and site default to those of its example. Reports
// with the same variant, severity, controller, informer and listener merge, but warnings at different
// lines stay apart. Set Occurrences, without steps, if there are more than the example, and Affected if
// they have several keys.
func (p *Pass) Report(n analysis.Finding) {
	var site trace.Frame
	if n.Severity == analysis.Warning {
		site = p.Frame(cmp.Or(n.Site, p.Writes[n.Write].Site))
	}
	p.merge(p.withDefaults(n), "", site)
}

// ReportAs is like Report, but it keeps findings apart by a label instead of by their line.
func (p *Pass) ReportAs(label string, n analysis.Finding) {
	p.merge(p.withDefaults(n), label, trace.Frame{})
}

func (p *Pass) withDefaults(n analysis.Finding) analysis.Finding {
	r := &p.Reconciles[n.Reconcile]
	n.Key, n.Seq = cmp.Or(n.Key, r.Key), cmp.Or(n.Seq, r.Start)
	n.Site = cmp.Or(n.Site, p.Writes[n.Write].Site)
	n.Controller = cmp.Or(n.Controller, p.Keys[n.Key].Controller)
	n.KeyCount = n.Count
	if n.Affected == nil && n.Key != 0 {
		n.Affected = []analysis.KeyID{n.Key}
	}
	if n.Reach == nil {
		n.Reach = slices.Concat(n.Affected, n.Others)
	}
	if n.Occurrences == nil {
		n.Occurrences = []analysis.Occurrence{example(&n)}
	}
	whole := analysis.Span{From: p.At(n.Seq), To: p.At(n.Seq)}
	for i := range n.Occurrences {
		o := &n.Occurrences[i]
		r := &p.Reconciles[o.Reconcile]
		o.Key, o.Seq = cmp.Or(o.Key, r.Key), cmp.Or(o.Seq, r.Start)
		whole = analysis.Span{From: min(whole.From, p.At(o.Seq)), To: max(whole.To, p.At(max(o.Seq, r.End)))}
	}
	if n.Spans == nil {
		n.Spans = []analysis.Span{whole}
	}
	n.Occurrences = sample(n.Occurrences, analysis.MaxOccurrences)
	return n
}

// merge adds a report to its group. The worst report becomes the group's example.
func (p *Pass) merge(n analysis.Finding, label string, site trace.Frame) {
	isArranged := p.Controllers[n.Controller].Direct || p.IsFake(p.Writes[n.Write].Resource) || p.IsFake(n.Informer) || p.Changes[n.Change].Observed
	if isArranged && !p.rule.JudgesTests {
		return
	}
	if p.isTeardownError(p.Rec.Text(n.Error)) {
		n.Severity = analysis.Note
	}
	g := group{p.rule.Kind, n.Variant, n.Severity, n.Controller, n.Informer, n.Listener, n.ExplainedBy, label, site}
	i, known := p.groups[g]
	if !known {
		i = len(p.list)
		p.groups[g] = i
		p.list = append(p.list, analysis.Finding{KeyCount: -1})
	}
	merged := &p.list[i]
	before := *merged
	if cmp.Or(cmp.Compare(n.KeyCount, before.KeyCount), cmp.Compare(n.Duration, before.Duration)) > 0 {
		*merged = n
	}
	merged.Count, merged.Affected = before.Count+n.Count, before.Affected
	merged.Occurrences = append(before.Occurrences, n.Occurrences...)
	merged.Spans, merged.Reach = append(before.Spans, n.Spans...), append(before.Reach, n.Reach...)
	for _, k := range n.Affected {
		if _, seen := p.totals[groupKey{i, k}]; !seen {
			p.totals[groupKey{i, k}] = 0
			merged.Affected = append(merged.Affected, k)
		}
	}
	p.totals[groupKey{i, n.Key}] += n.Count
}

func example(n *analysis.Finding) analysis.Occurrence {
	return analysis.Occurrence{Seq: n.Seq, Key: n.Key, Reconcile: n.Reconcile, Write: n.Write, Read: n.Read, Change: n.Change, Cause: n.Cause, Call: n.Call}
}

// sample returns at most n evenly spaced items.
func sample[T any](items []T, n int) []T {
	picked := make([]T, min(n, len(items)))
	for i := range picked {
		picked[i] = items[int64(i)*int64(len(items))/int64(len(picked))]
	}
	return picked
}

// finish fills in what the rule declares, and gathers the evidence.
func (p *Pass) finish() {
	for i := range p.list {
		n := &p.list[i]
		n.Kind = p.rule.Kind
		n.Unit = cmp.Or(p.rule.Unit, "times")
		n.Lesson, n.LessonStep = evidence.SplitLesson(cmp.Or(p.rule.Lessons[n.Variant], p.rule.Lessons[""]))
		n.Confidence = cmp.Or(n.Confidence, analysis.Exact)
		n.KeyCount = p.totals[groupKey{i, n.Key}]
		n.Keys = len(n.Affected)
		n.Affected = n.Affected[:min(n.Keys, analysis.MaxAffected)]
		n.ExplainedBy |= p.rule.ExplainedBy
		if n.Severity == analysis.Warning {
			n.Explains |= p.rule.Explains
		}
		p.gatherEvidence(n)
	}
	sort.SliceStable(p.list, func(i, j int) bool { return p.list[i].Count > p.list[j].Count })
}

// gatherEvidence keeps the example and a sample of the other occurrences, and adds their steps.
func (p *Pass) gatherEvidence(n *analysis.Finding) {
	first := example(n)
	others := slices.DeleteFunc(n.Occurrences, func(o analysis.Occurrence) bool {
		return o.Seq == first.Seq && o.Write == first.Write && o.Key == first.Key
	})
	sort.SliceStable(others, func(i, j int) bool { return others[i].Seq < others[j].Seq })
	others = sample(others, analysis.MaxOccurrences-1)
	n.Example = sort.Search(len(others), func(i int) bool { return others[i].Seq > first.Seq })
	n.Occurrences = slices.Insert(others, n.Example, first)
	for i := range n.Occurrences {
		o := &n.Occurrences[i]
		o.Steps = slices.DeleteFunc(p.rule.Evidence(p, n, *o), func(s analysis.Step) bool {
			return s == analysis.Step{Fault: s.Fault} // its row is not in the trace
		})
		if len(p.Faults) > 1 {
			addFault(p, o)
		}
	}
}

// foldRepeats keeps one of the findings that several instances of a controller have in common. Each
// kind is sorted by count, so that is the worst one.
func foldRepeats(a *analysis.Analysis, list []analysis.Finding) (kept []analysis.Finding) {
	index := map[group]int{}
	for _, n := range list {
		g := group{kind: n.Kind, variant: n.Variant, severity: n.Severity, controller: a.Controllers[n.Controller].First}
		if n.Severity == analysis.Warning {
			g.site, g.label = a.Frame(n.Site), analysis.ErrorClass(a.Rec.Text(n.Error), a.KeyName(n.Key))+" "+a.ObjectKind(a.Subject(n))
		}
		i, known := index[g]
		if !known {
			index[g] = len(kept)
		} else if kept[i].Controller != n.Controller {
			kept[i].Repeats++
			continue
		}
		kept = append(kept, n)
	}
	return kept
}
