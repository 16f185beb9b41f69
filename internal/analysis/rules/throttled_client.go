package rules

import (
	"maps"
	"math"
	"slices"
	"sort"
	"strconv"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	minThrottled      = 5 * second // in total
	throttledDelay    = 2 * second // of a key, in the queue and in the limiter
	minThrottledKeys  = 5
	longInitialDelay  = 30 * second // the same for the initial list and resyncs
	minRegularWrites  = 20
	maxTokensPerWrite = 8 // with the uncached reads that an older recording lacks
)

// ThrottledClient reports a controller that spends most of its time in the client's rate limiter.
var ThrottledClient = &Rule{
	Kind:         "throttled-client",
	Thresholds:   map[string]any{"total": minThrottled, "delay": throttledDelay, "reconciles": minThrottledKeys},
	Lessons:      map[string]string{"": "client-throttle@2"},
	RecordedOnly: true,
	Unit:         "requests",
	Run:          findThrottling,
	Evidence:     throttlingEvidence,
	Explains:     []analysis.Kind{"saturated", "stuck-worker"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		if symptom.Kind == "saturated" {
			return cause.Controller == symptom.Controller
		}
		return cause.Controller == symptom.Controller && waitedIn(p, symptom.Reconcile)*2 > symptom.Duration
	},
}

func waitedIn(p *Pass, r analysis.ReconcileID) (total int64) {
	for _, wait := range p.LimiterWaits {
		if wait.Reconcile == r && r != 0 {
			total += wait.Duration
		}
	}
	return total
}

func findThrottling(p *Pass) {
	waits, confidence := p.LimiterWaits, analysis.Exact
	if !p.HasSupplement() && p.Rec.Process.Start != "" {
		waits, confidence = inferWaits(p), analysis.Probable
	}
	byController := make([][]analysis.LimiterWait, len(p.Controllers))
	for _, wait := range waits {
		if c := p.Keys[p.Reconciles[wait.Reconcile].Key].Controller; c != 0 {
			byController[c] = append(byController[c], wait)
		}
	}
	for c, waits := range byController {
		if len(waits) > 0 {
			reportThrottling(p, &p.Controllers[c], waits, confidence)
		}
	}
}

func reportThrottling(p *Pass, c *analysis.Controller, waits []analysis.LimiterWait, confidence analysis.Confidence) {
	waited, longest := map[analysis.ReconcileID]int64{}, waits[0]
	for _, wait := range waits {
		if waited[wait.Reconcile] += wait.Duration; wait.Duration > longest.Duration {
			longest = wait
		}
	}
	var busy, throttled int64
	delayed := 0
	for _, id := range c.Reconciles {
		r := &p.Reconciles[id]
		duration := p.Until(r.End) - p.At(r.Start)
		own := min(waited[id], duration) // parallel requests wait at the same time
		busy, throttled = busy+duration, throttled+own
		limit := throttledDelay
		if kind := p.Causes[firstCause(p, id)].Kind; kind == analysis.ByInitialList || kind == analysis.ByResync {
			limit = longInitialDelay
		}
		if own > throttledDelay || own > 0 && r.Blocked+own > limit {
			delayed++
		}
	}
	if throttled < minThrottled || throttled*2 < busy {
		return
	}
	n := analysis.Finding{Variant: "qps", Severity: warnIf(delayed >= minThrottledKeys), Confidence: confidence, Count: len(waits), Duration: throttled,
		Reconcile: longest.Reconcile, Write: longest.Write, Seq: longest.Seq, Site: p.Requests[longest.Request].Site,
		Args: []string{"qps", qpsText(longest.QPS), "share", strconv.FormatInt(100*throttled/busy, 10), "longest", explain.Duration(longest.Duration)}}
	for _, wait := range sample(waits, analysis.MaxOccurrences) {
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Seq: wait.Seq, Reconcile: wait.Reconcile, Write: wait.Write})
	}
	p.Report(n)
	setAffected(p, &p.list[len(p.list)-1], maps.Keys(waited))
}

func qpsText(qps float64) string { return strconv.FormatFloat(qps, 'f', -1, 64) }

// commonQPS are the defaults of client-go, controller-runtime and the Kubernetes components, lowest first.
var commonQPS = [...]float64{5, 10, 20, 30, 50}

// inferWaits finds the limiter in a recording that lacks its waits. A drained token bucket releases
// requests at exact multiples of its period, which a slow server does not.
func inferWaits(p *Pass) (waits []analysis.LimiterWait) {
	byResource := make([][]analysis.WriteID, len(p.Rec.Components()))
	for id := range p.Writes {
		if w := &p.Writes[id]; w.Reconcile != 0 && w.Answered != 0 && p.At(w.Answered)-p.At(w.Sent) > second/100 {
			byResource[w.Resource] = append(byResource[w.Resource], analysis.WriteID(id))
		}
	}
	for _, writes := range byResource {
		sort.Slice(writes, func(i, j int) bool { return p.Writes[writes[i]].Answered < p.Writes[writes[j]].Answered })
		for _, qps := range commonQPS {
			if found := waitsAt(p, writes, qps); found != nil {
				waits = append(waits, found...)
				break
			}
		}
	}
	return waits
}

// waitsAt returns the slow writes as waits if their responses keep the beat of a limiter, and otherwise nil.
func waitsAt(p *Pass, writes []analysis.WriteID, qps float64) (waits []analysis.LimiterWait) {
	period := float64(second) / qps
	var gaps, regular, drift float64 // drift is in periods
	var previous analysis.Seq
	for _, id := range writes {
		w := &p.Writes[id]
		duration := p.At(w.Answered) - p.At(w.Sent)
		if float64(duration) < period/2 {
			continue
		}
		periods := float64(p.At(w.Answered)-p.At(previous)) / period
		offset := periods - math.Round(periods)
		if previous != 0 && periods < maxTokensPerWrite {
			gaps++
			drift += offset
			if periods > 0.5 && math.Abs(offset) < 0.1 {
				regular++
				// The reads since the previous write waited too.
				duration = max(duration, p.At(w.Answered)-p.At(max(previous, p.Reconciles[w.Reconcile].Start)))
			}
		}
		previous = w.Answered
		waits = append(waits, analysis.LimiterWait{Seq: w.Answered, Reconcile: w.Reconcile, Write: id, Duration: duration, QPS: qps})
	}
	if regular < minRegularWrites || regular < 0.8*gaps || math.Abs(drift) > 0.005*gaps {
		return nil
	}
	return waits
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
	return []analysis.Step{{Cause: firstCause(p, o.Reconcile)}, {Fault: "throttled", Remark: &analysis.Remark{Message: "throttled",
		Args: append(timeArg(wait), n.Args...), Actor: evidence.Controller, Target: evidence.Limiter, Reconcile: o.Reconcile, Seq: sent, Duration: wait, Site: site}}, request}
}
