package stage

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	rowPx    = 32
	rowsPage = 40 // rows drawn at most
)

// structureColumns returns the columns for a scenario with one structure.
func structureColumns(x *state.Structure) []string {
	switch {
	case x.Name == state.LoneIndexer:
		return []string{"key", "store", "index"}
	case x.KnownObjects:
		return []string{"key", "fifo", "store"}
	}
	return []string{"key", "fifo"}
}

// Table returns the state table, which has the diagram's contents as text, one row per key. It renders only
// the visible rows.
func (p *Panels) Table() *dom.Node {
	s := p.Shown()
	all := p.Listed.List(s)
	if p.IsStreaming() {
		all = p.Stream.Filter(s, all)
	}
	cols := tell.Columns(p.Plan(), s == nil || s.Server.Known)
	if s != nil && s.Structure.Name != "" {
		cols = structureColumns(&s.Structure)
	}
	from := 0
	if len(all) > rowsPage {
		from = min(max(int(p.Scroll)/rowPx-5, 0), len(all)-rowsPage)
	}
	to := min(from+rowsPage, len(all))
	nameW := 130.0 // px, beyond which a key's name has two lines
	if len(cols) > 4 {
		nameW = 95
	}
	head := dom.Each(cols, func(i int) *dom.Node { return dom.Th().Scope("col").Text(p.T("table." + cols[i])) })
	spacer := func(rows int) *dom.Node {
		return dom.Tr().Hidden(rows == 0).Aria("hidden", true).Body(dom.Td().Attr("colspan", len(cols)).Style("height", browser.Px(float64(rows*rowPx))))
	}
	body := []*dom.Node{spacer(from)}
	for i, r := range p.Listed.Rows(all[from:to]) {
		body = append(body, p.tableRow(r, from+i+2, cols[1:], nameW))
	}
	body = append(body, spacer(len(all)-to))
	height := "auto"
	if len(all) > 12 {
		height = browser.Px(13 * rowPx)
	}
	return dom.Section().Body(
		dom.H2().Body(dom.Text(p.T("page.state")), dom.Span().Body(phrases(p.Teller().Standing(s, p.Moment()))...)),
		dom.Div().Class("rows").Style("height", height).On("scroll", func(e dom.Event) dom.Msg {
			y := e.Source.Get("scrollTop").Float()
			otherRow := int(y)/rowPx != int(p.Scroll)/rowPx
			return dom.When(otherRow, Scrolled{Y: y})
		}).Body(
			dom.Table().Class("state").Attr("aria-rowcount", strconv.Itoa(len(all)+1)).Body(
				dom.Caption().Class("sr").Text(p.T("page.state")),
				dom.THead().Body(dom.Tr().Body(head...)),
				dom.TBody().Body(body...),
			),
		),
		dom.P().Hidden(len(all) > 0).Class("quiet").Text(p.T("page.state.empty")),
	)
}

// tableRow returns a row of the state table. index counts from 1, which is the head.
func (p *Panels) tableRow(r tell.Row, index int, cols []string, nameW float64) *dom.Node {
	pick := dom.Button().Type("button").DataSet("key", r.Name).Title(r.Name).OnClick(dom.Send(Pick{Name: r.Name}))
	screen.NewName(p.Here().Label(r.ID), nameW).In(pick)
	cells := []*dom.Node{dom.Th().Scope("row").Body(pick)}
	for _, c := range cols {
		says := p.Teller().Cell(r, c, p.Plan() == pipeline.All)
		cells = append(cells, dom.Td().DataSet("col", c).Body(pieces(says)...))
	}
	class := ""
	if p.Hash.Token == r.Name {
		class = "on"
	}
	return dom.Tr().Class(class).DataSet("row", r.Name).Attr("aria-rowindex", strconv.Itoa(index)).Body(cells...)
}

// pieces renders the contents of a cell.
func pieces(says []tell.Piece) []*dom.Node {
	out := make([]*dom.Node, len(says))
	for i, s := range says {
		switch {
		case s.Pip != "":
			out[i] = dom.Span().Class("pip "+s.Pip).Role("img").Aria("label", s.Label)
		case s.Unheard:
			out[i] = dom.Span().Aria("hidden", true).Text(s.Text)
		default:
			out[i] = dom.Span().Text(s.Text)
		}
	}
	return out
}

// phrases renders groups of words that are joined by no-break spaces. A group stays on one line
// unless it is wider than its container.
func phrases(s string) (out []*dom.Node) {
	for phrase := range strings.SplitSeq(s, " ") {
		if len(out) > 0 {
			out = append(out, dom.Text(" "))
		}
		out = append(out, dom.Span().Class("phrase").Text(strings.ReplaceAll(phrase, "\u00a0", " ")))
	}
	return out
}

func (p *Panels) stateKey() any {
	if s := p.Shown(); s != nil {
		return [...]uint64{s.Seq, uint64(len(s.Keys))}
	}
	return nil
}

// Scrolled reports the state table's scroll offset in px.
type Scrolled struct{ Y float64 }

func (m Scrolled) do(p *Panels) { p.Scroll = m.Y }
