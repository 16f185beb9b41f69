package loop

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/wasm/draw"
)

// paintSources draws the API server, and the box of the kinds that are outside the cluster.
func (p *painter) paintSources() {
	p.partBox(p.server, flow.ServerBox, false)
	if p.simulated {
		p.title(p.server, false, p.say("cluster"), draw.Bold(p.say("server")))
	} else {
		p.title(p.server, false, p.say("server.seen"), draw.Bold(p.say("server")))
	}
	if p.outside.h > 0 {
		p.partBox(p.outside, plainBox, false)
		p.title(p.outside, false, "", draw.Bold(p.say("outside")))
	}
	for i, r := range p.rows {
		if p.lanes[i].objects.h > 0 {
			p.paintObjects(r, p.lanes[i].objects)
		}
	}
}

// paintObjects draws one kind inside the API server. It outlines the kind if the subject is all of it,
// or an object that does not exist.
func (p *painter) paintObjects(r *row, area rect) {
	items := slices.Concat(r.server.Server.Objects.Items, p.removed(r))
	whole := slices.IndexFunc(p.parts, func(s part) bool {
		return s.what == objectPart && s.kind == r.kind && !slices.ContainsFunc(items, func(it state.Item) bool { return keyName(p.rec, it.Key) == s.name })
	})
	if whole < 0 {
		p.paintKind(r, items, area)
		return
	}
	p.emphasise(true, p.parts[whole], func() {
		box := p.box(area.inset(-p.size(5, 3), -p.size(4, 1), -p.size(5, 3), -2), 5, draw.Plate, draw.None, 0)
		p.outline(box)
		i, bottom := len(p.Out), 0.0
		p.paintKind(r, items, area)
		for _, s := range p.Out[i:] {
			_, _, _, y := s.Bounds()
			bottom = max(bottom, y)
		}
		p.Out[i-1].H = bottom + p.size(6, 3) - p.Out[i-1].Y
	})
}

// maxAbsent limits the cards that stand for missing or deleted objects of one kind.
const maxAbsent = 500

// removed returns an item without an object for each object that this step deleted.
func (f *frame) removed(r *row) (items []state.Item) {
	for _, ref := range f.deleted[:min(len(f.deleted), maxAbsent)] {
		_, exists := r.server.Server.Objects.Get(ref.key)
		if it := (state.Item{Key: ref.key}); ref.component == r.resource && !exists && !slices.ContainsFunc(items, func(old state.Item) bool { return old.Key == it.Key }) {
			items = append(items, it)
		}
	}
	return items
}

// missing returns an item without an object for each object that a synced cache has not received yet.
// A cache with a selector lacks objects on purpose, so it gets only those that this step removed or asked for.
func (p *painter) missing(r *row) (items []state.Item) {
	if !r.server.Server.Known || !r.cache.FIFO.Synced {
		return nil
	}
	for _, it := range r.server.Server.Objects.Items {
		if ref := (objectRef{r.informer, it.Key}); p.hasSelector(r) && !p.changed[ref] && !p.read[ref] {
			continue
		}
		if _, cached := r.cache.Store.Get(it.Key); !cached && len(items) < maxAbsent {
			items = append(items, state.Item{Key: it.Key})
		}
	}
	return items
}

// hasSelector reports whether an informer has a selector.
func (f *frame) hasSelector(r *row) bool { return f.rec.Components()[r.informer].Selector != "" }

func (p *painter) paintKind(r *row, items []state.Item, area rect) {
	title := r.kind
	area, objects := p.kindSlots(r, area)
	if n := len(r.server.Server.Objects.Items); n > 1 && draw.TextWidth(title, minText, false, false)+40 < area.w {
		title += " × " + draw.Number(n)
	}
	p.text(area.x, area.y+12, p.size(15, minText), area.w, draw.Text2, draw.Regular(title))
	badge := point{area.right() - 7, area.y + 7}
	if p.vertical { // the title can fill a narrow column
		badge.y = area.bottom() + 4
	}
	p.legs = append(p.legs, leg{op: trace.ServerPut, component: r.informer, badge: badge})
	area = objects
	switch {
	case len(items) > 0:
		p.paintCards(r, r.resource, r.server, items, area)
	case p.simulated:
		p.text(area.x, area.y+13, minText, area.w, draw.Text3, draw.Regular(p.say("noObjects")))
	default:
		p.text(area.x, area.y+13, minText, area.w, draw.Text3, draw.Regular(p.say("noneSeen")))
	}
}

