package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kindname"
	"github.com/informerscope/informerscope/wasm/draw"
)

// factory draws a band for each kind: its objects on the API server, its one informer, and that informer's callers.
type factory struct {
	kinds     []string
	callers   map[string][]string // by kind; a handler counts as a caller
	informerH float64
}

// Sizes of the factory close-up, px.
const (
	callerPitch   = 36.0
	factoryTitleH = 25.0
	spineW        = 32.0 // beside the track of a band that runs downwards
	trackY        = 35.0 // of the track above a row of objects, from the top of their box
	bandGap       = 6.0
)

// band is the place of one kind.
type band struct {
	kind                      string
	server, informer, callers layout.Rect
}

func (*factory) exists(s *state.State) bool {
	return s.Recorder().HasPart("reflector") && s.Recorder().HasPart("server")
}

// summary returns what a state has of any kind, and its entry in the factory. Either can be empty.
func summary(s *state.State, kind string) (o state.OtherKind, entry state.FactoryEntry) {
	for _, e := range s.Factory {
		if e.Type == kind {
			entry = e
		}
	}
	if other := s.Other(kind); other != nil {
		o = *other
	} else if kind == s.Kind() {
		o = state.OtherKind{Server: s.Server.Objects, Cache: s.Store, Lists: s.Refl.Lists, Watches: s.Refl.Watches, Handlers: s.Listeners}
		entry.Started = s.Refl.State != ""
	}
	return o, entry
}

func (c *factory) measure(chapter []*sheet) (w, h float64) {
	c.callers, c.informerH = map[string][]string{}, 82
	c.kinds = []string{chapter[0].state.Kind()}
	for _, s := range chapter {
		for _, entry := range s.state.Factory {
			c.kinds = withItem(c.kinds, entry.Type)
			for _, actor := range entry.Callers {
				c.callers[entry.Type] = withItem(c.callers[entry.Type], s.state.Recorder().ActorName(actor))
			}
			if entry.Resync != 0 || entry.Custom {
				c.informerH = 96
			}
		}
		for _, kind := range c.kinds {
			o, _ := summary(s.state, kind)
			for _, l := range o.Handlers {
				c.callers[kind] = withItem(c.callers[kind], l.Name)
			}
		}
	}
	s := chapter[len(chapter)-1]
	_, h = c.place(s, c.kinds, maxCallers, 0)
	return 660, h + s.paragraphHeight(min(660, s.view.W), c.legend(s)...)
}

// maxCallers limits the rows of callers in a band.
const maxCallers = 8

func (c *factory) legend(s *sheet) [][]draw.Run {
	var keys []trace.ID
	for _, kind := range c.kinds {
		o, _ := summary(s.step.State, kind)
		for _, it := range o.Server.Items[:min(len(o.Server.Items), 3)] {
			keys = withItem(keys, it.Key)
		}
	}
	return s.legend(keys)
}

// place returns the bands of some kinds with at most some rows of callers, and their height. spare is added to each band.
func (c *factory) place(s *sheet, kinds []string, rows int, spare float64) (bands []band, h float64) {
	w := s.room.W
	h = factoryTitleH
	for i, kind := range kinds {
		b := band{kind: kind}
		callersH := callerPitch * float64(min(rows, len(c.callers[kind])))
		if s.isNarrow() {
			pitch := (w - 10) / float64(len(kinds))
			b.server = layout.Rect{X: 8 + float64(i)*pitch, Y: factoryTitleH, W: pitch - bandGap, H: 78}
			b.informer = layout.Rect{X: b.server.X, Y: b.server.Bottom() + 58, W: b.server.W, H: c.informerH + lineH}
			b.callers = layout.Rect{X: b.server.X + spineW, Y: b.informer.Bottom() + 30, W: b.server.W - spineW + 4, H: callersH}
			h = max(h, b.callers.Bottom())
		} else {
			bandH := max(c.informerH, callersH)
			above := max(0, min(callersH/2-trackY, bandH-c.informerH))
			top := h + spare/2
			b.server = layout.Rect{X: 8, Y: top + above, W: w*0.2 - 12, H: c.informerH}
			b.informer = layout.Rect{X: w*0.2 + 80, Y: top + above, W: w*0.55 - 126, H: c.informerH}
			b.callers = layout.Rect{X: w * 0.75, Y: top + max(0, trackY-callersH/2), W: w*0.25 - 1, H: callersH}
			h += bandH + bandGap + spare
		}
		bands = append(bands, b)
	}
	return bands, h + 2
}

