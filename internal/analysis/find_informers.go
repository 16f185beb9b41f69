package analysis

import "github.com/informerscope/informerscope/core/trace"

const (
	minBacklog   = 10         // notifications
	longLag      = 2 * second // from a notification to its handler call
	minLists     = 4          // within relistWindow
	relistWindow = 300 * second
	longSync     = 30 * second
)

func (f *findings) slowHandlers() {
	for _, live := range f.listeners {
		l := *live
		if f.clearBacklog(&l); l.lag < longLag || l.peak < minBacklog && l.lag <= f.StuckAfter {
			continue
		}
		edge := f.Edge(l.part, 0)
		// Without a registration site, a line at which the handler enqueues still locates it.
		for i := 0; edge.Site == 0 && i < len(f.Causes); i++ {
			if c := &f.Causes[i]; c.Call != 0 && f.Calls[c.Call].Listener == l.part {
				edge.Site = c.Site
				break
			}
		}
		f.report(Finding{Kind: SlowHandler, Variant: "backlog", Severity: warnIf(l.eventLag >= longLag || l.lag > f.StuckAfter), Lesson: "slow-handler",
			Controller: f.ControllerOf(edge.To), Informer: f.Rec.ComponentOf(l.part), Listener: l.part,
			Count: l.peak, Duration: l.lag, Seq: l.slowest, Site: edge.Site, Stack: l.stack})
	}
}

func (f *findings) relists() {
	for _, inf := range f.informers {
		if len(inf.lists) == 0 {
			continue
		}
		failure := f.event(inf.failure)
		n := Finding{Kind: RelistStorm, Variant: "relist", Severity: Warning, Lesson: "gone-relist", Informer: inf.id,
			Error: failure.Val, Code: max(0, failure.Code()), Site: f.Rec.Components()[inf.id].Site}
		if failure.Op == trace.ReflError {
			n.Code = max(0, int(failure.A))
		}
		first := 0
		for i, seq := range inf.lists {
			for f.At(seq)-f.At(inf.lists[first]) > relistWindow {
				first++
			}
			if count := i - first + 1; count > n.Count {
				n.Count, n.Seq, n.Duration = count, seq, f.At(seq)-f.At(inf.lists[first])
			}
		}
		waited := f.Until(inf.stopped) - f.At(inf.lists[0])
		if !inf.synced && (waited > longSync || inf.failure != 0 && (len(inf.lists) > 1 || n.Code == 403)) {
			n.Variant, n.Lesson, n.Count, n.Duration = "unsynced", "get-hangs", len(inf.lists), waited
		} else if n.Count < minLists {
			continue
		}
		f.report(n)
	}
}
