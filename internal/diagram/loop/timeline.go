package loop

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Steps describes the axis of a timeline.
type Steps struct {
	Ends      []uint64 // the last event of each step, starting with step 0
	Questions []bool   // by step: a question comes before it; can be nil
	Times     []int64  // by step: the time at its end, in ns; can be nil
	Chapters  []string // by step: the title of the chapter that it starts, or ""; can be nil
	Current   int
}

// Limits on the shapes of a timeline.
const (
	maxLinks   = 48
	maxTargets = 400
)

type timeline struct {
	draw.Canvas
	*frame
	Steps
	axis
	area  rect
	lines []timelineRow
}

// timelineRow holds the events of an informer, or the reconciles of a controller or of one of its keys.
type timelineRow struct {
	name      string
	short     string // replaces name if that does not fit
	component trace.ComponentID
	key       trace.ID
}

// Timeline draws the cache events and reconciles up to the diagram's moment. A thin line leads from a write
// to its event, and a curve from an event to the reconcile that it caused. Step n has the ID "step:n".
func (d *Diagram) Timeline(steps Steps, w, h float64) []draw.Shape {
	left := min(w*.3, 150)
	t := &timeline{frame: d.frame, Steps: steps, area: between(left, 0, w-8, h-24)}
	t.MinText = minText
	t.Out = t.Run.scratch[0][:0]
	t.measure()
	if len(t.restarts) > 0 {
		t.area = t.area.Inset(layout.Insets{Top: 14})
	}
	t.chooseRows(int(t.area.H / 14))
	for _, r := range t.lines {
		left = max(left, draw.TextWidth(r.short, minText, false, false)+10)
	}
	if left > t.area.X { // the axis gives way to the names
		t.area, t.axis = between(left, t.area.Y, max(left+1, t.area.Right()), t.area.Bottom()), axis{}
		t.measure()
	}
	t.paintJumps(h)
	t.paintRestarts()
	for i, r := range t.lines {
		y := band(t.area, i, len(t.lines)).Centre().Y
		if draw.TextWidth(r.name, minText, false, false) > left-10 {
			r.name = r.short
		}
		if r.key != 0 { // for the page, which marks the row of the key under the pointer
			t.Box(0, y-7, t.area.Right(), 14, 0, draw.None, draw.None, 0).Key = t.dot(r.component, r.key).Key
		}
		t.Words(0, y+4, minText, draw.Start, draw.Text2, draw.Regular(r.name))
		t.Line(left, y, t.area.Right(), y, draw.Line, 1)
	}
	t.paintLinks()
	t.paintReconciles()
	t.paintEvents()
	t.paintAxis(h)
	t.Run.scratch[0] = t.Out
	return slices.Clone(t.Out)
}

func (t *timeline) chooseRows(room int) {
	a := t.Analysis
	for _, r := range t.rows {
		if r.informer != 0 && len(t.lines)+len(t.controllers) < room {
			t.lines = append(t.lines, timelineRow{name: t.say("timeline.events", "kind", t.name(r.kind)), short: t.name(r.kind), component: r.informer})
		}
	}
	for _, c := range t.controllers {
		keys := a.Controllers[a.ControllerOf(c.id)].Keys
		if len(t.controllers) > 1 || len(keys) == 0 || len(t.lines)+len(keys) > room {
			name := t.nameOf(c.id)
			t.lines = append(t.lines, timelineRow{name: t.say("timeline.controller", "name", name), short: name, component: c.id})
			continue
		}
		for _, key := range keys {
			name := t.label(a.Keys[key].Name)
			t.lines = append(t.lines, timelineRow{t.say("timeline.key", "key", name), name, c.id, a.Keys[key].Name})
		}
	}
}

// same reports whether two components are one, or its instances in two runs of a simulated manager.
func (t *timeline) same(a, b trace.ComponentID) bool {
	all := t.rec.Components()
	return a == b || t.simulated && all[a].Kind == all[b].Kind && all[a].Name == all[b].Name
}

// row returns the index and the centre line of a row, or -1.
func (t *timeline) row(component trace.ComponentID, key trace.ID) (int, float64) {
	for i, r := range t.lines {
		if t.same(r.component, component) && (r.key == 0 || r.key == key) {
			return i, band(t.area, i, len(t.lines)).Centre().Y
		}
	}
	return -1, 0
}

func (t *timeline) reconcileRow(id analysis.ReconcileID) (int, float64) {
	return t.row(controllerOf(t.Analysis, id), t.Analysis.Keys[t.Analysis.Reconciles[id].Key].Name)
}

func (t *timeline) past(seq analysis.Seq) bool { return seq != 0 && uint64(seq) <= t.To }

