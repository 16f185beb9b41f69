package rules

import "github.com/informerscope/informerscope/internal/diagnosis/analysis"

// All lists the rules, with likely causes before their symptoms. Findings of one severity are reported
// in this order.
var All = []*Rule{
	Crash,
	ManagerFailure,
	CacheMutation,
	StuckDeletion,
	Fight,
	HotLoop,
	IgnoredFields,
	StaleRead,
	RepeatedWrite,
	OverwrittenChange,
	RelistStorm,
	WatchOutage,
	KeepsFailing,
	LostWrite,
	AbandonedWrite,
	DroppedEvent,
	ExcessRequests,
	ThrottledClient,
	LargeCache,
	Leak,
	StuckWorker,
	BackoffBypassed,
	NeverForgotten,
	SlowHandler,
	Saturated,
	NoOpWrite,
}

// Rule declares one kind of finding.
//
// Its messages have the prefix "analysis.finding.KIND.". They are "title", "headline", "detail" and
// "advice", which a variant or an HTTP status can override as "VARIANT.title" and so on.
type Rule struct {
	Kind analysis.Kind
	// Thresholds are the values that docs/reference/findings.md must state. An int is a count, and an
	// int64 is a duration in ns.
	Thresholds map[string]any
	// Lessons maps a variant to the step of a lesson that shows it, such as "conflict@7". The entry ""
	// covers the other variants.
	Lessons map[string]string
	// RecordedOnly says that the rule needs events that the simulator does not write. Its lessons show
	// the problem, but do not produce the finding.
	RecordedOnly bool
	// JudgesTests says that the rule also holds for a Reconcile that a test calls itself, and for a fake client.
	// The other rules need a queue, a cache or a real API server, so such reports of theirs are dropped.
	JudgesTests bool
	// Unit is the message for what a finding's Count counts. The default is "times".
	Unit string

	// Run examines the analysis and reports findings.
	Run func(*Pass)
	// Evidence returns the steps of one occurrence, with the faulty ones marked.
	Evidence func(*Pass, *analysis.Finding, analysis.Occurrence) []analysis.Step

	// Explains is the harm that the rule's warnings do, and ExplainedBy the harm that can lead to its
	// findings. A finding can add to either.
	Explains, ExplainedBy analysis.Harm
}

// Kinds returns the names of the kinds of finding, in the order of All.
func Kinds() (kinds []string) {
	for _, r := range All {
		kinds = append(kinds, string(r.Kind))
	}
	return kinds
}

const second int64 = 1e9

// maxPaths limits the field paths of a finding.
const maxPaths = 10

// warnIf returns the severity of a finding.
func warnIf(bad bool) analysis.Severity {
	if bad {
		return analysis.Warning
	}
	return analysis.Note
}
