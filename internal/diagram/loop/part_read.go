package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// describeRead returns a read's call and its result.
func (f *frame) describeRead(e *trace.Event) (call, result string) {
	kind := f.nameOf(f.rec.ComponentOf(e.Part))
	switch call = "Get " + f.label(e.Key) + ": "; {
	case e.Op == trace.CacheWait && e.A == 0:
		return "", f.say("blocked", "kind", kind)
	case e.Op == trace.CacheWait:
		return call, "Timeout"
	case isList(f.rec, e):
		return "List " + kind + ": ", draw.Int(e.A)
	case e.Op == trace.Annotation && e.B != 200:
		return call, statusText(e.B)
	case e.A == 0:
		return call, "NotFound"
	case isExternal(f.rec, f.rec.ComponentOf(e.Part)):
		return call, "OK"
	}
	return call, version(e.A)
}

func isList(rec *trace.Recorder, e *trace.Event) bool {
	return e.Op == trace.CacheList || uncached(rec, e) && strings.HasSuffix(rec.Text(e.Val), "List")
}

// readToken returns what a read brings. A list is a grey token with its length, because the trace does not
// name its objects. A token for nothing is hollow.
func (p *painter) readToken(e *trace.Event) diagram.Token {
	component := p.rec.ComponentOf(e.Part)
	t := diagram.Token{Key: "List " + label(p.rec, component), Ink: draw.Text2, Label: draw.Int(e.A)}
	if !isList(p.rec, e) {
		t = p.tokenOf(component, e.Key)
	}
	t.Hollow = e.A == 0
	return t
}

// shownRead returns the last read of the explained controller, or the zero Event. In motion, it is the last of all.
func (f *frame) shownRead() *trace.Event {
	read := &f.controllers[max(f.controllerIndex(f.why.Controller), 0)].lastRead
	for i := range f.controllers {
		if other := &f.controllers[i].lastRead; f.inMotion && other.Seq > read.Seq {
			read = other
		}
	}
	return read
}

// wasStale reports whether a Get missed a version that the API server had at the time. Only a simulation knows that.
func (f *frame) wasStale(read *trace.Event) bool {
	missed := func(e trace.Event) bool { return e.Seq < read.Seq && e.Key == read.Key }
	return read.Op == trace.CacheGet && slices.ContainsFunc(f.components[f.rec.ComponentOf(read.Part)].pending, missed)
}

// reconcileEm is the width of the title "Reconcile", with a space after it.
const reconcileEm = 4.9

// readY returns how far below the top of Reconcile a read ends, if that box has a width.
func (l *places) readY(width float64) float64 {
	const labelEm = 5.5
	y := l.token/2 + 2 + l.air/2
	if hasOwnLine := width < reconcileEm*l.titleSize+l.widestObject()+labelEm*minText+2*l.pad; hasOwnLine {
		y += l.titleH - l.air/2
	}
	return y
}

// readRoom returns where a read ends, and the room beside it for the rest of its token and for its label.
func (l *places) readRoom() (at point, room rect) {
	r := l.reconcile
	at = pt(min(r.Right(), l.arm.X)-l.pad-l.token/2, r.Y+l.readY(r.W))
	left, right := r.X+l.pad, at.X-l.token/2-l.pad
	switch isBesideTitle := at.Y-l.token/2 < r.Y+l.titleH/2; {
	case !l.vertical && l.stripY() == r.Y: // the queue leaves the room at the right, so the track runs straight
		at.X = l.readX
		left, right = at.X+l.token/2+l.pad, l.arm.X
	case isBesideTitle:
		left += reconcileEm * l.titleSize
	}
	return at, between(left, at.Y-l.lineH/2, right, at.Y+l.lineH/2)
}

// facing returns the anchor of a label that stands in a room beside a point.
func facing(at point, room rect) draw.Anchor {
	if room.X > at.X {
		return draw.Start
	}
	return draw.End
}

// readTrack returns the corners of the track from the caches to a point in Reconcile.
func (l *places) readTrack(end point) []point {
	x, gapY := l.readX, (l.informers.Bottom()+l.reconcile.Y)/2
	if l.vertical { // the track of the Adds takes the right
		x, gapY = l.informers.X+l.cacheIndent()+1, l.informers.Bottom()+2+l.air/2
	}
	way := []point{pt(x, l.railY(l.informers)), pt(x, gapY)}
	if l.isTower { // it passes the queue
		way = append(way, pt(l.watchX, gapY))
		gapY = l.reconcile.Y - l.pad
		way = append(way, pt(l.watchX, gapY))
	}
	return append(way, pt(end.X, gapY), end)
}

