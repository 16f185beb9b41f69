package rules

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

const (
	minBacklog = 10         // notifications
	longLag    = 2 * second // from a notification to its handler call
)

// SlowHandler reports an event handler that falls behind its informer.
var SlowHandler = &Rule{
	Kind:       "slow-handler",
	Thresholds: map[string]any{"backlog": minBacklog, "lag": longLag, "limit": analysis.DefaultStuckAfter},
	Lessons:    map[string]string{"": "slow-handler@3"},
	Unit:       "notifications",
	Run:        findSlowHandlers,
	Evidence: func(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		push := analysis.Remark{Message: "notify", Args: []string{"object", p.Rec.Text(p.Event(o.Seq).Key)}, Actor: evidence.Cache,
			Target: evidence.Handler, Informer: n.Informer, Listener: n.Listener, Seq: o.Seq, Duration: n.Duration}
		busy := analysis.Remark{Message: "backlog", Args: timeArg(n.Duration), Actor: evidence.Handler, Listener: n.Listener,
			Seq: o.Seq, Duration: n.Duration, Site: cmp.Or(n.Stack, n.Site)}
		return []analysis.Step{{Remark: &push}, {Remark: &busy, Fault: "handler"}}
	},
}

func findSlowHandlers(p *Pass) {
	for _, b := range p.Backlogs() {
		fallsBehind := b.Peak >= minBacklog && b.Lag >= longLag
		stuck := b.Lag > p.StuckAfter
		released := p.HoldOver(0, b.Slowest) != 0 // the end of a hold delivers its events at once
		if (!fallsBehind || released) && !stuck {
			continue
		}
		edge := p.Edge(b.Listener, 0)
		delaysEvents := b.EventLag >= longLag // the initial list and resyncs are bursts that may take a while
		p.Report(analysis.Finding{Variant: "backlog", Severity: warnIf(delaysEvents || stuck),
			Controller: p.ControllerOf(edge.To), Informer: p.Rec.ComponentOf(b.Listener), Listener: b.Listener,
			Count: b.Peak, Duration: b.Lag, Seq: b.Slowest, Site: cmp.Or(edge.Site, enqueueSite(p, b.Listener)), Stack: b.Stack})
	}
}

// enqueueSite returns a line at which a handler enqueues. It locates a handler that has no registration site.
func enqueueSite(p *Pass, listener uint16) trace.ID {
	i := slices.IndexFunc(p.Causes, func(c analysis.Cause) bool { return p.Calls[c.Call].Listener == listener })
	return p.Causes[max(i, 0)].Site
}
