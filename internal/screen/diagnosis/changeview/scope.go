package changeview

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// This file shows what a summary covers: which namespace, and which period for each resource.

// scope names the summary's namespace, counts the findings outside it, and links to all namespaces.
func (v view) scope(parent *dom.Node) {
	s := v.summary
	if s.Namespace == "" {
		if v.env.Namespace != "" {
			parent.Add("p.c-scope", v.Say("view.scope.ignored", "namespace", v.env.Namespace))
		}
		return
	}
	line := parent.Add("p.c-scope", "")
	line.Add("span", v.Say("view.scope", "namespace", s.Namespace))
	if n := s.Outside.Warnings; n > 0 {
		line.Add("b.fault", v.Count("view.scope.warnings", n))
	}
	if n := s.Outside.Others; n > 0 {
		line.Add("span", v.Count("view.scope.others", n))
	}
	line.Add("a", v.Say("view.scope.all")).Set("href", v.env.AllNamespaces)
}

// verdict returns a statement about the whole summary, limited to its namespace if it has one.
func (v view) verdict(statement string) string {
	if v.summary.Namespace == "" {
		return statement
	}
	return v.Say("view.scope.verdict", "namespace", v.summary.Namespace, "verdict", statement)
}

// period says when watching began, and lists the resources whose watch began later.
func (v view) period(parent *dom.Node) {
	if since := v.summary.Since(); !since.IsZero() {
		parent.Add("p.v-small", v.Say("view.since", "time", changes.Time(since)))
	}
	for _, group := range v.summary.LateWatches() {
		var names []string
		for _, w := range group {
			name := w.Kind
			if w.Namespace != "" {
				name = v.Say("view.late.in", "kind", w.Kind, "namespace", w.Namespace)
			}
			names = append(names, name)
		}
		slices.Sort(names)
		list := strings.Join(names, v.Say("comma"))
		parent.Add("p.v-small c-late", v.Say("view.late.list", "time", lastStart(group), "list", list))
	}
}

// lateNotice warns that the screen does not cover the same period for all resources.
func (v view) lateNotice(parent *dom.Node) {
	if groups := v.summary.LateWatches(); len(groups) > 0 {
		parent.Add("p.v-notice", v.Say("view.late", "time", lastStart(groups[len(groups)-1])))
	}
}

func lastStart(group []changes.Watch) string { return changes.Time(group[len(group)-1].Since) }

// count adds a row's number of changes, and its period if that is shorter than the summary's.
func (v view) count(item *dom.Node, row changes.Row) {
	number, period := explain.Count(row.Changes), ""
	late, watched := v.summary.Coverage(row)
	switch {
	case !watched:
		period = v.Say("view.row.unwatched")
		if row.Changes == 0 {
			number = "?"
		}
	case !late.IsZero():
		period = v.Say("view.row.since", "time", changes.Time(late))
	default:
		item.Add("b", number)
		return
	}
	cell := item.Add("b.c-partial", "")
	cell.Add("span", number+" ")
	cell.Add("small", period)
}
