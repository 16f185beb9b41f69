package loopview

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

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
func (p *painter) removed(r *row) (items []state.Item) {
	for _, ref := range p.deleted[:min(len(p.deleted), maxAbsent)] {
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
		if ref := (objectRef{r.informer, it.Key}); p.selects(r) && !p.changed[ref] && !p.read[ref] {
			continue
		}
		if _, cached := r.cache.Store.Get(it.Key); !cached && len(items) < maxAbsent {
			items = append(items, state.Item{Key: it.Key})
		}
	}
	return items
}

// selects reports whether an informer has a selector.
func (p *painter) selects(r *row) bool { return p.rec.Components()[r.informer].Selector != "" }

func (p *painter) paintKind(r *row, items []state.Item, area rect) {
	title := r.kind
	if n := len(r.server.Server.Objects.Items); n > 1 && draw.TextWidth(title, minText, false, false)+40 < area.w {
		title += " × " + draw.Number(n)
	}
	p.text(area.x, area.y+12, p.size(13, minText), area.w, draw.Text2, draw.Regular(title))
	p.legs = append(p.legs, leg{op: trace.ServerPut, component: r.informer, badge: point{area.right() - 7, area.y + 7}})
	area = area.inset(0, p.size(19, 16), 0, 0)
	switch {
	case len(items) > 0:
		p.paintCards(r, r.resource, r.server, items, area)
	case p.simulated:
		p.text(area.x, area.y+13, minText, area.w, draw.Text3, draw.Regular(p.say("noObjects")))
	default: // a recording knows the API server only from its responses
		if rv := trace.Number(r.cache.Refl.LastRV); rv != 0 {
			p.text(area.x, area.y+13, minText, area.w, draw.Text3, draw.Regular(p.say("lastEvent", "rv", version(rv))))
		}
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

// paintCards fills an area with the largest cards that show every object. If the smallest cards do not
// fit, it counts the rest.
func (p *painter) paintCards(r *row, owner trace.ComponentID, s *state.State, items []state.Item, area rect) {
	const gap = 3
	widest, lowest, lines := p.size(84, 64), 17.0, 2
	for _, it := range p.visible(r, owner, items, 4) {
		widest = max(widest, draw.TextWidth(clean(s.Name(it.Key)), minText, true, false)+10)
		if it.Object != 0 {
			lines = max(lines, 1+len(p.objectNotes(it)))
		}
	}
	if widest+24 > area.w { // the version or half of the name needs a line of its own
		lines++
	}
	if widest > area.w {
		lowest = p.size(35, 31)
	}
	columns := min(max(int((area.w+gap)/(widest+gap)), 1), len(items))
	bands := min((len(items)+columns-1)/columns, max(int((area.h+gap)/(lowest+gap)), 1))
	n := min(len(items), columns*bands)
	area.h = min(area.h, float64(bands)*(float64(min(lines, 5))*p.size(15, 14)+12))
	area.w = min(area.w, float64(columns)*max(widest+48, 168))
	if n < len(items) {
		more := area.band(bands-1, bands, gap).column(columns-1, columns, gap)
		if n > 1 {
			n--
		} else {
			more.w = draw.TextWidth("+"+draw.Number(len(items)), minText, false, false) + 2
			area.w -= more.w
			more.x = area.right()
		}
		p.centred(more, 13, draw.Text2, draw.Regular("+"+draw.Number(len(items)-n)))
	}
	for i, it := range p.visible(r, owner, items, n) {
		at := area.band(i/columns, bands, gap).column(i%columns, columns, gap)
		id := "obj:" + strconv.Itoa(int(owner)) + ":" + p.rec.Text(it.Key)
		name, cached, first := clean(s.Name(it.Key)), owner == r.informer, len(p.Out)
		subject := !cached && p.aboutObject(r.kind, name)
		p.emphasise(subject, part{objectPart, r.kind, name}, func() {
			if it.Object == 0 {
				p.track(item{id: id, component: owner, at: at.centre()}, func() { p.paintAbsent(r, at, name, cached) })
				return
			}
			p.track(item{id: id, look: p.rec.Object(it.Object).RV, component: owner, at: at.centre()}, func() {
				p.paintCard(at, it, name, objectRef{owner, it.Key}, cached && p.stale(r, it))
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
func (p *painter) paintAbsent(r *row, at rect, name string, cached bool) {
	note, ink := p.say("deleted"), draw.Neutral
	if cached {
		note, ink = p.say("missing"), draw.Err
	}
	if cached && p.selects(r) {
		note = p.say("uncached")
	}
	at.h = min(at.h, p.size(42, 38))
	p.box(at, 2, draw.Plate, ink, 1.5).Dash = dashed
	face := at.inset(2, 0, 2, 0)
	if at.h >= 29 && draw.TextWidth(note, minText, false, false) <= face.w {
		p.centred(face.band(1, 2, 0).inset(0, -2, 0, 2), minText, draw.Text2, draw.Regular(note))
		face = face.band(0, 2, 0).inset(0, 1, 0, -1)
	}
	p.centred(face, p.size(14, minText), draw.Text2, draw.Bold(name))
}

func (p *painter) paintCard(at rect, it state.Item, name string, ref objectRef, stale bool) {
	size, pad, pitch := p.size(14, minText), p.size(7, 4), p.size(15, 14)
	width, rv, notes := at.w-pad-1, version(p.rv(it)), p.objectNotes(it)
	room := max(int((at.h-3)/pitch), 1)
	ink := draw.Text2
	if stale {
		ink, notes = draw.Err, append([]string{p.say("stale")}, notes...)
	}
	title := []draw.Run{draw.Bold(name), draw.Inked(" "+rv, ink)}
	if draw.Width(title, minText) > width {
		title, notes = title[:1], append([]string{rv}, notes...)
	}
	wrapped := false
	if parts := halves(name); draw.Width(title, minText) > width && len(parts) > 1 && room > 1 {
		title[0].Text, notes, wrapped = parts[0], append(parts[1:], notes...), true
	}
	notes = notes[:min(len(notes), room-1)]
	at.h = min(at.h, float64(max(len(notes), 1)+1)*pitch+10)

	card := p.box(at, 2, draw.Body, draw.BodyEdge, 1)
	if p.changed[ref] {
		card.Fill = draw.Lit
	}
	if p.read[ref] {
		card.Stroke, card.StrokeWidth = draw.Proc, 2.5
	}
	if stale {
		card.Stroke, card.StrokeWidth, card.Dash = draw.Err, 1.5, dashed
	}
	y := at.centre().y - float64(len(notes))*pitch/2 + 4.4
	if room == 1 || wrapped || draw.Width(title, size) > width {
		size = minText
	}
	p.text(at.x+pad, y, size, width, draw.Text, title...)
	if wrapped {
		y += pitch
		p.text(at.x+pad, y, size, width, draw.Text, draw.Bold(notes[0]))
		notes = notes[1:]
	}
	for _, note := range notes {
		y += pitch
		p.text(at.x+pad, y, minText, width, ink, draw.Regular(fitField(note, width)))
		ink = draw.Text2
	}
}
