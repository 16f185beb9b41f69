package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// describeRead returns a read's call and its result.
func (f *frame) describeRead(e *trace.Event) (call, result string) {
	kind := label(f.rec, f.rec.ComponentOf(e.Part))
	switch call = "Get " + keyName(f.rec, e.Key) + ": "; {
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
	const longest = 99 // that a tag has room for
	component := p.rec.ComponentOf(e.Part)
	t := diagram.Token{Key: "List " + label(p.rec, component), Ink: draw.Text2, Label: draw.Int(e.A)}
	if !isList(p.rec, e) {
		t = p.tokenOf(component, e.Key)
	} else if e.A > longest {
		t.Label = "…"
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

// paintRead draws the track from the caches to Reconcile, with the result of the last read at its end.
func (p controllerPainter) paintRead() {
	at := pt(p.readX, p.workerY-p.gutter-1-p.air/2)
	words, anchor := between(at.X+p.gutter/2+p.pad, at.Y-p.lineH/2, p.getX-p.gutter/2, at.Y+p.lineH/2), draw.Start
	if p.vertical {
		words, anchor = between(p.reconcile.X+2, words.Y, at.X-p.gutter/2-3, words.Bottom()), draw.End
	}
	p.stop(readPlace, at)
	hasCache := slices.ContainsFunc(p.rows, p.drawsInformer) && !p.view.Intro.NoInformer
	e := p.shownRead()
	if hasCache {
		top, end := pt(at.X, p.railY(p.informers)), at
		if e.Op == trace.Annotation { // the token must not seem to come from a cache
			for i, r := range p.rows {
				if p.drawsInformer(r) {
					end.Y = p.lanes[i].informer.Bottom() - p.pad
				}
			}
		}
		p.tracks.LayOneWay(top, end)
		s := diagram.PaintTrack(&p.rails, 2, top, end)
		s.Stroke, s.Dash = draw.Soft, [2]float64{2, 5}
	}
	if p.isIntro() {
		p.paintIntroRead(at, words, anchor)
		return
	}
	if e.Op == trace.Annotation { // it came along the track of the writes
		p.branch(pt(at.X-p.token, p.workerY), pt(at.X, p.workerY), at)
	}
	switch {
	case p.isSample:
		p.write(words, anchor, line(draw.Inked(p.say("sample"), draw.Text3)))
	case e.Op != trace.None:
		extra := p.paintReadResult(e, at, p.token+max(words.W/3, words.W-longNameW))
		if words.W -= extra; !p.vertical {
			words.X += extra
		}
		p.write(words, anchor, p.readLabel(e, words.W))
	case hasCache:
		p.Arrow(at.X, at.Y+2, downwards, draw.Neutral, p.token/5)
		p.write(words, anchor, line(grey(p.say("reads"))))
	}
}

// paintReadResult draws a token of at most some width. It returns how far that reaches into the label's room.
func (p controllerPainter) paintReadResult(e *trace.Event, at point, width float64) (extra float64) {
	if e.Op == trace.CacheWait {
		return 0
	}
	c := card{Card: flow.Card{ID: "read:" + draw.Int(int64(e.Seq)), Token: p.fitted(p.readToken(e), width)}}
	if p.wasStale(e) {
		c.Edge = draw.Err
	}
	extra = c.Token.Width(p.token) - p.token
	centre := pt(at.X+extra/2, at.Y)
	if p.vertical {
		centre.X -= extra
	}
	p.put(&c, readPlace, centre, at)
	return extra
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
