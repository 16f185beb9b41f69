package flow

import (
	"math"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// The fields of a card, in reading order.
const (
	verbField = iota
	namespaceField
	nameField
	versionField
	statusField
	noteField
	fields
)

// LabelH is the height of a line of a token's label, px.
const LabelH = 16.0

const spaceEm = 0.25

func (c *Card) run(field int) draw.Run {
	switch field {
	case verbField:
		return draw.Inked(c.Verb, draw.Text2)
	case namespaceField:
		return draw.Regular(c.namespace)
	case nameField:
		return draw.Run{Text: c.Name, Bold: !c.Ghost}
	case versionField:
		return draw.Inked(c.Version, draw.Text2)
	case statusField:
		if c.Edge == draw.Err {
			return draw.Inked(c.Status, draw.Err)
		}
		return draw.Inked(c.Status, draw.Text2)
	}
	return draw.Inked(c.Note, draw.Text2)
}

// position is where a label stands.
type position int

const (
	beside       position = iota // at the right of its token
	below                        // under its token
	belowUnnamed                 // the same, without the name
)

// label is a card's text, broken into lines.
type label struct {
	w     float64
	lines int
	split bool         // it is the label of Card.split
	cut   bool         // a field has to be shortened
	line  [fields]int8 // of each field, from 1; 0 leaves it out
}

func (m label) height() float64 { return float64(m.lines) * LabelH }

// label breaks the card's text into lines of at most room px. A long name gives its namespace a line of its own.
func (c *Card) label(f *Flow, room float64, at position) label {
	m := c.breakLines(f, room, at)
	if m.cut && at == beside && strings.Contains(c.Name, "/") {
		split := c.split()
		m = split.breakLines(f, room, at)
		m.split = true
	}
	return m
}

// split returns the card with its namespace and its name in two fields.
func (c *Card) split() Card {
	split := *c
	slash := strings.IndexByte(c.Name, '/') + 1
	split.namespace, split.Name = c.Name[:slash], c.Name[slash:]
	split.measure()
	return split
}

func (c *Card) measure() {
	for field := range fields {
		run := c.run(field)
		c.em[field] = draw.TextWidth(run.Text, 1, run.Bold, false)
	}
}

func (c *Card) breakLines(f *Flow, room float64, at position) (m label) {
	if c.em == [fields]float64{} {
		c.measure()
	}
	hidesNote := f.Level < layout.Plain && !c.KeepNote
	used, previous := 0.0, verbField
	for field, em := range c.em {
		isHiddenNote := field == noteField && hidesNote
		isHiddenName := field == nameField && at == belowUnnamed
		if em == 0 || isHiddenNote || isHiddenName {
			continue
		}
		w := em * f.Style.Size
		space := float64(len(separator(previous, field))) * spaceEm * f.Style.Size
		isMark := field == statusField && em < 1.5 // such as a tick
		keepsNarrow := at != beside && !isMark && (previous == verbField || field > versionField)
		endsName := field == noteField && c.Name != "" && f.Style.Token >= 2*LabelH
		hasOwnLine := keepsNarrow || endsName || previous == namespaceField
		if m.lines == 0 || used+space+w > room || hasOwnLine {
			m.lines++
			used = w
		} else {
			used += space + w
		}
		m.line[field] = int8(m.lines)
		m.w = max(m.w, used)
		previous = field
	}
	m.cut = m.w > room
	m.w = min(math.Ceil(m.w), room)
	return m
}

// separator returns what stands between two fields in a line.
func separator(previous, field int) string {
	switch {
	case previous == nameField && field == versionField:
		return ""
	case field == noteField:
		return "  "
	}
	return " "
}

// putLabel draws a label, and counts the fields that it has to shorten.
func (c *Card) putLabel(f *Flow, m label, r layout.Rect, anchor draw.Anchor) {
	if f.Canvas == nil && !m.cut || m.lines == 0 {
		return
	}
	if m.split {
		split := c.split()
		c = &split
	}
	var lines [fields][]draw.Run
	previous := verbField
	for field, line := range m.line {
		if line == 0 {
			continue
		}
		run := c.run(field)
		if c.em[field]*f.Style.Size > m.w+0.01 {
			run.Text = f.shorten(run, f.Style.Size, m.w)
		}
		switch runs := lines[line-1]; {
		case runs == nil:
			run.Text = strings.TrimLeft(run.Text, " ")
		case field <= nameField:
			runs[0].Text += separator(previous, field)
		default:
			run.Text = separator(previous, field) + run.Text
		}
		lines[line-1] = AppendRun(lines[line-1], run)
		previous = field
	}
	if f.Canvas == nil {
		return
	}
	first, x := len(f.Canvas.Out), r.X
	if anchor == draw.Middle {
		x = r.Centre().X
	} else if anchor == draw.End {
		x = r.Right()
	}
	for i, runs := range lines[:m.lines] {
		f.Canvas.Words(x, r.Y+float64(i+1)*LabelH-3.5, f.Style.Size, anchor, draw.Text, runs...)
	}
	c.own(f.Canvas.Out[first:])
}

// hasFacts reports whether the label says more than the card's name.
func (c *Card) hasFacts() bool {
	return c.Verb != "" || c.Version != "" || c.Status != "" || c.KeepNote && c.Note != ""
}

// Footnote returns the label as a line of text that has the name in its token's colour. Without withName, the
// token's tag stands for a long name.
func (c *Card) Footnote(withName bool) *Text {
	cached := &c.footnote
	if withName {
		cached = &c.namedFootnote
	}
	if *cached != nil {
		return *cached
	}
	t := &Text{}
	if c.Verb != "" {
		t.Runs = append(t.Runs, draw.Inked(c.Verb+" ", draw.Text2))
	}
	const shortName = 7 // bytes
	coloured := c.Token.Label
	if c.Name != "" && (withName || len(c.Name) <= shortName) {
		coloured = c.Name
	}
	t.Runs = append(t.Runs, draw.Run{Text: coloured, Bold: true, Ink: c.Token.Ink})
	for field := versionField; field < fields; field++ {
		run := c.run(field)
		if run.Text != "" && (field != noteField || c.KeepNote) {
			run.Text = separator(nameField, field) + run.Text
			t.Runs = AppendRun(t.Runs, run)
		}
	}
	*cached = t
	return t
}
