package changeview

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Sizes of the graph, in pixels. web/viewer/changes.css has the same height of a box.
const (
	boxHeight    = 40
	rowPitch     = 48
	treeGap      = 10 // between objects with different owners
	indent       = 18
	defaultWidth = 700
	narrowWidth  = 560 // below it, links have no labels
	wrapWidth    = 640 // below it, names have two lines
	// With more links than this, those of other objects and writers fade.
	maxClearLinks = 24
)

// link is the changes of one writer to one row.
type link struct {
	key        linkKey
	row, count int
}

func linksOf(rows []changes.Row) (links []link) {
	for i, row := range rows {
		for _, w := range row.Writers {
			key := linkKey{writer: w.Name, object: row.Object}
			if len(row.Kinds) > 0 {
				key.object, key.owner = changes.Ref{Kind: row.Kinds[0].Name}, row.Owner
			}
			links = append(links, link{key, i, w.N})
		}
	}
	return links
}

// parentOf returns the index of a row's owner, or -1.
func parentOf(rows []changes.Row, i int) int {
	for up := i - 1; up >= 0; up-- {
		if rows[up].Depth < rows[i].Depth {
			return up
		}
	}
	return -1
}

// layout holds the positions of a graph. A y is the top of a box.
type layout struct {
	width, height           float64
	writerRight, objectLeft float64
	step                    float64 // of indentation
	rowY                    []float64
	writers                 []string // from top to bottom
	writerY                 map[string]float64
}

// place puts the rows in order, and each writer level with its first object or as close below as fits.
func place(rows []changes.Row, links []link, width float64) layout {
	l := layout{width: width, writerRight: math.Round(width * 0.29), objectLeft: math.Round(width * 0.52), step: indent, writerY: map[string]float64{}}
	if width < narrowWidth {
		l.writerRight, l.objectLeft, l.step = math.Round(width*0.34), math.Round(width*0.44), indent/2
	}
	y := 0.0
	for i, row := range rows {
		if i > 0 && row.Depth == 0 && rows[i-1].Depth > 0 {
			y += treeGap
		}
		l.rowY, y = append(l.rowY, y), y+rowPitch
	}
	l.height, y = y, 0
	for _, link := range links {
		if name := link.key.writer; !slices.Contains(l.writers, name) {
			y = max(y, l.rowY[link.row])
			l.writers, l.writerY[name] = append(l.writers, name), y
			y += rowPitch
		}
	}
	l.height = max(l.height, y)
	return l
}

// nameLengths returns about how many bold characters of a writer's name fit on one line, and on two smaller lines.
func (l layout) nameLengths() (oneLine, twoLines int) {
	const padding, charWidth, smallCharWidth = 40, 8, 7
	return int((l.writerRight - padding) / charWidth), 2 * int((l.writerRight-padding)/smallCharWidth)
}

func (l layout) left(row changes.Row) float64 { return l.objectLeft + l.step*float64(row.Depth) }

func box(x, y, width float64) string {
	return fmt.Sprintf("left:%.0fpx;top:%.0fpx;width:%.0fpx", x, y, width)
}

// writerValue is a writer's name in a message. The prefix tells the unknown writer from no selection.
func writerValue(name string) string { return "w" + name }

func (v view) graph(parent *dom.Node) {
	rows := v.rows
	if len(rows) == 0 {
		parent.Add("p", v.Say("view.search.none", "n", explain.Count(len(v.summary.Rows)))).Set("role", "status")
		return
	}
	links := linksOf(rows)
	// The writers at fault come first, so they stand next to their objects however many others there are.
	slices.SortStableFunc(links, func(a, b link) int {
		first, second := v.rank(a), v.rank(b)
		return cmp.Or(min(first, 1)-min(second, 1), a.row-b.row, first-second, cmp.Compare(a.key.writer, b.key.writer))
	})
	l := place(rows, links, cmp.Or(v.width, defaultWidth))
	heads := parent.Add("div.c-heads v-small", "")
	heads.Add("span", v.Say("view.writers")).Set("style", fmt.Sprintf("width:%.0fpx", l.objectLeft))
	heads.Add("span", v.Say("view.objects"))
	heads.Add("span", v.Say("view.changes"))
	graph := parent.Add("div.c-scroll", "").Add("div.c-graph", "").Set("data-keys", "").Set("tabindex", "-1").Set("style", fmt.Sprintf("height:%.0fpx", l.height))
	if l.width < wrapWidth {
		graph.Set("data-wrap", "")
	}
	svg := graph.Add("svg", "").Set("aria-hidden", "true").Set("width", "100%").Set("height", fmt.Sprint(l.height))
	lines, labels := svg.Add("g", ""), svg.Add("g", "")
	v.links(lines, labels, l, links)
	objects := graph.Add("div", "")
	for i, row := range rows {
		if up := parentOf(rows, i); up >= 0 {
			lines.Add("path.owns", "").Set("d", fmt.Sprintf("M%.0f %.0fV%.0fH%.0f", l.left(rows[up])+l.step/2, l.rowY[up]+boxHeight, l.rowY[i]+boxHeight/4, l.left(row)))
		}
		v.row(objects, row).Set("style", box(l.left(row), l.rowY[i], l.width-l.left(row)))
	}
	writers := graph.Add("div", "")
	for _, name := range l.writers {
		class, shape := v.styleOf(name)
		if name == "" {
			class += " unknown"
		}
		item := button(writers, "c-writer "+class, "", "writer", writerValue(name)).Flag("aria-pressed", v.writer == writerValue(name))
		item.Set("title", v.Label(name)).Set("style", box(0, l.writerY[name], l.writerRight)).Add("i", symbols[shape]).Flag("aria-hidden", true)
		oneLine, twoLines := l.nameLengths()
		if len([]rune(v.Label(name))) > oneLine {
			item.Set("data-wrap", "")
		}
		item.Add("span", shorten(v.Label(name), twoLines))
	}
}

