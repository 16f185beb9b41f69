package rules

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	minThrottled     = 5 * second // in total
	throttledDelay   = 2 * second // of a key, in the queue and in the limiter
	minThrottledKeys = 5
	longInitialDelay = 30 * second // the same for the initial list and resyncs
)

// ThrottledClient reports a controller that spends most of its time in the client's rate limiter. It is a
// note unless that delays several keys noticeably.
var ThrottledClient = &Rule{
	Kind:         "throttled-client",
	Thresholds:   map[string]any{"total": minThrottled, "delay": throttledDelay, "reconciles": minThrottledKeys},
	Lessons:      map[string]string{"": "client-throttle@2"},
	RecordedOnly: true,
	Unit:         "requests",
	Run:          findThrottling,
	Evidence:     throttlingEvidence,
	ExplainedBy:  harmLoad,
}

func findThrottling(p *Pass) {
	var byController grouped[analysis.ControllerID, analysis.LimiterWait]
	for _, wait := range p.delays.Waits {
		byController.add(p.ControllerOfReconcile(wait.Reconcile), wait)
	}
	for c, waits := range byController.all {
		reportThrottling(p, &p.Controllers[c], waits)
	}
}

func reportThrottling(p *Pass, c *analysis.Controller, waits []analysis.LimiterWait) {
	var work, throttled int64
	var spans []analysis.Span
	delayed := 0
	for _, id := range withoutExtras(p, c.Reconciles) {
		d := p.delays.Of(id)
		work, throttled = work+d.Work, throttled+d.Limiter
		if d.Limiter == 0 {
			continue
		}
		spans = append(spans, p.Lasting(p.Reconciles[id].Ready, p.Reconciles[id].End)...)
		spans[len(spans)-1].To -= d.Work // a reconcile that then hangs is not throttled any more
		patience := throttledDelay
		if p.FromList(p.FirstCause(id)) {
			patience = longInitialDelay
		}
		if d.Limiter > throttledDelay || d.Queue+d.Limiter > patience {
			delayed++
		}
	}
	if throttled < max(minThrottled, work) {
		return
	}
	longest := slices.MaxFunc(waits, func(a, b analysis.LimiterWait) int { return cmp.Compare(a.Duration, b.Duration) })
	n := analysis.Finding{Variant: "qps", Severity: warnIf(delayed >= minThrottledKeys), Confidence: p.delays.Confidence, Count: len(waits), Duration: throttled,
		Reconcile: longest.Reconcile, Write: longest.Write, Seq: longest.Seq, Site: p.Requests[longest.Request].Site,
		Args: []string{"qps", strconv.FormatFloat(longest.QPS, 'f', -1, 64), "share", strconv.FormatInt(100*throttled/(throttled+work), 10), "longest", explain.Duration(longest.Duration)}}
	for _, wait := range waits {
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Seq: wait.Seq, Reconcile: wait.Reconcile, Write: wait.Write})
	}
	// The workers are shared, so keys that send no request wait too.
	n.Affected, n.Extent = keysOf(p, n.Occurrences), analysis.Extent{Spans: spans, Reach: c.Keys, Explains: harmThrottling}
	p.Report(n)
}

func throttlingEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	w := &p.Writes[o.Write]
	sent, site, request := w.Sent, w.Site, analysis.Step{Write: o.Write}
	i, found := slices.BinarySearchFunc(p.LimiterWaits, o.Seq, func(w analysis.LimiterWait, seq analysis.Seq) int { return int(w.Seq) - int(seq) })
	if found && p.LimiterWaits[i].Request != 0 {
		q := &p.Requests[p.LimiterWaits[i].Request]
		sent, site, request = q.Sent, q.Site, requestStep(p, q)
	}
	wait := p.At(o.Seq) - p.At(sent)
	return []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}, {Fault: "throttled", Remark: &analysis.Remark{Message: "throttled",
		Args: append(timeArg(wait), n.Args...), Actor: evidence.Controller, Target: evidence.Limiter, Reconcile: o.Reconcile, Seq: sent, Duration: wait, Site: site}}, request}
}
