package viewer

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// picture is a diagram of the moment at the playhead.
type picture struct {
	shapes  []draw.Shape
	trips   []diagram.Move // only after a step
	w, h    float64
	caption string // with markup
	summary string // for screen readers
}

// phoneLoopHeight leaves room for the notes of objects, px. The page scrolls.
const phoneLoopHeight = 600

// projectionRadius is how many events around the playhead the pipeline diagram replays.
const projectionRadius = 64

func (m *Model) component() trace.ComponentID { return m.a.Controllers[m.controller].Component }

// informers returns the informers that feed the selected controller or that it reads, or all if none feeds it.
// The one that the user or a finding selected is always among them.
func (m *Model) informers() []trace.ComponentID { return m.informersOf(m.controller) }

func (m *Model) informersOf(controller analysis.ControllerID) (list []trace.ComponentID) {
	rec, c := m.a.Rec, &m.a.Controllers[controller]
	feeds, fed := make([]bool, len(rec.Components())), false
	for _, e := range rec.Edges() {
		if e.To == c.Component {
			feeds[rec.ComponentOf(e.Listener)], fed = true, true
		}
	}
	for _, id := range c.Caches {
		feeds[id] = true
	}
	for id, c := range rec.Components() {
		if c.Kind == trace.InformerComponent && (feeds[id] || !fed || id == m.informer) {
			list = append(list, trace.ComponentID(id))
		}
	}
	return list
}

// pipelineInformer returns the selected informer, or else the one behind the explained cause.
func (m *Model) pipelineInformer() trace.ComponentID {
	list := m.informers()
	cause := m.a.Rec.ComponentOf(m.a.Calls[m.a.Causes[m.shownCause()].Call].Listener)
	for _, id := range append([]trace.ComponentID{trace.ComponentID(m.informer), cause}, list...) {
		if slices.Contains(list, id) {
			return id
		}
	}
	return 0
}

// transition returns the first and last event of the transition that contains seq.
func (m *Model) transition(seq uint64) (first, last uint64) {
	rec := m.a.Rec
	continues := func(seq uint64) bool {
		e := rec.Event(seq)
		return e.Flag == 0 && rec.ComponentOf(e.Part) == rec.ComponentOf(rec.Event(seq-1).Part)
	}
	for first = seq; first > 1 && seq-first < projectionRadius && continues(first); first-- {
	}
	for last = seq; last < rec.Len() && last-seq < projectionRadius && continues(last+1); last++ {
	}
	return first, last
}

// momentAt returns the transition that contains seq as a step of the control loop diagram.
func (m *Model) momentAt(seq uint64) loop.Moment {
	first, last := m.transition(seq)
	return loop.Moment{System: m.system, Analysis: m.a, From: first - 1, To: last, Now: m.now(), Run: &m.run}
}

// showMoment opens an event in a diagram. The selected reconcile stays.
func (m *Model) showMoment(seq analysis.Seq) {
	m.playhead, m.following = max(1, min(seq, m.last())), false
	if m.reconcile == 0 {
		m.setPlayhead(m.playhead)
	}
	rec := m.a.Rec
	if id := rec.ComponentOf(rec.Event(uint64(m.playhead)).Part); rec.Components()[id].Kind == trace.InformerComponent {
		m.informer = int(id)
	}
	m.reveal(m.now())
	if m.tab != pipelineTab {
		m.tab = loopTab
	}
}

func (m *Model) clickDiagram(x, y float64) {
	p := &m.picture
	hit, ok := loop.Target(draw.Hit(p.shapes, x*(p.w+2*scene.Margin)-scene.Margin, y*(p.h+2*scene.Margin)-scene.Margin))
	if !ok || m.tab != loopTab {
		return
	}
	if hit.Kind == "open" {
		m.tab, m.informer = pipelineTab, int(hit.Component)
	} else if name, ok := m.a.Rec.Lookup(hit.Key); ok {
		m.setKey(m.a.KeyOf(m.controller, name))
		m.setPlayhead(m.playhead)
	}
}

