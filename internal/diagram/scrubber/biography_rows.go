package scrubber

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// The rows of a biography: two bars a key or object, or the keys of an index value.

// rowPitch returns the distance between n rows above the markers' line, and where the first starts.
func (b *Bio) rowPitch(n int, line float64) (pitch, top float64) {
	pitch, top = 28, 8
	switch { // the lowest bar keeps off the markers
	case n > MaxRows:
		pitch, top = 14.5, 2
	case n == MaxRows:
		pitch, top = 19.5, 3
	}
	if len(b.Partings) > 0 {
		pitch = math.Min(pitch, (line-26)/float64(max(n, 1)))
	}
	if b.H < 100 && n <= MaxRows { // four rows need all there is
		pitch *= .75
	}
	return pitch, top
}

// The shares of the width that the names of the rows take.
const usualNames, widestNames = 0.18, 0.45

// placeNames sets the size and the lines of each row's name, and returns where the bars start. A name that needs more
// than the usual room gets smaller, and then takes two lines if its row is high enough, and then more room.
func (b *Bio) placeNames(rows []bioRow, line, smallest float64) (x0 float64, fit bool) {
	const margin = 8.0
	pitch, _ := b.rowPitch(len(rows), line)
	var values diagram.Names
	x0 = margin
	for i := range rows {
		r := &rows[i]
		name := draw.Run{Text: r.name, Bold: r.bold || r.key == 0}
		if _, value, isEntry := strings.Cut(r.name, "="); isEntry && r.key == 0 {
			name.Text = values.Label(value)
		}
		if r.size = math.Min(r.size, pitch); len(rows) > MaxRows {
			r.size = 13 // names keep apart
		}
		r.lines = []string{name.Text}
		em, usual := draw.TextWidth(name.Text, 1, name.Bold, false), b.W*usualNames-margin
		if em*r.size <= usual {
			x0 = max(x0, min(em*r.size+20, usual+margin))
			continue
		}
		r.size = max(smallest, usual/em)
		w := em * r.size
		for room := max(usual, 0.55*w); pitch >= 2*r.size && room < w; room += margin {
			if lines := draw.WrapName(name, r.size, room); len(lines) == 2 && draw.EndsNamePart(lastRune(lines[0])) {
				r.lines, w = lines, room
			}
		}
		x0 = max(x0, w+margin)
	}
	if x0 > b.W*widestNames {
		return margin, false
	}
	return x0, true
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}

// label returns what stands for a key.
func (b *Bio) label(key trace.ID) string {
	s := b.States[min(b.Now, len(b.States)-1)]
	if b.Label != nil {
		return b.Label(s.Text(key))
	}
	return new(diagram.Names).Label(s.Name(key))
}

func (g bioGrid) drawRows(c *draw.Canvas, rows []bioRow) {
	b := g.b
	pitch, top := b.rowPitch(len(rows), g.line)
	for i, r := range rows {
		y, ink := top+float64(i)*pitch, draw.Text
		if r.key != 0 {
			ink = b.inkOf(r.key, draw.Text)
		}
		for n, line := range r.lines {
			baseline := y + math.Min(14, pitch-2) + (float64(n)-float64(len(r.lines)-1)/2)*r.size
			c.Words(0, baseline, r.size, draw.Start, ink, draw.Run{Text: line, Bold: r.bold || r.key == 0})
		}
		if r.key != 0 {
			c.Line(g.x0, y+23.5-(28-pitch), g.x(b.Total), y+23.5-(28-pitch), draw.Line, 1)
			tall := math.Min(9, pitch/2-1.5)
			b.area(c, r.key, -4, y-2, g.x(b.Now)+6, max(18.5, 2*tall+4.5))
			if r.object {
				server := func(s *state.State) bool { _, ok := s.Server.Objects.Get(r.key); return ok }
				store := func(s *state.State) bool { _, ok := s.Store.Get(r.key); return ok && lives(s) }
				served, stored := b.objectBars(r.key)
				g.span(c, y, tall, server, served)
				g.span(c, y+tall+.5, tall, store, stored)
				continue
			}
			has := func(bit uint8) func(*state.State) bool {
				return func(s *state.State) bool { k, _ := s.Key(r.key); return k.Bits&bit != 0 && lives(s) }
			}
			dirty, processing := b.keyBars(r.key)
			g.span(c, y, tall, has(trace.Dirty), dirty)
			g.span(c, y+tall+.5, tall, has(trace.Processing), processing)
			continue
		}
		g.posting(c, y, r.name)
	}
}

