package running

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// cellStyle is one way to draw the objects that a family has in one column.
type cellStyle struct {
	size    float64 // of a marker, px
	label   labelForm
	hasNote bool
}

// labelForm is how much of its name an object shows beside its marker.
type labelForm int

const (
	noLabel labelForm = iota
	ownPart           // see nameInRow
	wholeName
)

// rowStyles returns the styles that a column of a row tries in turn.
func (p *painter) rowStyles(column int, top string) []cellStyle {
	size := p.table.marker()
	styles := []cellStyle{{size, ownPart, true}, {size, ownPart, false}, {size: size}, {size: 11}, {size: 7}}
	switch {
	case top == Unowned: // they must not outweigh the owners
		return styles[3:4]
	case p.g.chain.rows[column].Kind == "Pod": // the words of the row name one that fails
		return styles[2:]
	}
	return styles
}

func (p *painter) selectedStyles() []cellStyle {
	size := min(16, p.table.marker())
	return []cellStyle{
		{size, wholeName, true}, {size, wholeName, false}, {size, ownPart, true}, {size, ownPart, false},
		{size: size}, {size: 11}, {size: 7},
	}
}

// placedCell is an object with the lines of its label.
type placedCell struct {
	object *object
	at     point
	lines  [][]draw.Run
}

// maxCells is the most objects of one family and kind that are drawn one by one.
const maxCells = 400

// paintCells draws objects in the first style that fits, or else as a bar. It returns where the next one would start.
func (p *painter) paintCells(c *draw.Canvas, members []*object, styles []cellStyle, area rect) (end point) {
	end = pt(area.X, area.Y+p.table.pitch/2)
	if len(members) > maxCells {
		return p.paintMany(c, members, area)
	}
	shown, idle := members, 0
	if p.view.Selected == "" { // an owner keeps ten revisions without Pods
		shown = slices.DeleteFunc(slices.Clone(members), p.isIdle)
		idle = len(members) - len(shown)
	}
	shown = inRowOrder(shown)
	for _, style := range styles {
		cells, next, fits := p.flowCells(c, shown, style, area)
		if !fits {
			continue
		}
		p.paintPlaced(c, cells, style.size)
		if more := "+" + draw.Number(idle); idle > 0 && next.X+smallWidth(more) <= area.Right() {
			paintSmall(c, pt(area.Right()-1, end.Y+4.5), draw.End, more)
		}
		return next
	}
	return p.paintMany(c, members, area)
}

// isIdle reports whether an object is an earlier revision without Pods, which an owner keeps for a rollback.
func (p *painter) isIdle(o *object) bool {
	isEmpty := o.facts.isScaledToZero() && o.facts.State == health.Ready
	return o.isOlder() && isEmpty && !p.hasNews(o)
}

// inRowOrder returns objects with the newest revision first, and otherwise in the order of their arrival.
func inRowOrder(members []*object) []*object {
	rank := func(o *object) int {
		if o.isOlder() {
			return 1
		}
		return 0
	}
	sorted := slices.Clone(members)
	listsort.Stable(sorted, func(a, b *object) int {
		switch {
		case a.isRevision() && b.isRevision():
			return compareNames(b.facts.Revision, a.facts.Revision)
		case a.facts.namesRevision() && b.facts.namesRevision(): // a StatefulSet's Pod keeps its place when it is replaced
			return compareNames(a.key, b.key)
		}
		return rank(a) - rank(b)
	})
	return sorted
}

// flowCells places markers and their labels like words, and reports whether they fit.
func (p *painter) flowCells(c *draw.Canvas, all []*object, style cellStyle, area rect) (cells []placedCell, next point, fits bool) {
	gap := math.Ceil(style.size / 6)
	lineH := style.size + gap
	if style.label != noLabel {
		gap, lineH = 8, max(lineH, textLineH+1)
	}
	// The lines that fit in the height of a row are centred in it.
	inFirst := max(1, min(math.Floor(p.table.pitch/lineH), math.Ceil(float64(len(all))/math.Floor((area.W+gap)/(style.size+gap)))))
	next = pt(area.X, math.Round(area.Y+(p.table.pitch-(inFirst-1)*lineH)/2))
	for _, o := range all {
		cell := placedCell{object: o, lines: p.linesOf(c, o, style, area.W-style.size-labelInset)}
		w := style.size
		for _, line := range cell.lines {
			w = max(w, style.size+labelInset+textWidth(diagram.LabelSize, line...))
		}
		needsLine := next.X+w > area.Right() || style.label == wholeName
		if needsLine && len(cells) > 0 {
			next = pt(area.X, next.Y+lineH)
		}
		cell.at = pt(next.X+style.size/2, next.Y)
		next = pt(next.X+w+gap, next.Y+textLineH*float64(max(0, len(cell.lines)-1)))
		if w > area.W || next.Y+lineH/2 > area.Bottom()+1 {
			return nil, next, false
		}
		cells = append(cells, cell)
	}
	return cells, next, true
}

