package loop

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/wasm/draw"
)

// minText is the size of the smallest text, in px.
const minText = 13

// twoLinesH is the height that two lines of that text need, in px.
const twoLinesH = 28

// thin is the width of the lines that are not the subject, in px.
const thin = 1.5

var dashed = [2]float64{4, 3}

type painter struct {
	draw.Canvas
	*frame
	layout
	items []item
	legs  []leg
	names flow.Names

	emphases []Emphasis
	loud     [][2]int // ranges of shapes that quieten skips
}

// item is an object or a key, which can move between two diagrams.
type item struct {
	id        string
	look      string // differs if the item must be drawn anew
	component trace.ComponentID
	at        point
	from, to  int // its shapes
}

// leg is a part of the loop that events travel along.
type leg struct {
	op        trace.Op          // the event that marks the arrival
	component trace.ComponentID // of that event
	listener  uint16            // for the legs through a handler
	route     route
	badge     point
}

func (p *painter) paint() {
	p.MinText = minText
	p.paintControls()
	p.paintSources()
	for i, r := range p.rows {
		if r.informer != 0 && !p.stopped {
			p.paintInformer(r, p.lanes[i].informer)
			p.emphasise(p.about(handlerPart, r.kind), part{handlerPart, r.kind, ""}, func() { p.paintHandlers(r, p.lanes[i]) })
		}
	}
	if p.stopped {
		p.paintStopped()
	} else if len(p.controllers) > 0 {
		p.paintQueue()
		p.paintReads()
		p.paintReconcile()
		p.paintWrites()
	}
	p.paintBadges()
	p.quieten()
}

// omitted counts the components that are not drawn, or returns "".
func (f *frame) omitted() string {
	var parts []string
	if n := len(f.sources) - len(f.rows); n > 0 {
		parts = append(parts, f.count("more.informers", n))
	}
	if f.moreControllers > 0 {
		parts = append(parts, f.count("more.controllers", f.moreControllers))
	}
	return strings.Join(parts, " · ")
}

func (p *painter) box(r rect, radius float64, fill, stroke draw.Ink, width float64) *draw.Shape {
	return p.Box(r.x, r.y, r.w, r.h, radius, fill, stroke, width)
}

// plainBox is the look of the parts outside the four boxes.
var plainBox = flow.Box{Fill: draw.Plate, Edge: draw.Neutral}

// partBox draws the box of a part in its colours, or outlines it if it is the subject.
func (p *painter) partBox(r rect, look flow.Box, subject bool) *draw.Shape {
	s := look.Paint(&p.Canvas, r.shared())
	if subject {
		p.outline(s)
	}
	return s
}

// opens draws the title of a box that a click opens, unless the view keeps its boxes closed.
func (p *painter) opens(c trace.ComponentID, title func(link string)) {
	if p.view.Closed {
		title("")
		return
	}
	p.As(Hit{Kind: "open", Component: c}.ID(), func() { title(p.say("inside") + " ›") })
}

// title writes the name of a box, and a note at the right if there is room. It returns the rest of the box.
func (p *painter) title(box rect, subject bool, note string, name ...draw.Run) rect {
	pad, size := p.size(12, 7), p.size(20, 15)
	if box.h < p.size(100, 60) {
		size = p.size(16, minText)
	}
	ink := draw.Text
	if subject && (size >= 19 || p.tone == draw.Err || p.tone == draw.Proc) { // green and amber have enough contrast only in large type
		ink = p.tone
	}
	y, room := box.y+size*1.15+p.size(4, 1), box.w-2*pad
	for _, note := range []string{note, note[strings.LastIndexByte(note, ' ')+1:]} {
		isLink := strings.HasSuffix(note, "›")
		if w := draw.TextWidth(note, p.size(14, minText), false, false); note != "" && w+draw.Width(name, size) <= room {
			p.Words(box.right()-pad, y, p.size(14, minText), draw.End, draw.Text2, draw.Regular(note))
			break
		} else if !isLink {
			break
		}
	}
	p.text(box.x+pad, y, size, room+4, ink, name...)
	return box.inset(pad, y-box.y+size*.45, pad, min(pad, box.h/14))
}

// text writes left-aligned text of at most that width.
func (p *painter) text(x, y, size, width float64, ink draw.Ink, runs ...draw.Run) {
	if width >= size {
		p.Fitted(x, y, size, width, draw.Start, ink, runs...)
	}
}