// faultOf returns the finding that blames a link's writer for its row, or nil.
func (v view) faultOf(l link) *changes.Finding {
	f := v.findingByID(v.rows[l.row].Finding)
	if selected := v.selectedFinding(); isFault(selected) && slices.Contains(selected.Objects, v.rows[l.row].Object) {
		f = selected // an object can have several findings
	}
	if isFault(f) && !f.CauseIsUnseen() && slices.Contains(f.Writers, l.key.writer) {
		return f
	}
	return nil
}

// rank orders the links of a row: those at fault, those of other writers, and then the unknown writer's.
func (v view) rank(l link) int {
	switch {
	case v.faultOf(l) != nil:
		return 0
	case l.key.writer != "":
		return 1
	}
	return 2
}

func (v view) links(lines, labels *dom.Node, l layout, links []link) {
	rows, selected := v.rows, v.selectedRow()
	for _, link := range slices.Backward(links) { // the links at fault are drawn on top
		row, fault := &rows[link.row], v.faultOf(link)
		from, to := l.writerY[link.key.writer]+boxHeight/2, l.rowY[link.row]+boxHeight/2
		middle := (l.writerRight + l.objectLeft) / 2
		path := fmt.Sprintf("M%.0f %.0fC%.0f %.0f %.0f %.0f %.0f %.0fH%.0f", l.writerRight, from, middle, from, middle, to, l.objectLeft, to, l.left(*row))
		class := tone(fault)
		crowded := len(links) > maxClearLinks && fault == nil
		beside := crowded && row.Finding != "" // other writers must not hide those at fault
		switch {
		case v.writer == writerValue(link.key.writer), v.writer == "" && selected != nil && row.ID == selected.ID && !beside:
			class += " chosen"
		case v.writer != "", crowded:
			class += " faded"
		}
		group := lines.Add("g."+class, "")
		group.Add("path.link", "").Set("d", path).Set("stroke-width", strconv.FormatFloat(min(1+math.Log10(float64(link.count))*1.6, 6), 'f', 1, 64))
		if v.moving[link.key] { // alternating classes restart the animation
			group.Add("path.pulse pulse"+strconv.Itoa(v.pulses[link.key]%2), "").Set("d", path).Set("pathLength", "100")
		}
		if label := v.linkLabel(fault, link); label != "" && l.width >= narrowWidth {
			label = shorten(label, int((l.objectLeft-l.writerRight-12)/charWidth))
			labels.Add("text."+tone(fault), label).Set("x", fmt.Sprint(l.writerRight+8)).Set("y", fmt.Sprint(from-8))
		}
	}
}

// linkLabel says what a writer at fault does. Only a finding's main object gets one.
func (v view) linkLabel(f *changes.Finding, l link) string {
	if f == nil || len(f.Paths) == 0 || f.ObjectID != v.rows[l.row].ID {
		return ""
	}
	for _, s := range slices.Backward(f.Example) {
		switch {
		case f.Kind != changes.KindFight || s.Writer != l.key.writer:
		case s.Value == "":
			return v.Say("view.removes")
		default:
			return v.Say("view.sets", "value", s.Value)
		}
	}
	return v.leaf(f.Paths[0])
}

// shorten keeps the start and the end of s, which is where names and values differ.
func shorten(s string, most int) string {
	runes := []rune(s)
	if len(runes) <= most {
		return s
	}
	return string(runes[:most/2-1]) + "…" + string(runes[len(runes)-most/2:])
}

func (v view) row(parent *dom.Node, row changes.Row) *dom.Node {
	class := "c-object " + tone(v.findingByID(row.Finding))
	kind, name, aside := text.Visible(row.Object.Kind)+" ", text.Visible(row.Object.Name), ""
	if row.Group > 0 {
		kind, name = "", v.Group(row)
	}
	if len(row.Kinds) == 1 && row.Created+row.Deleted > 0 { // several kinds leave no room
		aside = v.Say("lifecycle", "created", explain.Count(row.Created), "deleted", explain.Count(row.Deleted))
	} else if row.Depth == 0 {
		aside = text.Visible(row.Object.Namespace)
	}
	var item *dom.Node
	switch selected := v.selectedRow(); {
	case row.ID != 0:
		item = button(parent, class, "", "object", strconv.Itoa(row.ID)).Flag("aria-current", selected != nil && selected.ID == row.ID)
	case row.Finding != "":
		item = button(parent, class, "", "finding", row.Finding)
	default:
		item = parent.Add("div."+class+" unchanged", "")
	}
	var writers []string
	for _, w := range row.Writers {
		writers = append(writers, v.Label(w.Name)+" ×"+explain.Count(w.N))
	}
	item.Set("title", explain.Join(append([]string{text.Visible(row.Object.String())}, writers...)...))
	label := item.Add("span", "")
	label.Add("span", kind)
	label.Add("b", name)
	if aside != "" {
		label.Add("small", " "+aside)
	}
	v.count(item, row)
	return item
}