// lives reports whether the program runs: with it end its store, its indices and its queue.
func lives(s *state.State) bool { return s.Crash == "" }

// legend says what the bars of the rows are, in the blank future where there is room.
func (g bioGrid) legend(c *draw.Canvas, rows []bioRow) {
	if len(rows) == 0 || rows[0].key == 0 || g.b.H < 100 {
		return
	}
	x, y := g.x(g.b.Now)+16, g.line-22
	var words []string
	var bars []draw.Shape
	if rows[0].object {
		words = []string{c.Msg("table.server"), c.Msg("table.store")}
		served, stored := g.b.objectBars(0)
		bars = []draw.Shape{served, stored}
	}
	if !rows[len(rows)-1].object {
		words = append(words, c.Msg("page.dirty"), c.Msg("page.processing"))
		dirty, processing := g.b.keyBars(0)
		bars = append(bars, dirty, processing)
	}
	if x+float64(52*len(words)-24)+draw.TextWidth(strings.Join(words, ""), 13, false, false) > g.x(g.b.Total) {
		return
	}
	for i, bar := range bars {
		bar.Kind, bar.X, bar.Y, bar.W, bar.H = draw.Rect, x, y-9, 20, 9
		c.Add(bar)
		c.Plate(x+28, y, 13, draw.Start, draw.Panel, draw.Inked(words[i], draw.Text2))
		x += 28 + draw.TextWidth(words[i], 13, false, false) + 24
	}
}

// span draws bars like the given one over the steps after which on holds.
func (g bioGrid) span(c *draw.Canvas, y, tall float64, on func(*state.State) bool, like draw.Shape) {
	for i := 1; i <= g.b.Now; i++ {
		from := i
		for i <= g.b.Now && on(g.b.States[i]) {
			i++
		}
		if i > from {
			bar := like
			bar.Kind, bar.X, bar.Y, bar.W, bar.H = draw.Rect, g.x(from-1)+1, y, g.x(i-1)-g.x(from-1)-2, tall
			c.Add(bar)
		}
	}
}

// posting draws which keys stood under an index value.
func (g bioGrid) posting(c *draw.Canvas, y float64, name string) {
	b := g.b
	under := func(i int) []trace.ID {
		for _, p := range b.States[i].Index {
			if p.Name == name && lives(b.States[i]) {
				return p.Keys
			}
		}
		return nil
	}
	for i := 1; i <= b.Now; {
		keys, j := under(i), i
		for j < b.Now && slices.Equal(under(j+1), keys) {
			j++
		}
		if text := b.names(keys); text != "" {
			x, w := g.x(i-1)+1, g.x(j)-g.x(i-1)-2
			box := c.Box(x, y-1, w, 20, 0, draw.Body, draw.BodyEdge, 1)
			if b.Ink != nil {
				box.Fill = draw.Bg // coloured names need its contrast
			}
			pad := 8.0
			if b.W < 500 { // the frame of the shown step stands close
				pad = 4
			}
			room := w - pad - 4
			if frame := g.x(b.Now - 1); i < b.Now && j >= b.Now && x+pad+draw.TextWidth(text, 13, true, false) > frame-2 {
				pad, room = 2, frame-2-x-2 // it ends before the frame, which would cross it
			}
			count := strconv.Itoa(len(keys))
			for _, shorter := range []string{c.Msg("diagram.keys", "n", count), "×" + count} { // cut names would look alike
				if draw.TextWidth(text, 13, true, false) > room {
					text = shorter
				}
			}
			b.colourNames(c, c.Prose(x+pad, y+14, 13, room, draw.Start, draw.Text, draw.Bold(text)), keys)
		}
		i = j + 1
	}
}

func (b *Bio) names(keys []trace.ID) string {
	var names []string
	for _, key := range keys {
		names = append(names, b.label(key))
	}
	return strings.Join(names, ", ")
}