// visible returns at most n items in their order. It prefers the subject, then those that this step
// changed or read, and then the explained key.
func (p *painter) visible(r *row, owner trace.ComponentID, items []state.Item, n int) (shown []state.Item) {
	var named []trace.ID
	for _, s := range p.parts {
		if key, ok := p.rec.Lookup(s.name); ok && s.name != "" && s.kind == r.kind {
			named = append(named, key)
		}
	}
	rank := func(it state.Item) int {
		switch ref := (objectRef{owner, it.Key}); {
		case slices.Contains(named, it.Key):
			return 0
		case p.changed[ref] || p.read[ref] || it.Object == 0:
			return 1
		case it.Key == p.why.Key:
			return 2
		}
		return 3
	}
	var quota [4]int
	for _, it := range items {
		quota[rank(it)]++
	}
	for i := range quota {
		quota[i] = min(quota[i], n)
		n -= quota[i]
	}
	for _, it := range items {
		if i := rank(it); quota[i] > 0 {
			quota[i]--
			shown = append(shown, it)
		}
	}
	return shown
}

// leading is the distance between the lines of a card, in em.
const leading = 1.2

// longNote is the width, in em, above which a card shortens a note before it shrinks its text.
const longNote = 14

// paintCards fills an area with the largest cards that show every object. If the smallest cards do not
// fit, it counts the rest.
func (p *painter) paintCards(r *row, owner trace.ComponentID, s *state.State, items []state.Item, area rect) {
	gap := p.size(6, 3)
	widest, lowest, lines := p.size(84, 64), 19.0, 2
	em := 0.0 // of the longest line
	for _, it := range p.visible(r, owner, items, 4) {
		name := draw.TextWidth(clean(s.Name(it.Key)), 1, true, false)
		widest, em = max(widest, name*minText+10), max(em, name+2.5)
		if it.Object != 0 {
			notes := p.cardNotes(r, owner, it)
			lines = max(lines, 1+len(notes))
			for _, note := range notes {
				em = max(em, draw.TextWidth(fitField(note, longNote*minText), 1, false, false))
			}
		}
	}
	if widest+24 > area.w { // the version or half of the name needs a line of its own
		lines++
	}
	if widest > area.w {
		lowest = 35
	}
	rows := max(int((area.h+gap)/(lowest+gap)), 1)
	roomy := max(int((area.h+gap)/(float64(min(lines, 3))*minText*leading+8+gap)), 1) // rows of cards that keep their notes
	columns := min(max(int((area.w+gap)/(widest+gap)), 1), (len(items)+roomy-1)/roomy)
	bands := min((len(items)+columns-1)/columns, rows)
	n := min(len(items), columns*bands)
	cell := area.band(0, bands, gap).column(0, columns, gap)
	size := math.Floor(max(min(p.size(18, 15), (cell.w-12)/em, (cell.h-8)/(float64(lines)*leading)), minText))
	area.h = min(area.h, float64(bands)*(float64(lines)*size*1.4+size+gap))
	if n < len(items) {
		more := area.band(bands-1, bands, gap).column(columns-1, columns, gap)
		if n > 1 {
			n--
		} else {
			more.w = draw.TextWidth("+"+draw.Number(len(items)), minText, false, false) + 2
			area.w -= more.w
			more.x = area.right()
		}
		p.centred(more, p.size(15, minText), draw.Text2, draw.Regular("+"+draw.Number(len(items)-n)))
	}
	for i, it := range p.visible(r, owner, items, n) {
		at := area.band(i/columns, bands, gap).column(i%columns, columns, gap)
		id := "obj:" + strconv.Itoa(int(owner)) + ":" + p.rec.Text(it.Key)
		name, cached, first := clean(s.Name(it.Key)), owner == r.informer, len(p.Out)
		subject := !cached && p.aboutObject(r.kind, name)
		p.emphasise(subject, part{objectPart, r.kind, name}, func() {
			if it.Object == 0 {
				p.track(item{id: id, component: owner, at: at.centre()}, func() { p.paintAbsent(r, at, cardName(s.Name(it.Key)), cached, size) })
				return
			}
			p.track(item{id: id, look: p.rec.Object(it.Object).RV, component: owner, at: at.centre()}, func() {
				p.paintCard(r, owner, it, cardName(s.Name(it.Key)), at, size)
			})
		})
		if subject {
			p.Out[first].Fill = draw.Lit
			p.outline(&p.Out[first])
		}
		if cached && p.about(cachePart, r.kind) && (it.Object == 0 || p.stale(r, it) || p.read[objectRef{owner, it.Key}]) {
			p.Out[first].Fill = draw.Lit
		}
	}
}