// paintLinks draws the newest links, and skips those that are too short to see.
func (t *timeline) paintLinks() {
	a, limit := t.Analysis, len(t.Out)+maxLinks
	previous := point{}
	for id := len(a.Causes) - 1; id > 0 && len(t.Out) < limit; id-- {
		cause := &a.Causes[id]
		change, start := &a.Changes[a.Calls[cause.Call].Change], a.Reconciles[cause.Reconcile].Start
		from, y0 := t.row(change.Informer, 0)
		to, y1 := t.reconcileRow(cause.Reconcile)
		if from < 0 || to < 0 || !t.past(start) {
			continue
		}
		x0, x1 := t.x(change.Seq), t.x(start)
		if x1-x0 > 3 && (max(previous.X-x0, x0-previous.X) > 3 || max(previous.Y-x1, x1-previous.Y) > 6) {
			t.Path(draw.From(x0, y0).Q(x1, y0, x1, y1-6), draw.Dirty, 1.25)
			previous = pt(x0, x1)
		}
	}
}

func (t *timeline) paintReconciles() {
	drawn := make([]float64, len(t.lines)) // the right end of each row's bars
	for id := range t.Analysis.Reconciles {
		r := &t.Analysis.Reconciles[id]
		i, y := t.reconcileRow(analysis.ReconcileID(id))
		if i < 0 || !t.past(r.Start) {
			continue
		}
		x0, x1, ink := max(t.x(r.Start), drawn[i]), t.playhead(), draw.Proc
		if t.past(r.End) {
			x1 = t.x(r.End)
			if slices.Contains([]analysis.Outcome{analysis.Failed, analysis.Terminal, analysis.Panicked}, r.Outcome) {
				ink = draw.Err
			}
		}
		if x1 < x0 {
			continue
		}
		w := max(x1-x0, 2)
		t.Box(x0, y-7, w, 14, min(2, w/2), ink, draw.None, 0)
		drawn[i] = x0 + w + 1
		number := strconv.Itoa(int(r.Number))
		if ink == draw.Err {
			number += " ×"
		}
		if draw.TextWidth(number, minText, true, false)+6 <= w {
			t.Words(x0+4, y+4.5, minText, draw.Start, draw.Bg, draw.Bold(number))
		}
	}
}

func (t *timeline) paintEvents() {
	a, drawn := t.Analysis, make([]float64, len(t.lines))
	for id := range a.Changes {
		change := &a.Changes[id]
		i, y := t.row(change.Informer, 0)
		if i < 0 || !t.past(change.Seq) || t.x(change.Seq) < drawn[i]+5 {
			continue
		}
		drawn[i] = t.x(change.Seq)
		write, _ := a.Writer(analysis.ChangeID(id))
		if from, y0 := t.reconcileRow(a.Writes[write].Reconcile); from >= 0 {
			t.Line(t.x(a.Writes[write].Sent), y0-6, drawn[i], y, draw.Neutral, 1)
		}
		t.dot(change.Informer, change.Object).Paint(&t.Canvas, pt(drawn[i], y), 8)
	}
}

func (t *timeline) playhead() float64 {
	if t.To < t.Ends[t.Current] {
		return t.x(analysis.Seq(t.To))
	}
	return t.stepX(t.Current)
}

// paintAxis draws a tick and a click target for each step, and the playhead.
func (t *timeline) paintAxis(h float64) {
	y, stride := t.axisY(), len(t.Ends)/maxTargets+1
	for n := len(t.Ends) - 1; n >= 0; n -= stride {
		x, ink := t.stepX(n), draw.Soft
		before, after := t.stepX(n-stride), t.stepX(n+stride)
		if n <= t.Current {
			ink = draw.Text
		}
		if n < len(t.Questions) && t.Questions[n] {
			t.Path(draw.From(x, y-5).To(x+5, y).To(x, y+5).To(x-5, y).Close(), ink, 1).Fill = ink
		} else if max(x-before, after-x) >= 6 {
			t.Line(x, y-3, x, y+3, ink, 1.5)
		}
		left, right := min((before+x)/2, x), (x+after)/2
		if n-stride < 0 {
			left -= 8
		}
		if n == len(t.Ends)-1 {
			right += 8
		}
		t.Box(left, 0, right-left, h, 0, draw.None, draw.None, 0).ID = "step:" + strconv.Itoa(n)
	}
	t.Line(t.playhead(), t.area.Y, t.playhead(), y+5, draw.Text, 2)
	now := draw.Bold(draw.Exact(t.Now))
	t.Words(0, h-4, minText, draw.Start, draw.Text, firstFitting(t.area.X-10, line(grey(t.say("timeline.clock")+" "), now), line(now))...)
}
