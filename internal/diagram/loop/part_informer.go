package loop

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

func (f *frame) drawsInformer(r *row) bool {
	intro := &f.view.Intro
	isIntroduced := !intro.NoWatch && (intro.Kind == "" || intro.Kind == r.kind)
	return r.informer != 0 && isIntroduced
}

// paintInformer draws the informer of row i with its cache.
func (p sourcePainter) paintInformer(r *row, i int) {
	frame, s := p.lanes[i].informer, p.cacheTokens(r)
	y, isSubject := p.railY(frame), p.about(cachePart, r.kind)
	room := between(frame.X+p.pad+p.cacheIndent(), frame.Y, p.readX-p.token/2, frame.Bottom()-1)
	p.stop(s.place, pt(room.X+p.gutter/2, y))
	p.railFrom = room.X
	if p.view.Intro.NoInformer {
		return
	}
	flow.InformerBox.Paint(&p.back, frame)
	p.legs = append(p.legs, leg{op: trace.StorePut, component: r.informer, badge: pt(p.readX-p.token, y)})
	p.emphasise(isSubject, part{cachePart, r.kind, ""}, func() {
		p.outlineIf(isSubject, frame, boxRadius)
		if p.isIntro() {
			p.paintIntroCache(r, frame, y)
			return
		}
		status := p.cacheStatus(r)
		if words := p.below(room.X+2, room.Right(), y, room.Bottom()); s.total == 0 && p.linesIn(words.H) > 0 {
			status.Text = cmp.Or(status.Text, p.say("cache.empty"))
			p.As(countID(s.place), func() { p.write(words, draw.Start, line(status)) })
			status.Text = ""
		}
		title := room.Inset(layout.Insets{Left: 2, Right: 2})
		if frame.Y == p.informers.Y { // no read passes it
			title.W += p.token/2 + 2
		}
		p.paintInformerTitle(r, p.informerTitle(r, status, title.W), title, frame)
		if p.vertical && len(r.handlers) < 2 { // no track runs down at the right
			room.W += p.token/2 - 2
		}
		first := len(p.Out)
		p.paintCache(s, p.kinds[i].cache, room, y)
		for j := first; j < len(p.Out); j++ {
			if bounds := diagram.Bounds(&p.Out[j]); p.Out[j].Key != "" && bounds.Y < y+p.token/2 {
				p.railFrom = max(p.railFrom, bounds.Right()+tokenGap)
			}
		}
	})
}

// paintInformerTitle writes the title. A tall informer has its link in the corner below the handler.
func (p sourcePainter) paintInformerTitle(r *row, name []draw.Run, title, frame rect) {
	const handlerLines = 4
	corner := p.below(p.readX+p.gutter/2, frame.Right()-2*p.pad, p.railY(frame), frame.Bottom()-p.pad)
	link := draw.Regular(p.say("inside") + " ›")
	hasCorner := len(r.handlers) <= 1 && p.linesIn(corner.H) > handlerLines && fits(corner.W, link)
	if p.view.Closed || !hasCorner {
		p.linkedTitle(r.informer, title, name)
		return
	}
	p.As(Hit{Kind: "open", Component: r.informer}.ID(), func() {
		p.title(title, name)
		p.Words(corner.Right(), corner.Bottom()-2, minText, draw.End, draw.Text2, link)
	})
}

// paintCache hangs the objects below the track at y. If that would hide some of their labels, they lie on the track.
func (p sourcePainter) paintCache(s tokenList, d listDemand, room rect, y float64) {
	on := between(room.X, y-p.token/2, room.Right(), room.Bottom())
	under := on.Inset(layout.Insets{Top: p.gutter + 2 + p.air})
	up := func(at point) []point { return []point{pt(at.X, y)} }
	column, row := p.columnLines(s, d, under.H), p.rowLines(s, d, on)
	if hasNarrowCells := d.em*minText*float64(s.total) > on.W; hasNarrowCells && s.total > 1 {
		row = min(row, 2)
	}
	x := math.Round(room.X + p.pad*0.8 + p.token/2)
	switch {
	case s.total == 0:
	case column > 0 && column >= min(row, 3):
		p.paintColumn(s, d, under, x, up)
	case row > 0 && p.rowLines(s, d, under) == p.rowLines(s, d, on):
		p.paintRow(s, d, under, up)
	case row > 0:
		p.paintRow(s, d, on, up)
	case under.H >= 2*p.gutter+p.lineH && (p.seats(s, under, tokenGap) != nil || p.seats(s, on, tokenGap) == nil):
		p.paintCrowd(s, under, up)
	default:
		p.paintCrowd(s, on, up)
	}
}

// cacheStatus says why a cache differs from the API server.
func (p sourcePainter) cacheStatus(r *row) draw.Run {
	status, bad := p.informerStatus(r)
	isSubject := p.about(cachePart, r.kind)
	if isSubject && status == "" && p.isBehind(r) {
		status, bad = p.say("cache.stale"), true
	}
	if bad && p.warns(isSubject) {
		return draw.Run{Text: status, Ink: draw.Err, Bold: true}
	}
	return grey(status)
}

func (f *frame) isBehind(r *row) bool {
	return f.missing(r) != nil || slices.ContainsFunc(r.cache.Store.Items, func(it state.Item) bool { return f.stale(r, it) })
}

// informerTitle returns as much of an informer's name, kind, size and status as fits in a width.
func (p sourcePainter) informerTitle(r *row, status draw.Run, width float64) []draw.Run {
	const easilyCounted = 4
	name, kind, count := draw.Bold(p.say("part.informer")), draw.Bold(p.name(r.kind)), grey("")
	if n := len(r.cache.Store.Items); n > easilyCounted {
		count.Text = " × " + draw.Number(n)
	}
	short := status
	if status.Text == p.say("cache.stale") {
		short.Text = p.say("stale")
	}
	if isSelector := status.Text == clean(p.rec.Components()[r.informer].Selector); isSelector && !fits(width, kind, grey("  "), status) {
		short.Text = p.say("filtered")
	}
	if status.Text != "" {
		status.Text, short.Text = "  "+status.Text, "  "+short.Text
	}
	roomy := width * minText / (p.size + 1)
	full := line(name, grey("  "+p.say("cache.of", "kind", kind.Text)), count, short)
	brief := line(name, grey("  "+kind.Text), count, status)
	runs := firstFitting(roomy, full, brief, nil)
	if runs == nil {
		runs = firstFitting(width, line(kind, count, status), line(kind, short), line(kind, count))
	}
	return slices.DeleteFunc(runs, func(run draw.Run) bool { return run.Text == "" })
}
