package live

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

type (
	// selectRow shows only the workload with a key. An empty key shows all rows again.
	selectRow struct{ key string }
	// listRows opens the side panel, whose menu also has the workloads that are folded.
	listRows struct{}
)

func (m selectRow) apply(l *Live) {
	l.Link.Workload = m.key
	if l.world != nil {
		l.updateNews()
		l.updateList()
	}
}

func (listRows) apply(l *Live) { l.details = true }

// selectedRow returns the key of the only row that is shown, or "". A link can leave out the namespace that it watches.
func (l *Live) selectedRow() string {
	key := l.Link.Workload
	if !l.isChain() {
		return ""
	}
	isBareName := key != "" && key != running.Unowned && !strings.Contains(key, "/")
	if namespace := l.kinds()[0].Namespace; isBareName && namespace != "" {
		return namespace + "/" + key
	}
	return key
}

// view returns what the headline and the list of changes are about.
func (l *Live) view() history.View {
	// If a kind cannot be watched, the objects of other workloads may be all that the graph can show.
	return history.View{Row: l.selectedRow(), WithForeign: len(l.troubledKinds()) > 0}
}

const (
	workloadMenuID = "live-workload"
	// mostWorkloadChoices limits the menu of workloads. Choose a namespace or a selector to reach the others.
	mostWorkloadChoices = 2000
)

// workloadMenu selects a row with the keyboard, or one that is folded.
func (p *sidePanel) workloadMenu(part Parts) *dom.Node {
	type version struct {
		graph    *running.Graph
		rows     int
		selected string
	}
	key := func() any {
		if p.world == nil || !p.live.isChain() {
			return nil
		}
		graph := p.live.shownGraph()
		return version{graph, graph.RowsVersion(), p.live.selectedRow()}
	}
	return part("workloads", key, func() *dom.Node {
		if key() == nil {
			return dom.Section().Hidden(true)
		}
		selected := p.live.selectedRow()
		menu := dom.Select().ID(workloadMenuID).DataSet("act", "workload").OnChange(dom.Typed(func(key string) dom.Msg { return selectRow{key} }))
		menu.OnKeyDown(func(e dom.Event) dom.Msg { // the page's shortcuts leave a menu's keys alone
			if e.Get("key").String() != "Escape" {
				return nil
			}
			return selectRow{}
		})
		for _, key := range p.workloadChoices(selected) {
			menu.Append(dom.Option().Value(key).Selected(key == selected).Text(p.workloadLabel(key)))
		}
		return dom.Section().Body(dom.Label().Class("field").Body(dom.Span().Text(p.t("live.workload")), menu))
	})
}

func (p *sidePanel) workloadChoices(selected string) []string {
	keys := p.live.shownGraph().Rows()
	keys = append([]string{""}, keys[:min(len(keys), mostWorkloadChoices)]...)
	if !slices.Contains(keys, selected) {
		keys = append(keys, selected)
	}
	return keys
}

// workloadLabel starts with the name, so that typing it finds the choice.
func (p *sidePanel) workloadLabel(key string) string {
	namespace, name, isNamespaced := strings.Cut(key, "/")
	switch {
	case key == "":
		return p.t("live.workload.all")
	case key == running.Unowned:
		return p.t("running.row.unowned", "kind", text.Visible(p.live.words().Singular()))
	case !isNamespaced:
		return text.Visible(key)
	case namespace == p.live.Res.Namespace:
		return text.Visible(name)
	}
	return text.Visible(name + " (" + namespace + ")")
}