// centred writes text in the middle of r, on two lines if one is too short and there is room.
func (p *painter) centred(r rect, size float64, ink draw.Ink, run draw.Run) {
	at, lines := r.centre(), []string{run.Text}
	if draw.Width([]draw.Run{run}, minText) > r.w {
		if size = minText; r.h >= twoLinesH {
			lines = halves(run.Text)
		}
	} else {
		size = max(min(size, r.w/draw.Width([]draw.Run{run}, 1)), minText)
	}
	for i, line := range lines {
		run.Text = draw.Ellipsis(line, r.w+.01, size, run.Bold, run.Mono)
		p.Words(at.x, at.y+size*.34+14*(float64(i)-float64(len(lines)-1)/2), size, draw.Middle, ink, run)
	}
}

// halves splits a name at the word boundary that is closest to its middle.
func halves(s string) []string {
	if first, second, ok := strings.Cut(s, ", "); ok {
		return []string{first + ",", second}
	}
	best := 0
	for i := 1; i < len(s); i++ {
		boundary := strings.IndexByte(" -/.(", s[i-1]) >= 0 || 'A' <= s[i] && s[i] <= 'Z'
		if boundary && max(i, len(s)-i) < max(best, len(s)-best) {
			best = i
		}
	}
	if best == 0 {
		return []string{s}
	}
	return []string{strings.TrimSpace(s[:best]), s[best:]}
}

// arrow draws a route with a head. Any ink but Neutral makes it stand out.
func (p *painter) arrow(r route, ink draw.Ink) {
	width := p.size(3.5, 2.5)
	if ink == draw.Neutral {
		width = thin
	}
	r, first := slices.Compact(slices.Clone(r)), len(p.Out)
	p.Path(r.pen(), ink, width)
	from, to := r[len(r)-2], r[len(r)-1]
	p.Arrow(to.x, to.y, math.Atan2(to.y-from.y, to.x-from.x)*180/math.Pi, ink, p.size(9, 6)).StrokeWidth = width
	if ink != draw.Neutral {
		p.keepLoud(first)
	}
}

// track groups the shapes that paint draws into an item.
func (p *painter) track(it item, paint func()) {
	it.from = len(p.Out)
	p.As(it.id, paint)
	it.to = len(p.Out)
	p.items = append(p.items, it)
}

// legOf returns the leg on which a step of a cause happened, without its route.
func (p *painter) legOf(step explain.Step) leg {
	switch step.Stage {
	case explain.StageWrite:
		writer := controllerOf(p.Analysis, step.Reconcile)
		if p.controllerIndex(writer) >= 0 && p.write == p.causingWrite() {
			return leg{op: trace.WriteSend, component: writer}
		}
		return leg{op: trace.ServerPut, component: step.Informer}
	case explain.StageWatch:
		if call := &p.Analysis.Calls[p.callsUpTo(uint64(step.Seq))-1]; call.Start == step.Seq && call.Kind == analysis.ByResync {
			return leg{op: trace.StorePut, component: step.Informer} // a resync does not involve the API server
		}
		return leg{op: trace.FIFOPush, component: step.Informer}
	case explain.StagePredicate:
		return leg{op: trace.NoteTake, listener: step.Listener}
	case explain.StageHandler:
		if p.why.Ignored != nil {
			return leg{op: trace.HandlerMap, listener: step.Listener}
		}
		return leg{op: trace.Enqueue, component: p.why.Controller, listener: step.Listener}
	case explain.StageTimer:
		return leg{op: trace.HeapAdd, component: p.why.Controller}
	}
	return leg{op: trace.QueueAdd, component: p.why.Controller}
}

func (l leg) is(other leg) bool {
	return l.op == other.op && l.component == other.component && l.listener == other.listener
}

// inkOf returns the ink of a leg's arrow, which is strong if the numbered chain passes through it.
func (p *painter) inkOf(l leg) draw.Ink {
	for _, step := range p.drawnChain() {
		if p.legOf(step).is(l) || l.op == trace.NoteTake && step.Listener == l.listener {
			return draw.Text
		}
	}
	return draw.Neutral
}

// paintBadges numbers the steps of the chain, as the "Why?" panel does.
func (p *painter) paintBadges() {
	radius := p.size(10, 8)
	for n, step := range p.drawnChain() {
		want := p.legOf(step)
		for i := range p.legs {
			if l := &p.legs[i]; l.is(want) {
				number := strconv.Itoa(n + 1)
				l.badge.y = max(l.badge.y, radius-2)
				p.track(item{id: "badge:" + number, at: l.badge}, func() {
					p.Disc(l.badge.x, l.badge.y, radius, draw.Text, draw.None, 0)
					p.Words(l.badge.x, l.badge.y+4.2, minText, draw.Middle, draw.Bg, draw.Bold(number))
				})
				l.badge.x -= 2*radius + 2
				break
			}
		}
	}
}
