package flow

import (
	"cmp"
	"math"

	"github.com/informerscope/informerscope/internal/ui/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Card is an item: an object, a key, a delta or a notification.
type Card struct {
	ID   string // stays the same while the item moves
	Key  string // the whole key that it is about
	Part string // see draw.Shape

	Verb    string // before the name, such as "Updated"
	Name    string
	Version string // directly after the name, such as "@12"
	Status  string // always shown
	Note    string // shown from the level Plain on

	Edge, Fill draw.Ink // None selects the usual colour
	Dashed     bool
	Ghost      bool // it was here before this step
	IsKey      bool // a bare key, which is larger at the level Cards
	Stacked    bool // at the level Cards, its verb and its note have their own lines
	Dirty      bool // a hatched band at the left
	Processing bool // a solid band at the right
	Focus      bool // a second outline
	Pinned     bool // it is drawn before any other item of its list

	em                    [fields]float64 // the width of each field at a size of 1 px
	withNote, withoutNote form            // in one line
}

// The fields of a card, in reading order.
const (
	verbField = iota
	nameField
	versionField
	statusField
	noteField
	fields
)

const (
	cardPad  = 6.0
	bandW    = 7.0
	cardLead = 16.0 // between the lines of a card
	spaceEm  = 0.25
)

func (c *Card) run(field int) draw.Run {
	switch field {
	case verbField:
		return draw.Inked(c.Verb, draw.Text2)
	case nameField:
		return draw.Run{Text: c.Name, Bold: !c.Ghost}
	case versionField:
		return draw.Inked(c.Version, draw.Text2)
	case statusField:
		return draw.Inked(c.Status, draw.Text2)
	}
	return draw.Inked(c.Note, draw.Text2)
}

// form is how a card is set in a width.
type form struct {
	w, h     float64
	pad      float64 // beside the text
	nameSize float64
	lines    int
	line     [fields]int8 // of each field, from 1; 0 leaves it out
}

func (c *Card) bands() (w float64) {
	if c.Dirty {
		w += bandW
	}
	if c.Processing {
		w += bandW
	}
	return w
}

// form returns how the card is set in a width.
func (c *Card) form(f *Flow, room float64) form {
	if f.Level == layout.Cards {
		return c.breakLines(f, room)
	}
	line := &c.withNote
	if f.Level < layout.Plain {
		line = &c.withoutNote
	}
	if line.lines == 0 {
		*line = c.breakLines(f, math.Inf(1))
	}
	if line.w <= room {
		return *line
	}
	return c.breakLines(f, room)
}

// breakLines breaks a card into lines of at most room px.
func (c *Card) breakLines(f *Flow, room float64) form {
	if c.em == [fields]float64{} {
		for field := range fields {
			run := c.run(field)
			c.em[field] = draw.TextWidth(run.Text, 1, run.Bold, false)
		}
	}
	const shortKeyEm = 4
	large := f.Level == layout.Cards
	m := form{pad: cardPad, nameSize: f.Style.Size, h: CardH}
	isShortKey := c.IsKey && c.em[nameField] < shortKeyEm
	if large && isShortKey && room > 150 {
		m = form{pad: 18, nameSize: 24, h: 46}
	} else if large && (c.em[nameField]+c.em[versionField])*(f.Style.Size+2)+36 < room {
		m = form{pad: cardPad + 2, nameSize: f.Style.Size + 2, h: 32}
	}
	frame := 2*m.pad + c.bands()
	used := 0.0
	for field, em := range c.em {
		if em == 0 || field == noteField && f.Level < layout.Plain {
			continue
		}
		w := em * f.Style.Size
		following := 0.0 // what should stay in the same line
		if field == nameField {
			w = em * m.nameSize
			following = c.em[versionField] * f.Style.Size
		}
		space := float64(len(separator(field))) * spaceEm * f.Style.Size
		isFull := used+space+w+following > room-frame
		startsLine := field == nameField || field == noteField
		ownLine := large && c.Stacked && startsLine
		if m.lines == 0 || isFull || ownLine {
			m.lines++
			used = w
		} else {
			used += space + w
		}
		m.line[field] = int8(m.lines)
		m.w = max(m.w, used)
	}
	m.w = min(math.Ceil(m.w+frame), room)
	m.h += float64(max(m.lines, 1)-1) * m.lead()
	return m
}

func (m form) lead() float64 { return max(cardLead, min(m.nameSize+3, 21)) }

// separator returns what stands before a field inside a line.
func separator(field int) string {
	return [fields]string{nameField: " ", statusField: "  ", noteField: "  "}[field]
}

// ask records the widths that the card needs.
func (c *Card) ask(f *Flow, m form) {
	if !f.asking {
		return
	}
	const readable = 76.0 // both ends of a long name
	frame := 2*cardPad + c.bands()
	name := (c.em[nameField] + c.em[versionField]) * f.Style.Size
	words := max(c.em[verbField], c.em[statusField]) * f.Style.Size
	f.Ask(frame+max(min(name, readable), min(words, 110)), frame+max(c.em[nameField]*f.Style.Size, words), m.w)
	f.area += (m.w + gap) * (m.h + gap)
}

// Size returns the size of the card in a width.
func (c *Card) Size(f *Flow, room float64) (w, h float64) {
	m := c.form(f, room)
	return m.w, m.h
}

// At sets the card around a point, for a figure that places its own cards.
func (c *Card) At(f *Flow, centre layout.Point, room float64) {
	m := c.form(f, room)
	c.put(f, m, layout.Rect{X: centre.X - m.w/2, Y: centre.Y - m.h/2, W: m.w, H: m.h})
}

// put paints the card, and counts the fields that it has to shorten.
func (c *Card) put(f *Flow, m form, r layout.Rect) {
	if f.Level == layout.Cards && m.pad == cardPad {
		f.mixedSizes = true
	}
	if f.Canvas == nil && (m == c.withNote || m == c.withoutNote) {
		return
	}
	var lines [fields][]draw.Run
	room := r.W - 2*m.pad - c.bands()
	for field, line := range m.line {
		tooWide := c.em[field]*f.Style.Size > room+0.01
		if line == 0 || f.Canvas == nil && !tooWide {
			continue
		}
		run := c.run(field)
		if tooWide {
			run.Text = f.shorten(run, f.Style.Size, room)
		} else if field == nameField && m.nameSize != f.Style.Size {
			run.Size = m.nameSize
		}
		runs := lines[line-1]
		if len(runs) > 0 && field == nameField {
			runs[0].Text += separator(field)
		} else if len(runs) > 0 {
			run.Text = separator(field) + run.Text
		}
		lines[line-1] = appendRun(runs, run)
	}
	if f.Canvas == nil {
		return
	}
	first := len(f.Canvas.Out)
	c.paintFrame(f.Canvas, r)
	x := r.X + m.pad
	if c.Dirty {
		x += bandW
	}
	y := math.Round(r.Centre().Y - float64(m.lines-1)*m.lead()/2 + m.nameSize*0.3)
	for i, runs := range lines[:m.lines] {
		f.Canvas.Words(x, y+float64(i)*m.lead(), f.Style.Size, draw.Start, draw.Text, runs...)
	}
	for i := first; i < len(f.Canvas.Out); i++ {
		f.Canvas.Out[i].ID = c.ID
		f.Canvas.Out[i].Part = c.Part
	}
	if c.ID != "" {
		f.Items = append(f.Items, Item{c.ID, c.Key, c.Version, r})
	}
}

func (c *Card) paintFrame(canvas *draw.Canvas, r layout.Rect) {
	const radius = 4
	box := canvas.Box(r.X, r.Y, r.W, r.H, radius, cmp.Or(c.Fill, draw.Plate), cmp.Or(c.Edge, draw.Neutral), 1.25)
	if c.Ghost {
		box.Fill = draw.None
	}
	if c.Dashed || c.Ghost {
		box.Dash = [2]float64{4, 4}
	}
	if c.Dirty {
		band := canvas.Box(r.X+1.5, r.Y+1.5, bandW, r.H-3, 2, draw.None, draw.None, 0)
		band.Piece = draw.LeftShoulder
		band.Hatch = draw.Dirty
		band.HatchPitch = 5
		band.HatchWidth = 2.6
	}
	if c.Processing {
		canvas.Box(r.Right()-1.5-bandW, r.Y+1.5, bandW, r.H-3, 2, draw.Proc, draw.None, 0).Piece = draw.RightShoulder
	}
	if c.Focus {
		canvas.Box(r.X, r.Y, r.W, r.H, radius, draw.None, draw.Text, 3).Piece = draw.Focus
	}
}
