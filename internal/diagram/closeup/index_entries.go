package closeup

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

// LookupPrefix starts the ID of an index value. INDEX=VALUE follows it.
const LookupPrefix = "lookup:"

// The places at the right of the column of keys, and at the left of the cards.
const (
	keysEnd    = "keys end"
	cardsStart = "cards start"
)

func entryKeyID(entry, key string) string { return "tag:" + entry + ":" + key }

func (s *sheet) indexHeading(name string) draw.Run {
	return draw.Bold(`indices["` + s.nameLabel(name) + `"]`)
}

// posting returns the keys of an entry.
func posting(s *state.State, entry string) []trace.ID {
	if p, _ := s.FindEntry(entry); p.Name == entry {
		return p.Keys
	}
	return nil
}

// allIndices paints every index with its values and keys.
func (p *indexPainter) allIndices() {
	headings := p.height(p.indexSlots, 0)
	rows := p.height(p.indexSlots, 1) - headings
	p.pitch = min(max(highestKeyRow, p.rowH), (p.bodyH-headings)/max(1, rows))
	if p.isStacked { // a key stays near its value
		p.pitch = min(p.pitch, p.rowH+pad)
	}
	p.places[keysEnd] = point(p.keys.Right(), 0)
	p.places[cardsStart] = point(p.cards.X, 0)
	y := p.values.Y
	if p.form.headingLines == 0 || len(p.state.Indexers) == 0 {
		p.label(point(pad, y+lineH/2), draw.Start, draw.Bold("indices")).Zone = "index"
		y += lineH
	}
	if len(p.state.Indexers) == 0 {
		p.title(point(pad, y+lineH), p.keys.Right(), "closeup.index.none")
		return
	}
	for i, in := range p.indices {
		if i == 0 && (p.form.headingLines == 0 || pad+p.width(p.indexHeading(in.Name)) < p.keys.X) {
			p.title(point(p.keys.X, p.values.Y+lineH/2), p.cards.X-p.keys.X, "closeup.keys")
		}
		top := y
		y += p.headingH
		first, shapes := y, len(p.Out)
		for _, e := range in.entries {
			p.paintEntry(e, y)
			y += p.rowsOf(p.form, e) * p.pitch
		}
		y = max(y, first+p.pitch)
		if !slices.Contains(p.state.Indexers, in.Indexer) {
			continue
		}
		if len(p.Out) == shapes && !p.isShort {
			p.title(point(p.values.X+pad, first+p.pitch/2), p.values.W, "closeup.empty")
		}
		p.heading(in, top, i == 0)
	}
	for _, m := range keyMoves(p.happened(), p.state.Text) {
		if p.showsWrites() && !slices.Contains(p.pending, m.joins) {
			p.markMove(m)
		}
	}
}

// heading names an index, and gives the path that its function reads if the form has room.
func (p *indexPainter) heading(in indexSlot, y float64, isFirst bool) {
	name, room, h := p.indexHeading(in.Name), p.headingW(), lineH
	if !isFirst {
		p.frames.Line(pad, y, p.keys.Right(), y, draw.Line, 1)
	}
	if p.form.headingLines == 0 {
		name, room, h = draw.Bold(p.nameLabel(in.Name)), p.values.X-pad, p.pitch
	}
	lines, wrappedH := p.wrap(room, name), p.wrappedH(room, name)
	isReturned := p.query.Method == trace.LookupIndexers && p.query.Shown
	joinsFirst := !isFirst && p.isEnd() && strings.TrimPrefix(p.step.Subject, "!") == "index" // the first is the zone's title
	joinsFirst = joinsFirst && p.form.headingLines > 0
	if isReturned || joinsFirst || slices.Contains(p.subjects("index"), in.Name) {
		p.frames.Box(pad-3, y+1, min(room, p.width(name))+6, h+wrappedH-1, 4, draw.Lit, draw.Text, 1)
	}
	if isFirst && p.form.headingLines > 0 {
		p.Zone = "index"
	}
	p.lines(point(pad, y+h/2), draw.Start, lines)
	if p.form.headingLines == 2 && in.Path != "" {
		p.lines(point(pad, y+wrappedH+1.45*lineH), draw.Start, p.wrap(room, indexPath(in)))
	}
}

