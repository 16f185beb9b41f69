package closeup

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kube/kindname"
)

// paintBand draws one kind. Its informer has a track to the API server only after it has started.
func (c *factory) paintBand(s *sheet, b band, o state.OtherKind, entry state.FactoryEntry) {
	const titleY, rowY = 12, 50
	row := func(r layout.Rect, extraH float64) layout.Rect {
		return layout.Rect{X: r.X, Y: r.Y + rowY, W: r.W, H: TokenSize + extraH}
	}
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
	objects := s.objectRow("server "+b.kind, row(b.server, b.serverExtra), source, versionsOn(s.state, o.Server))
	if entry.Type == "" && !entry.Started && o.Handlers == nil {
		return
	}
	frame := s.frame(b.informer, flow.InformerBox)
	frame.Part = "factory " + b.kind
	status := s.say("factory.new")
	footer := point(inside.X, inside.Y+rowY+TokenSize+b.cacheExtra+10)
	if entry.Started {
		status = s.say("factory.started")
		s.branches(objects)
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
	s.branches(s.objectRow("cache "+b.kind, row(inside, b.cacheExtra), in, versionsOn(s.state, o.Cache)))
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
	roles := func(name string) (hasHandler, hasCalled bool) {
		l := listenerNamed(handlers, name)
		isCaller := func(actor uint16) bool { return s.state.Recorder().ActorName(actor) == name }
		return l != nil && !l.Gone, slices.ContainsFunc(entry.Callers, isCaller)
	}
	names := slices.DeleteFunc(slices.Clone(c.callers[b.kind]), func(name string) bool {
		hasHandler, hasCalled := roles(name)
		return !hasHandler && !hasCalled
	})
	tokenW := s.tokenRoom(min(b.callers.W/2, b.callers.W-cardMargins-shortestCallerText))
	x, room := b.callers.X+cardInset+tokenW+cardGap, b.callers.W-tokenW-cardMargins
	textY := 7.5 // of the name above the card's middle, and of the call below it
	if b.callerPitch == tallCallerPitch {
		tokenW, textY = s.tokenRoom(b.callers.W-2*cardInset), TokenSize/2+9
		x, room = b.callers.X+cardGap, b.callers.W-cardMargins
	}
	hidden := 0
	if rows := int(b.callers.H / b.callerPitch); len(names) > rows { // the newest callers stay
		hidden = len(names) - rows + 1
	}
	for i, name := range names[hidden:] {
		l := listenerNamed(handlers, name)
		hasHandler, hasCalled := roles(name)
		card := layout.Rect{X: b.callers.X, Y: b.callers.Y + float64(i)*b.callerPitch + 1.5, W: b.callers.W, H: b.callerPitch - 3}
		at := point(card.X+cardInset+tokenW/2, card.Centre().Y)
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
		background := s.plate(card, 6, plate{lit: isNews})
		if b.kind == s.state.Kind() { // another kind can have a handler of the same name
			background.Part = "handler " + name
		}
		if hasHandler && callCount(l) > 0 {
			s.token(id, fit(noteToken(s, l.Hand), tokenW), at)
			method := methodOf(s, l.Hand)
			if l.Hand.Flags&trace.NoteSync != 0 {
				method = "resync"
			}
			note = s.Msg("shared.call", "n", draw.Number(callCount(l)), "method", method)
			if s.width(draw.Regular(note)) > room {
				note = method
			}
		} else if hasHandler {
			s.plate(layout.Around(at, tokenW-2, TokenSize-2), 4, plate{dashed: true})
		}
		s.label(point(x, at.Y-textY), draw.Start, room, draw.Bold(draw.Plain(name)))
		s.label(point(x, at.Y+textY), draw.Start, room, draw.Inked(note, draw.Text2))
	}
	if hidden > 0 {
		s.title(point(b.callers.X+5, b.callers.Bottom()-b.callerPitch/2), b.callers.W, "factory.informers.more", "n", draw.Number(hidden))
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
