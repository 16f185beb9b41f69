package flow

import (
	"cmp"
	"math"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// The fields of a card, in reading order.
const (
	verbField = iota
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
	beside position = iota // at the right of its token
	below                  // under its token
)

// label is a card's text, broken into lines.
type label struct {
	w, room float64
	lines   int
	broken  bool         // a field takes several lines
	line    [fields]int8 // where each field starts, from 1; 0 leaves it out
}

func (m label) height() float64 { return float64(m.lines) * LabelH }

func (c *Card) measure() {
	for field := range fields {
		run := c.run(field)
		c.em[field] = draw.TextWidth(run.Text, 1, run.Bold, false)
	}
}

// label breaks the card's text into lines of at most room px.
func (c *Card) label(f *Flow, room float64, at position) (m label) {
	m.room = room
	if c.em == [fields]float64{} {
		c.measure()
	}
	hidesNote := f.Level < layout.Plain && !c.KeepNote
	used, previous := 0.0, verbField
	for field, em := range c.em {
		if em == 0 || field == noteField && hidesNote {
			continue
		}
		w := em * f.Style.Size
		space := float64(len(separator(previous, field))) * spaceEm * f.Style.Size
		isMark := field == statusField && c.isMarked()
		keepsNarrow := at != beside && !isMark && (previous == verbField || field > versionField)
		if m.lines == 0 || used+space+w > room || keepsNarrow {
			m.lines++
			used = w
		} else {
			used += space + w
		}
		m.line[field] = int8(m.lines)
		if w > room {
			m.lines += len(draw.WrapName(c.run(field), f.Style.Size, room)) - 1
			m.broken = true
		}
		m.w = max(m.w, used)
		previous = field
	}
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

// putLabel draws a label.
func (c *Card) putLabel(f *Flow, m label, r layout.Rect, anchor draw.Anchor) {
	if m.broken {
		f.Broken++
	}
	if f.Canvas == nil || m.lines == 0 {
		return
	}
	lines := make([][]draw.Run, m.lines)
	previous := verbField
	for field, line := range m.line {
		if line == 0 {
			continue
		}
		run := c.run(field)
		if c.em[field]*f.Style.Size > m.room {
			for i, piece := range draw.WrapName(run, f.Style.Size, m.room) {
				run.Text = strings.TrimSpace(piece)
				lines[int(line)-1+i] = []draw.Run{run}
			}
			continue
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
	first, x := len(f.Canvas.Out), r.X
	if anchor == draw.Middle {
		x = r.Centre().X
	} else if anchor == draw.End {
		x = r.Right()
	}
	for i, runs := range lines {
		f.Canvas.Words(x, r.Y+float64(i+1)*LabelH-3.5, f.Style.Size, anchor, draw.Text, runs...)
	}
	c.own(f.Canvas.Out[first:])
}

// isMarked reports whether the status is one sign, such as a tick.
func (c *Card) isMarked() bool { return len(c.Status) <= len("✓") && c.Status >= "\u2000" }

// hasFacts reports whether the label says more than the card's name.
func (c *Card) hasFacts() bool {
	return c.Verb != "" || c.Version != "" || c.Status != "" || c.KeepNote && c.Note != ""
}

// Footnote returns the label as a line of text, with the name in its token's colour. A card that is alone in its
// list needs no name there.
func (c *Card) Footnote(withName bool) *Text {
	if c.footnote != nil && c.footnoteHasName == withName {
		return c.footnote
	}
	t := &Text{}
	if c.Verb != "" {
		t.Runs = append(t.Runs, draw.Inked(c.Verb+" ", draw.Text2))
	}
	if withName {
		t.Runs = append(t.Runs, draw.Run{Text: cmp.Or(c.dotFor, c.Token.Label), Bold: true, Ink: c.Token.Ink})
	}
	for field := versionField; field < fields; field++ {
		run := c.run(field)
		if run.Text == "" || field == noteField && !c.KeepNote {
			continue
		}
		run.Text = separator(nameField, field) + run.Text
		if field == statusField && c.isMarked() { // it must not have a line to itself
			run.Text = "\u00a0" + c.Status
		}
		if n := len(t.Runs); n == 0 || strings.HasSuffix(t.Runs[n-1].Text, " ") {
			run.Text = strings.TrimLeft(run.Text, " ")
		}
		t.Runs = AppendRun(t.Runs, run)
	}
	c.footnote, c.footnoteHasName = t, withName
	return t
}