// paintRead draws the track from the caches to Reconcile, with the result of the last read at its end.
func (p controllerPainter) paintRead() {
	at, words := p.readRoom()
	if p.isIntro() {
		at, words = p.introReadRoom()
	}
	p.stop(readPlace, at)
	hasCache := slices.ContainsFunc(p.rows, p.drawsInformer) && !p.view.Intro.NoInformer
	e := p.shownRead()
	if hasCache {
		p.paintReadTrack(at, e.Op == trace.Annotation)
	}
	if p.isIntro() {
		p.paintIntroRead(at, words)
		return
	}
	if e.Op == trace.Annotation { // it came along the track of the writes
		p.branch(pt(at.X-p.token, p.workerY), pt(at.X, p.workerY), at)
	}
	switch {
	case p.isSample:
		p.paintReadLabel(words, at, line(draw.Inked(p.say("sample"), draw.Text3)))
	case e.Op != trace.None:
		words = p.paintReadResult(e, at, words)
		p.paintReadLabel(words, at, p.readLabel(e, words.W))
	case hasCache:
		p.Arrow(at.X, at.Y+2, downwards, draw.Neutral, p.token/5)
		p.write(words, facing(at, words), line(grey(p.say("reads"))))
	}
}

// paintReadLabel writes a label beside a read. A sentence that is too long for one line gets two.
func (p controllerPainter) paintReadLabel(words rect, at point, runs []draw.Run) {
	if fits(words.W, runs...) {
		p.write(words, facing(at, words), runs)
		return
	}
	whole := runs[0]
	for _, run := range runs[1:] {
		whole.Text += run.Text
	}
	words = words.Inset(layout.Even(0, -p.lineH/2))
	p.write(words, facing(at, words), broken(whole, words.W)...)
}

// paintReadTrack draws the dotted track. It ends in the last cache if the read's token must not seem to come from one.
func (p controllerPainter) paintReadTrack(at point, isUncached bool) {
	way := p.readTrack(at)
	for i, r := range p.rows {
		if !p.drawsInformer(r) {
			continue
		}
		box := p.lanes[i].informer
		p.tracks.LayOneWay(pt(p.readX, p.railY(box)), pt(way[0].X, p.railY(box)))
		if isUncached {
			way = []point{way[0], pt(way[0].X, box.Bottom()-p.pad)}
		}
	}
	p.tracks.LayOneWay(way...)
	s := diagram.PaintTrack(&p.rails, 2, way...)
	s.Stroke, s.Dash = draw.Soft, [2]float64{2, 5}
}

// paintReadResult draws the token of a read, which reaches into a room. It returns what is left of that room.
func (p controllerPainter) paintReadResult(e *trace.Event, at point, room rect) rect {
	if e.Op == trace.CacheWait {
		return room
	}
	c := card{Card: flow.Card{ID: "read:" + draw.Int(int64(e.Seq)), Token: p.within(p.readToken(e), room.W+p.token+p.pad)}}
	if p.wasStale(e) {
		c.Edge = draw.Err
	}
	extra := c.Token.Width(p.token) - p.token
	centre := pt(at.X-extra/2, at.Y)
	if room.W -= extra; room.X > at.X {
		centre.X += extra
		room.X += extra
	}
	p.put(&c, readPlace, centre, at)
	return room
}

func (p controllerPainter) readLabel(e *trace.Event, width float64) []draw.Run {
	call, result := p.describeRead(e)
	verb, _, _ := strings.Cut(call, " ")
	value, note := draw.Bold(result), grey("")
	if p.wasStale(e) {
		note = draw.Run{Text: " " + p.say("stale"), Ink: draw.Err, Bold: true}
	} else if e.Op == trace.Annotation {
		note.Text = " " + p.say("read.direct")
	}
	return firstFitting(width, line(draw.Regular(call), value, note), line(draw.Regular(verb+": "), value, note), line(value, note), line(value))
}