func indexPath(in indexSlot) draw.Run { return draw.Inked(text.Visible(in.Path), draw.Text2) }

// membership reports whether a key is in an entry, and whether the step has changed that so far.
func (p *indexPainter) membership(entry string, key trace.ID) (isIn, changed bool) {
	isIn = slices.Contains(posting(p.state, entry), key)
	for _, e := range p.happened() {
		isWrite := e.Op == trace.IndexAdd || e.Op == trace.IndexDel
		if !isWrite || e.Key != key || p.state.Text(e.Val) != entry {
			continue
		}
		if len(p.pending) > 0 && e.Seq >= p.pending[0].Seq {
			return e.Op == trace.IndexDel, changed
		}
		changed = true
	}
	return isIn, changed
}

// paintEntry paints a value with its keys. What the step has removed keeps a dashed outline.
func (p *indexPainter) paintEntry(e entrySlot, top float64) {
	h := max(min(32, p.pitch-3), 21+p.wrappedH(p.values.W-valueInset, draw.Bold(p.shownValue(e.value()))))
	pill := layout.Rect{X: p.values.X, Y: top + (p.form.rowsOf(e)*p.pitch-h)/2, W: p.values.W, H: h}
	at := point(p.keys.X+p.keyPitch/2, top+p.pitch/2)
	from := point(pill.Right(), pill.Centre().Y)
	if p.isStacked {
		pill.Y = top + (p.pitch-h)/2
		from = point(pill.X+keyIndent/3, pill.Bottom()-4)
		at.Y += p.pitch
	}
	isRead := slices.Contains(p.query.entries(), e.name)
	keys, undrawn := p.drawnKeys(e)
	if undrawn > 0 {
		count := draw.Inked("+"+draw.Number(undrawn), draw.Text2)
		p.label(point(p.keys.X+p.keyPitch-1, at.Y), draw.End, count)
		at.X += p.keyPitch
	}
	var hasKeys, gained, lost bool
	for _, name := range keys {
		key := p.ids[name]
		isIn, changed := p.membership(e.name, key)
		hasKeys = hasKeys || isIn
		isNew := isIn && changed && p.showsWrites()
		gained = gained || isNew
		lost = lost || !isIn && changed
		token := p.step.Object(key)
		if p.keysHaveDots {
			token = token.WithLabel("")
		}
		if p.isStacked {
			at.X = p.keys.X + p.widthOf(token)/2
		}
		token.IsKey, token.Hollow = true, !isIn
		if isIn || changed {
			p.token(entryKeyID(e.name, name), token, at)
		}
		if isIn {
			p.arrows(e.name, name, from, isRead, isNew)
		} else if changed && p.form.rowPerKey {
			p.connect("", from, point(at.X-p.widthOf(token)/2-3, at.Y), draw.Soft, 1.5).Dash = [2]float64{3, 4}
		}
		if p.form.rowPerKey {
			at.Y += p.pitch
		} else {
			at.X += p.keyPitch
		}
	}
	exists := hasKeys || undrawn > 0
	if exists && !p.form.rowPerKey {
		p.keySet(from, isRead && p.phase != valueFound || gained)
	}
	isOutlined := lost || isRead || len(posting(p.state, e.name)) > 0
	if !exists && !isOutlined {
		return
	}
	if !exists && !lost && isRead {
		beside := point(pill.Right()+pad/2, pill.Centre().Y)
		if missing := p.say("closeup.index.missing"); beside.X+p.width(missing...) <= p.cards.X { // the footer says so too
			p.label(beside, draw.Start, missing...)
		}
	}
	isNamed := exists && p.isEnd() && p.isNamed(e)
	p.value(e, pill, plate{lit: isRead || gained || isNamed, dashed: !exists})
}

