package live

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// inspectedState returns the start of the inspector: the state of the selected object, and the command that explains
// it. isObject is false if no cache has the selected token.
func (l *Live) inspectedState() (node *dom.Node, isObject bool) {
	s, ok := l.selected()
	if !ok {
		return nil, false
	}
	f := s.of.notes.Facts(s.version)
	words := l.words().State(f)
	if words == "" {
		return nil, true
	}
	node = dom.Div().DataSet("role", "state").DataSet("state", running.StateName(f.State)).Body(dom.P().Body(dom.B().Text(text.Visible(words))))
	if why := l.whyLine(s.of.notes, s.key); why != "" && f.State != health.Ready && f.State != health.Finished {
		node.Append(dom.P().Body(dom.Markup(why)...))
	}
	return node, true
}

// whyLine offers the command that explains an object, or returns "".
func (l *Live) whyLine(of *history.Informer, key string) string {
	command := l.commandSpan(history.Why(of, key))
	if command == "" {
		return ""
	}
	return l.t(l.whyMessage(), "command", command)
}

func (l *Live) whyMessage() string {
	if l.Info.Source != "cluster" { // the command reads the current context
		return "live.why.elsewhere"
	}
	return "live.why"
}

// mostStateRows is the number of objects that the list of states has.
const mostStateRows = 30

// stateRow is an object in the list of states.
type stateRow struct {
	informer int
	key      string
	facts    *running.Facts
}

// stateRank orders the list: failing objects, others that are not ready, owners, and the rest.
func stateRank(f *running.Facts) int {
	switch {
	case f.State == health.Failing:
		return 0
	case f.State == health.NotReady || f.State == health.Deleting:
		return 1
	case f.Counts != "" && f.Wanted+f.Have > 0:
		return 2
	}
	return 3
}

// stateRows returns the first objects that report a state, and the number of all of them.
func (p *sidePanel) stateRows() (rows []stateRow, total int) {
	compare := func(a, b stateRow) int {
		return cmp.Or(stateRank(a.facts)-stateRank(b.facts), a.informer-b.informer, cmp.Compare(a.key, b.key))
	}
	for i, s := range p.states() {
		for _, item := range s.Store.Items {
			row := stateRow{i, s.Text(item.Key), p.log.Informers[i].Facts(item.Object)}
			if row.facts.Status == (health.Status{}) {
				continue
			}
			total++
			if len(rows) < mostStateRows || compare(row, rows[mostStateRows-1]) < 0 {
				at, _ := slices.BinarySearchFunc(rows, row, compare)
				rows = slices.Insert(rows[:min(len(rows), mostStateRows-1)], at, row)
			}
		}
	}
	return rows, total
}

// stateList gives the states of the graph's tokens as text.
func (p *sidePanel) stateList(part Parts) *dom.Node {
	// The list visits every object, so it changes only with the headline.
	key := func() any { return p.live.news.versions + strconv.Itoa(p.live.news.cached) }
	return part("states", key, func() *dom.Node {
		if p.world == nil {
			return dom.Section().Hidden(true)
		}
		rows, total := p.stateRows()
		items := dom.Each(rows, func(i int) *dom.Node {
			row, of := rows[i], p.log.Informers[rows[i].informer]
			w := p.live.words().Of(of)
			return dom.Li().DataSet("state", running.StateName(row.facts.State)).Body(
				dom.Button().Type("button").Text(w.Singular()+" "+text.Visible(row.key)).OnClick(dom.Send(Pick{of.Prefix() + row.key})),
				dom.Small().Text(text.Visible(w.State(row.facts))))
		})
		count := p.t("live.states.count", "shown", draw.Number(len(rows)), "total", draw.Number(total))
		return dom.Section().DataSet("role", "states").Hidden(total == 0).Body(
			dom.H2().Body(dom.Text(p.t("live.states")), dom.Span().Text(count)), dom.Ol().Class("states").Body(items...))
	})
}