// arrange leaves out callers and then kinds until the rest fits. It keeps the last kind that the step is about.
func (c *factory) arrange(s *sheet) (bands []band, h float64) {
	active := ""
	for _, e := range s.step.Events {
		if kind, what := factoryChange(s.state, e); what != "" {
			active = kind
		}
	}
	most := len(c.kinds)
	if s.isNarrow() {
		most = min(most, max(1, int(s.room.W/165)))
	}
	for n := most; n > 0; n-- {
		kinds := slices.Clone(c.kinds[:n])
		if slices.Contains(c.kinds[n:], active) {
			kinds[n-1] = active
		}
		for rows := maxCallers; rows >= 2; rows-- {
			if bands, h = c.place(s, kinds, rows, 0); h <= s.room.H {
				return c.place(s, kinds, rows, s.spare(h, n))
			}
		}
	}
	return bands, h
}

func (c *factory) paint(s *sheet) {
	bands, h := c.arrange(s)
	first, last := bands[0], bands[len(bands)-1]
	around := layout.Insets{Top: factoryTitleH - 1, Left: 7, Right: 7, Bottom: bandGap}
	box := func(id string, r layout.Rect, look flow.Box) layout.Point {
		r = layout.Rect{X: r.X - around.Left, Y: r.Y - around.Top, W: r.W + around.Left + around.Right, H: r.H + around.Top + around.Bottom}
		if !s.isNarrow() {
			r.Y, r.H = 1, h-2
		}
		s.frame(r, look).ID = id
		if s.isNarrow() {
			r.X += spineW
		}
		return point(r.X+8, r.Y+13)
	}
	s.title(box("zone:server", first.server.Union(last.server), flow.ServerBox), first.server.W, "shared.server")
	at := box("", first.informer.Union(last.informer), flow.Box{Fill: draw.Plate, Edge: draw.Neutral})
	hidden := len(s.state.Factory)
	for _, b := range bands {
		o, entry := summary(s.state, b.kind)
		c.paintBand(s, b, o, entry)
		if entry.Type != "" {
			hidden--
		}
	}
	name := "SharedInformerFactory"
	isCrowded := s.isNarrow() || hidden > 0
	if isCrowded && first.informer.W < 240 {
		name = s.Msg("view.factory")
	}
	s.label(at, draw.Start, s.room.W, draw.Bold(name))
	if hidden > 0 {
		s.label(point(last.informer.Right(), at.Y), draw.End, s.room.W, s.say("factory.informers.more", "n", draw.Number(hidden))...)
	}
	if s.isNarrow() {
		at.Y = first.callers.Y - 10
	}
	s.title(point(first.callers.X, at.Y), first.callers.W, "shared.callers")
	s.legendBelow(h, c.legend(s))
}

func (c *factory) paintBand(s *sheet, b band, o state.OtherKind, entry state.FactoryEntry) {
	const titleY, rowY = 12, 50
	row := func(r layout.Rect) layout.Rect { return layout.Rect{X: r.X, Y: r.Y + rowY, W: r.W, H: TokenSize} }
	inside := b.informer.Inset(layout.Even(8, 0))
	source := point(b.server.Right()-TokenSize/2, b.server.Y+trackY)
	in, out := point(b.informer.X, inside.Y+trackY), point(b.informer.Right(), inside.Y+trackY)
	if s.isNarrow() {
		x := b.server.X + spineW/2
		source.X, in.X = x, x
		out = point(x, b.informer.Bottom())
		b.server = b.server.Inset(layout.Insets{Left: spineW})
		inside = b.informer.Inset(layout.Insets{Left: spineW, Right: 3})
	}
	s.label(point(b.server.X+1, b.server.Y+titleY), draw.Start, b.server.W, draw.Inked(draw.Plain(kindname.Resource(b.kind)), draw.Text2))
	s.objectRow("server "+b.kind, row(b.server), source, versionsOn(s.state, o.Server))
	if entry.Type == "" && !entry.Started && o.Handlers == nil {
		return
	}
	frame := s.frame(b.informer, flow.InformerBox)
	frame.Part = "factory " + b.kind
	status := s.say("factory.new")
	footer := point(inside.X, inside.Y+rowY+TokenSize+10)
	if entry.Started {
		status = s.say("factory.started")
		s.track(source, in, out)
		lists, watches := draw.Number(o.Lists)+" LIST", draw.Number(o.Watches)+" WATCH"
		if s.isNarrow() {
			y := b.server.Bottom() + 20
			s.chevron(point(in.X, y), draw.Down)
			s.label(point(inside.X, y), draw.Start, inside.W, draw.Bold(lists+", "+watches))
		} else {
			x := (b.server.Right() + in.X) / 2
			s.chevron(point(x, in.Y), draw.Right)
			s.label(point(x, in.Y-23), draw.Middle, 70, draw.Bold(lists))
			s.label(point(x, in.Y+23), draw.Middle, 70, draw.Bold(watches))
		}
	} else {
		frame.Fill, frame.Stroke, frame.Dash = draw.None, draw.Neutral, [2]float64{5, 4}
	}
	if b.kind == s.state.Kind() && s.state.Refl.State == "Stopped" {
		status = s.say("refl.Stopped")
	}
	room := inside.W
	if s.isNarrow() {
		s.label(footer, draw.Start, room, status...)
		footer.Y += lineH
	} else {
		s.label(point(inside.Right(), inside.Y+titleY), draw.End, room, status...)
		room -= s.width(status...) + 6
	}
	title := []draw.Run{draw.Bold(draw.Plain(b.kind)), draw.Bold(" informer")}
	if s.width(title...) > room {
		title = title[:1]
	}
	s.label(point(inside.X, inside.Y+titleY), draw.Start, room, title...)
	s.objectRow("cache "+b.kind, row(inside), in, versionsOn(s.state, o.Cache))
	switch {
	case entry.Custom && entry.Resync == 0:
		s.title(footer, inside.W, "stage.resync.none")
	case entry.Custom:
		s.title(footer, inside.W, "shared.resync.custom", "t", draw.Exact(entry.Resync))
	case entry.Resync != 0:
		s.title(footer, inside.W, "shared.resync", "t", draw.Exact(entry.Resync))
	}
	c.paintCallers(s, b, out, o.Handlers, entry)
}