// drawnKeys returns the keys that fit in an entry's row, and the number of the others. The keys that the step writes
// stay.
func (p *indexPainter) drawnKeys(e entrySlot) (keys []string, undrawn int) {
	members := posting(p.state, e.name)
	columns := int(math.Round(p.keys.W / p.keyPitch))
	if p.lacksObjects || len(e.keys) > columns {
		columns-- // for the count
	}
	keys = e.keys
	if !p.form.rowPerKey && len(keys) > columns {
		var written, others []string
		for _, name := range keys {
			if _, _, isWritten := p.still().stored(p.ids[name]); isWritten {
				written = append(written, name)
			} else {
				others = append(others, name)
			}
		}
		keys = append(others, written...)[len(keys)-columns:]
	}
	undrawn = len(members)
	for _, name := range keys {
		if slices.Contains(members, p.ids[name]) {
			undrawn--
		}
	}
	return keys, undrawn
}

// isNamed reports whether the step's subject names a value, or ListIndexFuncValues returned it.
func (p *indexPainter) isNamed(e entrySlot) bool {
	isListed := p.query.Method == trace.LookupValues && strings.HasPrefix(e.name, p.query.Index+"=")
	return isListed || slices.Contains(p.subjects("index"), e.value()) || slices.Contains(p.subjects("index"), e.name)
}

func (p *indexPainter) value(e entrySlot, pill layout.Rect, look plate) {
	id, run := LookupPrefix+e.name, draw.Bold(p.shownValue(e.value()))
	if !look.lit {
		look.edge = draw.Soft
	}
	if look.dashed {
		id, run = "emptied:"+e.name, draw.Inked(run.Text, draw.Text2)
	}
	p.As(id, func() {
		p.plate(pill, min(16, pill.H/2), look)
		p.centred(pill.Centre(), draw.Middle, p.wrap(pill.W-valueInset, run))
	})
}

// connect paints an arrow. From a value that stands above its keys, it starts downwards.
func (p *indexPainter) connect(id string, from, to layout.Point, ink draw.Ink, width float64) *draw.Shape {
	if p.isStacked && from.X < p.keys.X {
		return p.elbow(id, from, to, ink, width)
	}
	return p.pointer(id, from, to, ink, width)
}

// indexArrow paints an arrow in an ink if it is strong, and faintly otherwise.
func (p *indexPainter) indexArrow(id string, from, to layout.Point, ink draw.Ink, isStrong bool) {
	if isStrong {
		p.connect(id, from, to, ink, 2.5)
	} else {
		p.connect(id, from, to, ink, 1.5).StrokeAlpha = 0.4
	}
}

// keySet paints the outline of a row of keys, with the arrow from their value.
func (p *indexPainter) keySet(from layout.Point, isStrong bool) {
	p.frames.Box(p.keys.X, from.Y-p.tokenH/2, p.keys.W, p.tokenH, p.tokenH/2, draw.Plate, draw.Line, 1.5)
	p.indexArrow("", from, point(p.keys.X-2, from.Y), draw.Text, isStrong)
}

// arrows joins a key to its value and to its object.
func (p *indexPainter) arrows(entry, key string, value layout.Point, isRead, isNew bool) {
	id := entryKeyID(entry, key)
	y := p.places[id].Y
	exit := point(p.keys.Right()+1, y)
	if p.form.rowPerKey {
		body := p.painted(id).Rect(p.places[id], p.tokenH)
		exit.X = body.Right() + 2
		p.indexArrow(id, value, point(body.X-3, y), draw.Text, isNew || isRead && p.phase != valueFound)
	}
	if object, isDrawn := p.places[objectID(key)]; isDrawn {
		isFollowed := isRead && p.phase == 0 && p.query.Method != trace.LookupKeys
		p.indexArrow(id, exit, point(p.cards.X-3, object.Y), p.step.Object(p.ids[key]).Ink, isNew || isFollowed)
	}
}

// markMove paints the way that a key took from its old value to its new one.
func (p *indexPainter) markMove(m keyMove) {
	way := m.way(p.sheet)
	if m.from == "" || way == nil {
		return
	}
	ink := p.step.Object(m.joins.Key).Ink
	p.rails.Path(diagram.Rounded(way...), ink, 2.5).Dash = [2]float64{5, 4}
	direction := draw.Down
	if way[2].Y < way[1].Y {
		direction = draw.Up
	}
	p.rails.Arrow(way[1].X, way[2].Y-math.Copysign(pad, way[2].Y-way[1].Y), direction, ink, 6)
}