// labelInset is the distance between a marker and its label, px.
const labelInset = 4

// linesOf returns the lines beside an object's marker. Only a selected family has room for more than one.
func (p *painter) linesOf(c *draw.Canvas, o *object, style cellStyle, room float64) (lines [][]draw.Run) {
	if style.label == noLabel {
		return nil
	}
	names := []string{p.nameInRow(o)}
	if style.label == wholeName || o.row == 0 {
		names[0] = p.labelOf(o)
	}
	if p.view.Selected != "" {
		// A child's whole name is worth several lines only if they end at its hyphens.
		wrapped := draw.WrapName(draw.Regular(names[0]), diagram.LabelSize, room)
		endsInWord := func(line string) bool { return !draw.EndsNamePart(rune(line[len(line)-1])) }
		if o.row == 0 || style.label == ownPart || !slices.ContainsFunc(wrapped[:len(wrapped)-1], endsInWord) {
			names = wrapped
		}
	}
	for _, name := range names {
		lines = append(lines, []draw.Run{draw.Regular(name)})
	}
	note := p.cellNote(c, o)
	if !style.hasNote || note.Text == "" {
		return lines
	}
	last := &lines[len(lines)-1]
	if textWidth(diagram.LabelSize, (*last)[0], note)+4 > room && p.view.Selected != "" {
		return append(lines, []draw.Run{note})
	}
	*last = append(*last, draw.Regular(" "), note)
	return lines
}

// cellNote returns the state of an object, if that says more than its marker.
func (p *painter) cellNote(c *draw.Canvas, o *object) draw.Run {
	f, note := o.facts, draw.Run{Ink: draw.Text2}
	switch {
	case !o.cached:
	case p.hasNews(o) && o.wanted != f.Wanted:
		note.Text, note.Ink = draw.Number(o.wanted)+"→"+draw.Number(f.Wanted), draw.Text
	case p.view.Selected == "": // the row has the words
	case f.State == health.Failing:
		note = draw.Run{Text: draw.Plain(cmp.Or(f.Reason, c.Msg("running.state.failing"))), Ink: draw.Err, Bold: true}
	default:
		note.Text = cmp.Or(countOf(c, f), draw.Plain(f.Reason))
	}
	return note
}

func (p *painter) paintPlaced(c *draw.Canvas, cells []placedCell, size float64) {
	for _, isFailing := range [...]bool{false, true} { // a failure's mark is larger than a dot, and must be on top
		for _, cell := range cells {
			if (cell.object.facts.State == health.Failing) != isFailing {
				continue
			}
			p.paintCell(c, cell.object, size, cell.at)
			for i, line := range cell.lines {
				c.Words(cell.at.X+size/2+labelInset, cell.at.Y+4.5+textLineH*float64(i), diagram.LabelSize, draw.Start, draw.Text, line...)
			}
		}
	}
}

// olderAlpha makes the grey of an older revision paler than every colour, also in greyscale.
const olderAlpha = 0.45

// paintCell draws the marker of a cached object.
func (p *painter) paintCell(c *draw.Canvas, o *object, size float64, at point) {
	const smallestWithSign = 13 // px
	l := dot(roleResting, o, size)
	p.addState(&l, o.facts)
	if l.state == health.Failing && o.facts.IsStuck(p.view.Now) { // it has only missed its deadline
		l.state = health.NotReady
	}
	if !o.cached {
		l.style = asGone
	}
	p.table.cells[o.key] = rowCell{l, at}
	first := len(c.Out)
	p.paintToken(c, l, at)
	switch body := &c.Out[first]; {
	case !o.cached:
		body.Alpha = olderAlpha
	case body.Fill == draw.Neutral && o.isOlder():
		body.FillAlpha = olderAlpha
	case size < smallestWithSign:
	case o.facts.State == health.Deleting:
		diagram.PaintDeletion(c, at, draw.Text)
	case o.facts.State == health.Finished:
		diagram.PaintCheck(c, at)
	}
	for i := first; i < len(c.Out); i++ {
		c.Out[i].Key = o.key
	}
}
