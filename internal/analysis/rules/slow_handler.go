package rules

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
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
		if b.Lag < longLag || b.Peak < minBacklog && b.Lag <= p.StuckAfter {
			continue
		}
		edge := p.Edge(b.Listener, 0)
		// Without a registration site, a line at which the handler enqueues still locates it.
		for i := 0; edge.Site == 0 && i < len(p.Causes); i++ {
			if c := &p.Causes[i]; c.Call != 0 && p.Calls[c.Call].Listener == b.Listener {
				edge.Site = c.Site
				break
			}
		}
		p.Report(analysis.Finding{Variant: "backlog", Severity: warnIf(b.EventLag >= longLag || b.Lag > p.StuckAfter),
			Controller: p.ControllerOf(edge.To), Informer: p.Rec.ComponentOf(b.Listener), Listener: b.Listener,
			Count: b.Peak, Duration: b.Lag, Seq: b.Slowest, Site: edge.Site, Stack: b.Stack})
	}
}