// draw builds the diagram of the current tab.
func (m *Model) draw(lang string) {
	layout := scene.Wide
	if m.narrow() {
		layout = scene.Phone
	}
	moment := m.momentAt(max(1, m.drawnEvent(uint64(m.playhead), -1)))
	if m.tab == pipelineTab {
		m.drawPipeline(max(moment.To, uint64(m.playhead)), layout, lang)
		// The pipeline has no steps for these events, so its own caption would describe an earlier one.
		switch at := uint64(m.playhead); m.a.Rec.Event(at).Op {
		case trace.CacheList, trace.WriteSend:
			if at == m.drawnEvent(at, -1) || m.reconcile != 0 && m.a.Rec.CauseOf(at) == uint64(m.a.Reconciles[m.reconcile].Start) {
				m.picture.caption = loop.Caption(m.momentAt(at), lang)
			}
		}
		return
	}
	steps := []explain.Step{} // the badges match the Why panel, wherever the playhead is
	if cause := m.shownCause(); cause != 0 {
		steps = explain.New(m.a, lang).Cause(cause)
	}
	view := loop.View{Layout: layout, Lang: lang, Controller: m.component(), Only: true, Key: m.a.KeyName(m.key), Steps: steps}
	view.W, view.H = loop.Size(layout)
	if m.narrow() {
		view.H = phoneLoopHeight
	} else if w := max(loop.MinWideW, m.width-2*scene.Margin); w < view.W { // scaling would shrink the labels
		view.W, view.H = w, view.H*w/view.W
	}
	d := loop.Build(moment, view)
	m.picture = picture{shapes: d.Shapes, w: d.W, h: d.H, caption: loop.Caption(moment, lang), summary: d.Summary()}
	if m.stepped {
		m.picture.trips = d.Trips()
	}
}

// pipelineText replaces the labels that would be false here: a recording does not see inside the API
// server, and a projection counts only the events near the playhead.
func pipelineText(lang string) func(key string, args ...string) string {
	return func(key string, args ...string) string {
		switch key {
		case "stage.server.events":
			return ""
		case "stage.server.none":
			key = "viewer.pipeline.server"
		case "stage.handler.short":
			key = "viewer.pipeline.handler"
		}
		return text.In(lang, key, args...)
	}
}

// loopTokens gives the colours and tags of the control loop to the pipeline of one informer.
type loopTokens struct {
	loop.Moment
	informer trace.ComponentID
}

func (t loopTokens) ObjectKey(key string) string { return t.TokenKey(t.informer, key) }

func (m *Model) drawPipeline(seq uint64, layout scene.Layout, lang string) {
	informer, say := m.pipelineInformer(), pipelineText(lang)
	p := m.system.Project(informer, m.component(), seq, projectionRadius)
	line := model.New(p.Recorder, p.Start, nil)
	line.CutSteps()
	step := tell.StepOf(line, p.Local(seq))
	s := line.At(step)
	view := scene.View{Layout: layout, Plan: scene.All, Text: say, Now: m.now(), Detail: scene.Detail{Recent: true}}
	m.sizer.Outer = loopTokens{m.momentAt(seq), informer}
	view.Options.Sizer = &m.sizer
	if informer == 0 {
		view.Plan = scene.Workqueue
	}
	if key, ok := p.Recorder.Lookup(m.a.KeyName(m.key)); ok && key != 0 {
		view.Focus, view.Detail.Pin = scene.KeyID(s, key), key
	}
	m.picture = picture{}
	teller := tell.Teller{Say: scene.Wording(s, say), Lang: lang, Narrow: m.narrow()}
	if step > line.First() {
		view.Prev = line.At(step - 1)
		m.picture.caption = teller.Caption(tell.Moment{State: s, Line: line, Step: step})
	}
	m.picture.shapes = scene.Build(s, view)
	if m.stepped && view.Prev != nil {
		m.picture.trips = scene.Trips(view.Prev, s, line.Events(step), view)
	}
	m.picture.w, m.picture.h = view.Size()
	m.picture.summary = say("viewer.tab.pipeline") + "."
	for _, card := range teller.Cards(new(tell.Listing), s, m.now(), []string{view.Focus}) {
		m.picture.summary += " " + card
	}
}
