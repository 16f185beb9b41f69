package loop

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// watchEvent is a change that has left the API server, and that the cache does not have yet.
type watchEvent struct {
	key trace.ID
	rv  int64 // 0 is unknown
}

// queuedDeltas returns the deltas that wait in a FIFO.
func queuedDeltas(f *state.FIFO) []state.Delta {
	all := slices.Clip(f.Tape)
	for _, tray := range f.Trays {
		all = append(all, tray.Deltas...)
	}
	return all
}

// underway returns the events between the API server and a cache, oldest first.
func (f *frame) underway(r *row) (events []watchEvent) {
	add := func(key, object trace.ID, deletes bool) {
		rv := trace.Number(f.rec.Object(object).RV)
		cached, isCached := r.cache.Store.Get(key)
		hasArrived := isCached && f.rv(cached) >= rv
		if deletes {
			hasArrived = !isCached && !slices.ContainsFunc(events, func(e watchEvent) bool { return e.key == key })
		}
		if key != 0 && !hasArrived {
			events = append(events, watchEvent{key, rv})
		}
	}
	for _, d := range slices.Concat(r.cache.FIFO.Out, queuedDeltas(&r.cache.FIFO)) {
		add(d.Key, d.Object, d.Type == trace.DeltaDeleted)
		for _, ref := range d.List {
			add(ref.Key, ref.Object, false)
		}
	}
	for _, e := range f.components[r.informer].pending {
		events = append(events, watchEvent{e.Key, e.A})
	}
	received := events[:min(len(events), maxAbsent)]
	for _, e := range r.ahead {
		if len(received) < maxAbsent && !slices.Contains(received, e) {
			events = append(events, e)
		}
	}
	return events
}

func (f *frame) watchTokens(r *row) tokenList {
	events := f.underway(r)
	s := tokenList{place: placeOf(watchPlace, r.informer), component: r.informer, total: len(events), pinned: -1}
	s.key = func(i int) trace.ID { return events[i].key }
	s.card = func(i int) card {
		e := events[i]
		c := card{objectRef: objectRef{r.informer, e.key}}
		c.ID = Hit{"event", r.informer, f.rec.Text(e.key) + "@" + draw.Int(e.rv)}.ID()
		c.Which = e.rv
		_, exists := r.server.Server.Objects.Get(e.key)
		c.Token.Crossed = !exists && !slices.ContainsFunc(events[i+1:], func(later watchEvent) bool { return later.key == e.key })
		return c
	}
	return s
}

// paintWatch draws the track from the API server to the informer of row i, with the events that are on it.
func (p sourcePainter) paintWatch(r *row, i int) {
	informer := p.lanes[i].informer
	y, start := p.railY(informer), p.junction(p.server)
	left, right := p.server.Right(), informer.X
	if p.vertical {
		left = p.watchX - p.token/2 - 2
		p.track(pt(start.X, start.Y+p.token), start, pt(p.watchX, start.Y), pt(p.watchX, y), pt(p.readX, y))
	} else {
		p.track(pt(p.watchX, max(start.Y, y+p.token)), pt(p.watchX, y), pt(p.readX, y))
	}
	s, isSubject := p.watchTokens(r), p.about(watchPart, r.kind)
	p.stop(s.place, pt(right-p.gutter/2-1, y))
	p.legs = append(p.legs, leg{op: trace.FIFOPush, component: r.informer, badge: pt(left, y)})
	p.emphasise(isSubject, part{watchPart, r.kind, ""}, func() {
		if isSubject {
			p.highlight(pt(max(left, p.watchX+p.token/2), y), pt(right, y))
		}
		if s.total == 0 {
			p.sign(pt((left+right)/2+4, y), rightwards)
		}
		p.paintTokens(s, between(left, y-p.token/2, right-4, y+p.token/2), tokenGap, true, nil)
		if p.components[r.resource].paused {
			p.barrier(pt(right, y), draw.Err)
		}
		if p.vertical {
			left = p.watchX + 2*p.pad
		}
		p.write(p.above(left, right, y), draw.Middle, line(p.watchLabel(r, right-left)))
		if s.total > 0 && !p.inMotion && !p.isIntro() {
			p.labelEvents(r, s, p.below(left, right, y, informer.Bottom()))
		}
	})
}

func (p sourcePainter) watchLabel(r *row, width float64) draw.Run {
	if p.isIntro() && p.components[r.resource].paused {
		return draw.Run{Text: p.sayIntro("arrow.cut"), Ink: draw.Err, Bold: !p.vertical}
	}
	if status := p.watchStatus(r); status != "" {
		if fits(width, draw.Bold("watch "+status)) {
			status = "watch " + status
		}
		return draw.Run{Text: status, Ink: draw.Err, Bold: fits(width, draw.Bold(status))}
	}
	return grey("watch")
}

// labelEvents counts the events on a watch, and gives the version of a single one.
func (p sourcePainter) labelEvents(r *row, s tokenList, room rect) {
	lines := [][]draw.Run{firstFitting(room.W, line(grey(p.count("events", s.total))), line(grey(draw.Number(s.total))))}
	if rv := s.card(0).Which; s.total == 1 && rv != 0 {
		lines = [][]draw.Run{line(grey(version(rv)))}
	}
	p.As("watch:"+strconv.Itoa(int(r.informer)), func() { p.write(room, draw.Middle, lines...) })
}
