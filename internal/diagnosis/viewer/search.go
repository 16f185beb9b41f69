package viewer

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/input/excerpt"
)

// filter narrows the timeline to some keys, and marks some of their reconciles.
type filter struct {
	query   string
	trigger analysis.Trigger       // its Count is 0 if no trigger is selected
	matches []analysis.ReconcileID // in order of start; nil if the query matches keys
}

func (m *Model) filtered() bool { return m.query != "" || m.trigger.Count > 0 }

// applyFilter lists the matching keys of all controllers.
func (m *Model) applyFilter() {
	m.rows, m.matches = nil, nil
	if m.trigger.Count > 0 {
		m.matches = m.triggeredBy(m.trigger)
	} else if keys, reconcile := m.a.Search(m.query, len(m.a.Keys)); reconcile != 0 {
		m.matches = []analysis.ReconcileID{reconcile}
	} else if m.rows = keys; len(keys) == 0 {
		m.matches = findReconciles(m.a, m.query)
	}
	listed := make([]bool, len(m.a.Keys))
	for _, id := range m.matches {
		if key := m.a.Reconciles[id].Key; !listed[key] {
			m.rows, listed[key] = append(m.rows, key), true
		}
	}
}

// setFilter shows the matches of a filter in the timeline, and selects the first.
func (m *Model) setFilter(f filter) {
	m.filter, m.tab = f, timelineTab
	m.listRows()
	m.top = 0
	switch {
	case len(m.matches) == 1:
		m.selectReconcile(m.matches[0])
		m.zoomTo(m.matches[0])
	case len(m.matches) > 1:
		m.from, m.to = 0, 0
		m.selectReconcile(m.matches[0])
	case !m.filtered():
		m.scrollToKey()
	}
}

// stepMatch selects the match that is n places after the selected reconcile, wrapping around. If the
// query matches keys, it selects the first of them.
func (m *Model) stepMatch(n int) {
	if len(m.matches) == 0 {
		m.selectRow(0)
		return
	}
	i, selected := slices.BinarySearch(m.matches, m.reconcile)
	if selected || n < 0 {
		i += n
	}
	m.selectReconcile(m.matches[(i%len(m.matches)+len(m.matches))%len(m.matches)])
}

func (m *Model) controllerTriggers() []analysis.Trigger {
	if m.triggersOf != m.controller {
		m.triggers, m.triggersOf = m.a.Triggers(m.controller), m.controller
	}
	return m.triggers
}

// toggleTrigger marks the reconciles that had one of the controller's triggers, or unmarks them.
func (m *Model) toggleTrigger(i int) {
	if list := m.controllerTriggers(); i >= 0 && i < len(list) && !m.isSelected(list[i]) {
		m.setFilter(filter{trigger: list[i]})
	} else {
		m.setFilter(filter{})
	}
}

func (m *Model) isSelected(t analysis.Trigger) bool {
	return m.trigger.Count > 0 && m.sameTrigger(t, m.trigger)
}

func (m *Model) sameTrigger(a, b analysis.Trigger) bool {
	sameLine := m.a.Frame(a.Site) == m.a.Frame(b.Site) // one line can have many site IDs
	return a.Kind == b.Kind && a.Source == b.Source && a.Informer == b.Informer && a.By == b.By && a.Manager == b.Manager && sameLine
}

func (m *Model) triggeredBy(t analysis.Trigger) (list []analysis.ReconcileID) {
	for _, id := range m.a.Controllers[m.controller].Reconciles {
		if slices.ContainsFunc(m.a.CausesOf(id), func(c analysis.CauseID) bool { return m.sameTrigger(m.a.TriggerOf(c), t) }) {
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