// paintAbsent draws an object that a cache lacks, or that the API server has deleted.
func (p *painter) paintAbsent(r *row, at rect, name string, cached bool, size float64) {
	note, ink := p.say("deleted"), draw.Neutral
	if cached {
		note, ink = p.say("missing"), draw.Err
	}
	if cached && p.hasSelector(r) {
		note = p.say("uncached")
	}
	at.h = min(at.h, size*3.6)
	face := p.card(flow.Card{Edge: ink, Dashed: true}, at).inset(2, 0, 2, 0)
	if at.h >= 31 && draw.TextWidth(note, minText, false, false) <= face.w {
		p.centred(face.band(1, 2, 0).inset(0, -2, 0, 2), size, draw.Text2, draw.Regular(note))
		face = face.band(0, 2, 0).inset(0, 1, 0, -1)
	}
	p.centredName(face, size, draw.Text2, name)
}

// cardNotes returns the lines below an object's name.
func (p *painter) cardNotes(r *row, owner trace.ComponentID, it state.Item) []string {
	notes := p.objectNotes(it)
	if owner == r.informer && p.stale(r, it) {
		return append([]string{p.say("stale")}, notes...)
	}
	for i, note := range notes {
		if path, _, ok := strings.Cut(note, ": "); ok && p.Detail.FieldOwners && owner == r.resource && strings.HasPrefix(path, "data.") {
			notes[i] = p.say("field.owner", "field", note, "name", p.fieldOwner(p.rv(it), path))
		}
	}
	return notes
}

func (p *painter) paintCard(r *row, owner trace.ComponentID, it state.Item, name string, at rect, size float64) {
	pad, ref := min(size*.55, at.w/20+1), objectRef{owner, it.Key}
	width, rv, notes := at.w-pad-1, version(p.rv(it)), p.cardNotes(r, owner, it)
	room := max(int((at.h-3)/(size*leading)), 1)
	ink, stale := draw.Text2, owner == r.informer && p.stale(r, it)
	if stale {
		ink = draw.Err
	}
	title := []draw.Run{draw.Bold(name), draw.Inked(" "+rv, ink)}
	if draw.Width(title, minText) > width {
		title, notes = title[:1], append([]string{rv}, notes...)
	}
	lines := p.nameLines(name, width, room > 1)
	wrapped := len(lines) > 1
	title[0].Text, notes = lines[0], append(lines[1:], notes...)
	notes = notes[:min(len(notes), room-1)]
	at.h = min(at.h, float64(len(notes)+1)*size*1.4+size)
	pitch := min(size*1.4, (at.h-3)/float64(len(notes)+1))

	card, first := flow.Card{Dashed: stale}, len(p.Out)
	if p.changed[ref] {
		card.Fill = draw.Lit
	}
	if stale {
		card.Edge = draw.Err
	}
	p.card(card, at)
	if p.read[ref] && !stale {
		p.Out[first].Stroke, p.Out[first].StrokeWidth = draw.Proc, 2.5
	}
	y := at.centre().y - float64(len(notes))*pitch/2 + size*.34
	p.text(at.x+pad, y, size, width, draw.Text, title...)
	if wrapped {
		y += pitch
		p.text(at.x+pad, y, size, width, draw.Text, draw.Bold(notes[0]))
		notes = notes[1:]
	}
	for _, note := range notes {
		y += pitch
		p.text(at.x+pad, y, size, width, ink, draw.Regular(p.fitNote(note, width*minText/size)))
		ink = draw.Text2
	}
}

// fitNote is like fitField, but never leaves the word "changed" without its field.
func (p *painter) fitNote(note string, width float64) string {
	fitted := fitField(note, width)
	if fitted != p.say("field.changed") {
		return fitted
	}
	path, _, _ := strings.Cut(note, ": ")
	return shortPath(path+": ", width-draw.TextWidth(": "+fitted, minText, false, false)) + ": " + fitted
}
