package viewer

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// filter narrows the timeline to some keys, and marks some of their reconciles.
type filter struct {
	query   string
	trigger analysis.Trigger       // its Count is 0 if no trigger is selected
	matches []analysis.ReconcileID // in order of start; nil if the query matches keys
}

func (nav *navigator) filtered() bool { return nav.query != "" || nav.trigger.Count > 0 }

// applyFilter lists the matching keys of all controllers.
func (nav *navigator) applyFilter() {
	nav.rows, nav.matches = nil, nil
	if nav.trigger.Count > 0 {
		nav.matches = nav.triggeredBy(nav.trigger)
	} else if keys, reconcile := nav.a.Search(nav.query, len(nav.a.Keys)); reconcile != 0 {
		nav.matches = []analysis.ReconcileID{reconcile}
	} else if nav.rows = keys; len(keys) == 0 {
		nav.matches = findReconciles(nav.a, nav.query)
	}
	listed := make([]bool, len(nav.a.Keys))
	for _, id := range nav.matches {
		if key := nav.a.Reconciles[id].Key; !listed[key] {
			nav.rows, listed[key] = append(nav.rows, key), true
		}
	}
}

// setFilter shows the matches of a filter in the timeline, and selects the first.
func (nav *navigator) setFilter(f filter) {
	nav.filter, nav.tab = f, timelineTab
	nav.listRows()
	nav.top = 0
	switch {
	case len(nav.matches) == 1:
		nav.selectReconcile(nav.matches[0])
		nav.zoomTo(nav.matches[0])
	case len(nav.matches) > 1:
		nav.from, nav.to = 0, 0
		nav.selectReconcile(nav.matches[0])
	case !nav.filtered():
		nav.scrollToKey()
	}
}

// stepMatch selects the match that is n places after the selected reconcile, wrapping around. If the
// query matches keys, it selects the first of them.
func (nav *navigator) stepMatch(n int) {
	if len(nav.matches) == 0 {
		nav.selectRow(0)
		return
	}
	i, selected := slices.BinarySearch(nav.matches, nav.reconcile)
	if selected || n < 0 {
		i += n
	}
	nav.selectReconcile(nav.matches[(i%len(nav.matches)+len(nav.matches))%len(nav.matches)])
}

func (nav *navigator) controllerTriggers() []analysis.Trigger {
	if nav.triggersOf != nav.controller {
		nav.triggers, nav.triggersOf = nav.a.Triggers(nav.controller), nav.controller
	}
	return nav.triggers
}

// toggleTrigger marks the reconciles that had one of the controller's triggers, or unmarks them.
func (nav *navigator) toggleTrigger(i int) {
	if list := nav.controllerTriggers(); i >= 0 && i < len(list) && !nav.isSelected(list[i]) {
		nav.setFilter(filter{trigger: list[i]})
	} else {
		nav.setFilter(filter{})
	}
}

func (nav *navigator) isSelected(t analysis.Trigger) bool {
	return nav.trigger.Count > 0 && nav.sameTrigger(t, nav.trigger)
}

func (p *process) sameTrigger(a, b analysis.Trigger) bool {
	sameLine := p.a.Frame(a.Site) == p.a.Frame(b.Site) // one line can have many site IDs
	return a.Kind == b.Kind && a.Source == b.Source && a.Informer == b.Informer && a.By == b.By && a.Manager == b.Manager && sameLine
}

func (nav *navigator) triggeredBy(t analysis.Trigger) (list []analysis.ReconcileID) {
	for _, id := range nav.a.Controllers[nav.controller].Reconciles {
		if slices.ContainsFunc(nav.a.CausesOf(id), func(c analysis.CauseID) bool { return nav.sameTrigger(nav.a.TriggerOf(c), t) }) {
			list = append(list, id)
		}
	}
	return list
}

// failureWords are the queries that find every failed reconcile and every rejected write.
var failureWords = strings.Fields("error errors fail failed failure 错误 失败")

// findReconciles returns the reconciles whose error, status codes, written objects, changed fields or
// lines contain query, ignoring case.
func findReconciles(a *analysis.Analysis, query string) (list []analysis.ReconcileID) {
	query = strings.ToLower(strings.TrimSpace(query))
	contains := func(s string) bool { return strings.Contains(strings.ToLower(s), query) }
	inText := remember(func(id trace.ID) bool { return contains(a.Rec.Text(id)) })
	inSite := remember(func(id trace.ID) bool {
		return slices.ContainsFunc(a.Rec.Frames(id), func(f trace.Frame) bool {
			if file, line, ok := strings.Cut(query, ":"); ok {
				return strings.HasSuffix(strings.ToLower(f.File), file) && (line == "" || line == strconv.Itoa(f.Line))
			}
			file, _, _ := strings.Cut(excerpt.Position(f), ":")
			return contains(file) || contains(excerpt.FuncName(f.Func))
		})
	})
	code, _ := strconv.Atoi(query)
	failures := slices.Contains(failureWords, query)
	found := make([]bool, len(a.Reconciles))
	mark := func(id analysis.ReconcileID, match bool) { found[id] = found[id] || match }
	for i := range a.Writes {
		w := &a.Writes[i]
		if code != 0 {
			mark(w.Reconcile, int(w.Code) == code)
		} else {
			mark(w.Reconcile, failures && w.Error != 0 || inText(w.Error) || inText(w.Object) || inSite(w.Site))
		}
	}
	for i := range a.Reads {
		mark(a.Reads[i].Reconcile, inSite(a.Reads[i].Site))
	}
	changed := make([]bool, len(a.Changes))
	for id := range a.Changes {
		if changed[id] = slices.ContainsFunc(a.Paths(analysis.ChangeID(id)), contains); changed[id] {
			write, _ := a.Writer(analysis.ChangeID(id))
			mark(a.Writes[write].Reconcile, true)
		}
	}
	for i := range a.Causes {
		c := &a.Causes[i]
		mark(c.Reconcile, changed[a.Calls[c.Call].Change] || inSite(c.Site))
	}
	for id := 1; id < len(found); id++ {
		r := &a.Reconciles[id]
		failed := r.Outcome >= analysis.Failed && r.Outcome <= analysis.Panicked
		if found[id] || failures && failed || inText(r.Error) || inSite(r.Stack) || query == "panic" && r.Outcome == analysis.Panicked {
			list = append(list, analysis.ReconcileID(id))
		}
	}
	return list
}

// remember returns a function that calls test once for each ID. It is false for ID 0.
func remember(test func(trace.ID) bool) func(trace.ID) bool {
	results := map[trace.ID]bool{0: false}
	return func(id trace.ID) bool {
		result, ok := results[id]
		if !ok {
			result = test(id)
			results[id] = result
		}
		return result
	}
}