// paintCallers draws a card for each caller. An arrow is its call of InformerFor, and a track leads to its handler.
func (c *factory) paintCallers(s *sheet, b band, out layout.Point, handlers []state.Listener, entry state.FactoryEntry) {
	names, rows, hidden := c.callers[b.kind], int(b.callers.H/callerPitch), 0
	if len(names) > rows {
		rows--
	}
	for i, name := range names {
		l := listenerNamed(handlers, name)
		hasHandler := l != nil && !l.Gone
		hasCalled := slices.ContainsFunc(entry.Callers, func(actor uint16) bool { return s.state.Recorder().ActorName(actor) == name })
		if !hasHandler && !hasCalled {
			continue
		}
		if i >= rows {
			hidden++
			continue
		}
		card := layout.Rect{X: b.callers.X, Y: b.callers.Y + float64(i)*callerPitch + 1.5, W: b.callers.W, H: callerPitch - 3}
		at := point(card.X+5+TokenSize/2, card.Centre().Y)
		way := []layout.Point{at, point(card.X-spineW/2, at.Y), point(card.X-spineW/2, out.Y), out}
		id, note, isNews := "call "+b.kind+":"+name, s.Msg("shared.no-handler"), false
		if hasHandler {
			s.track(way...)
			note = s.Msg("shared.no-calls")
			before, _ := summary(s.step.Prev, b.kind)
			isNews = callCount(l) > callCount(listenerNamed(before.Handlers, name))
		}
		if hasCalled || s.step.State.Factory == nil { // a scenario can leave the calls out
			towards := draw.Left
			if s.isNarrow() {
				towards = draw.Up
			}
			way[0].X = card.X
			s.Path(diagram.Rounded(way...), draw.Text2, 1.5)
			s.Arrow(out.X, out.Y, towards, draw.Text, 6)
		}
		s.plate(card, 6, plate{lit: isNews}).Part = "handler " + name
		if hasHandler && callCount(l) > 0 {
			s.token(id, noteToken(s, l.Hand), at)
			method := methodOf(s, l.Hand)
			if l.Hand.Flags&trace.NoteSync != 0 {
				method = "resync"
			}
			note = s.Msg("shared.call", "n", draw.Number(callCount(l)), "method", method)
			if s.width(draw.Regular(note)) > card.W-cardIndent-3 {
				note = method
			}
		} else if hasHandler {
			s.plate(layout.Square(at, TokenSize-2), 4, plate{dashed: true})
		}
		x, room := card.X+cardIndent, card.W-cardIndent-3
		s.label(point(x, at.Y-7.5), draw.Start, room, draw.Bold(draw.Plain(name)))
		s.label(point(x, at.Y+7.5), draw.Start, room, draw.Inked(note, draw.Text2))
	}
	if hidden > 0 {
		s.title(point(b.callers.X+5, b.callers.Bottom()-callerPitch/2), b.callers.W, "factory.informers.more", "n", draw.Number(hidden))
	}
}

// callCount returns how many calls of a handler have begun. The listener can be nil.
func callCount(l *state.Listener) int {
	switch {
	case l == nil:
		return 0
	case l.Busy:
		return l.Handled + 1
	}
	return l.Handled
}
