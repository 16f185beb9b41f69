package flow

import (
	"cmp"
	"math"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/layout"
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
	Note    string // shown from the level Plain on, or always with KeepNote

	Edge, Fill draw.Ink // None selects the usual colour
	Dashed     bool
	KeepNote   bool
	Ghost      bool // it was here before this step
	IsKey      bool // a bare key, which is larger at the level Cards
	Stacked    bool // at the level Cards, its verb and its note have their own lines
	Dirty      bool // a hatched band at the left
	Processing bool // a solid band at the right
	Focus      bool // a second outline
	Pinned     bool // it is drawn before any other item of its list

	namespace             string          // in a line above Name; see split
	em                    [fields]float64 // the width of each field at a size of 1 px
	withNote, withoutNote form            // in one line
}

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
	case namespaceField:
		return draw.Regular(c.namespace)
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
	split    bool         // it is the form of Card.split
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
		return c.fitName(f, room)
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
	return c.fitName(f, room)
}

// fitName is like breakLines, but gives the namespace its own line if the name is too long with it.
func (c *Card) fitName(f *Flow, room float64) form {
	m := c.breakLines(f, room)
	tooLong := c.em[nameField]*f.Style.Size > room-2*m.pad-c.bands()
	if tooLong && f.Level >= layout.Compact && strings.Contains(c.Name, "/") {
		split := c.split()
		m = split.breakLines(f, room)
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

// breakLines breaks a card into lines of at most room px.
func (c *Card) breakLines(f *Flow, room float64) form {
	if c.em == [fields]float64{} {
		c.measure()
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
		isLeftOut := field == noteField && f.Level < layout.Plain && !c.KeepNote
		if em == 0 || isLeftOut {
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
		ownLine := large && c.Stacked && startsLine || field == nameField && c.namespace != ""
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
	return [fields]string{namespaceField: " ", nameField: " ", statusField: "  ", noteField: "  "}[field]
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
	if m.split {
		split := c.split()
		c = &split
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
		if len(runs) > 0 && field <= nameField {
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
	x := c.PaintFrame(f.Canvas, r).X + m.pad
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

// PaintFrame draws the card without its text, and returns the room between its bands. The first shape is
// the card's box.
func (c *Card) PaintFrame(canvas *draw.Canvas, r layout.Rect) (face layout.Rect) {
	const radius = 4
	face = r
	face.W -= c.bands()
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
		face.X += bandW
	}
	if c.Processing {
		canvas.Box(r.Right()-1.5-bandW, r.Y+1.5, bandW, r.H-3, 2, draw.Proc, draw.None, 0).Piece = draw.RightShoulder
	}
	if c.Focus {
		canvas.Box(r.X, r.Y, r.W, r.H, radius, draw.None, draw.Text, 3).Piece = draw.Focus
	}
	return face
}
