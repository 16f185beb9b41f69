package hostpage

import (
	"encoding/json"
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/text"
)

// tell posts a message.
func (a *API) tell(n hostNews) {
	n.Protocol = Protocol
	text, err := json.Marshal(n)
	if err != nil {
		panic("player: cannot encode a message for the host page as JSON: " + err.Error()) // strings and numbers
	}
	a.Emit(Post{string(text)})
}

// natural is how large a frame of this width would like to be. What stands around the picture grows with the width, as
// --u in access.css, whatever the height is now. The zero Size is that of a page that has no picture, or takes the height
// that it needs.
func (a *API) natural() Size {
	w := *a.Window
	if a.Hash.Embed && a.Home.Model != nil && w.W > 0 {
		return Size{int(w.W), home.EmbedHeight(w.W)}
	}
	if !a.Hash.Embed || a.Recording() == nil || w.BoxW <= 0 || w.BoxH <= 0 {
		return Size{}
	}
	if a.Source.ShowsSource() {
		return Size{int(w.W), sourcepanel.EmbedHeight(w.W)}
	}
	v := a.Canvas.Scene(a.Shown())
	v.Options = pipeline.Options{} // the natural size must not depend on the frame's
	wide, high := v.Size()
	if a.Comparison.Names() != nil {
		pic, _ := a.Canvas.Picture()
		wide, high = pic.W, pic.H
	}
	grows := max(1, w.W/640) / a.Unit()
	width := w.W - (w.W-w.BoxW)*grows
	return Size{int(w.W), int(math.Ceil((w.H-w.BoxH)*grows + width*(high+2*scene.Margin)/(wide+2*scene.Margin)))}
}

// Sync tells the host page what has changed since it was told last. How large the frame would like to be is told to
// whoever shows it: it is no secret, and hosts that never ask make room by it.
func (a *API) Sync() {
	if size := a.natural(); size.H > 0 {
		// A pixel more or less is what a browser's rounding makes of a frame that has just been given what it wants.
		if was := a.host.size; size.W != was.W || size.H < was.H-1 || size.H > was.H+1 {
			a.host.size = size
			a.Emit(size)
		}
		defer a.tellHeight() // after what it is of
	}
	if !a.host.asked || a.Recording() == nil {
		return
	}
	if of := a.hostRun(); of != a.host.of {
		a.tellReady(nil)
	}
	if at := a.hostAt(); at != a.host.told {
		a.tellStep(nil)
		if h := a.Recording(); h.Run != nil && h.Run.Steps[h.Step].Marker {
			n := h.Step
			a.tell(hostNews{Type: "marker", Index: &n, Marker: h.Run.Steps[n].Beat})
		}
	}
}

func (a *API) hostRun() hostRun {
	r := hostRun{a.Hash.Page, "", a.Head().Engine, a.Head().Queue(), a.Lang()}
	if l := a.LessonShown(); l != nil {
		r.lesson = l.ID
	}
	return r
}

func (a *API) hostAt() hostAt { return hostAt{a.Head().Step, a.Head().Line, a.Lang()} }

// tellReady says what is shown.
func (a *API) tellReady(id json.RawMessage) {
	n := hostNews{Type: "ready", ID: id, ClientGo: scenarios.ClientGo, Page: a.Hash.Page, Lang: a.Lang(), Link: a.Address(false)}
	if a.Recording() != nil {
		a.host.of = a.hostRun()
		n.Scenario, n.Engine, n.Queue, n.Title = a.host.of.lesson, a.Head().Engine, a.Head().Queue(), a.Mode().Title()
		if l := a.LessonShown(); l != nil { // the protocol's title starts with the place
			n.Title = stage.Numbered(l.Place(), l.Text(a.Lang(), "title"))
		}
		last := a.Head().Line.Last()
		n.Of = &last
		if run := a.Head().Run; run != nil {
			n.Engines, n.Queues = a.Head().Lesson.Engines, a.Head().Lesson.Queues
			for i, st := range run.Steps {
				n.Steps = append(n.Steps, st.Label)
				if st.Marker {
					n.Markers = append(n.Markers, i)
				}
			}
		}
	}
	a.tell(n)
	if id != nil && a.Recording() != nil && a.hostAt() != a.host.told {
		a.tellStep(nil)
	}
	if id != nil {
		a.tellHeight()
	}
}

// tellHeight says how high the frame would like to be.
func (a *API) tellHeight() {
	if h := a.host.size.H; a.host.asked && h != a.host.high {
		a.host.high = h
		a.tell(hostNews{Type: "resize", Height: h})
	}
}

// tellStep says where the playhead is, and what is so there.
func (a *API) tellStep(id json.RawMessage) {
	h := a.Recording()
	if h == nil {
		a.tell(hostNews{Type: "step", ID: id})
		return
	}
	a.host.told = a.hostAt()
	at, last, ms := h.Step, h.Line.Last(), float64(h.At())/float64(time.Millisecond)
	_, _, line := a.Mode().Headline()
	n := hostNews{Type: "step", ID: id, Index: &at, Of: &last, T: &ms, Op: h.Line.Step(at).Label, State: hostState(a.Loop.PipelineState()), Narration: text.Plain(line)}
	a.tell(n)
}

// hostViews are the parts of the state that the host page is told, those of an informer where there is one.
var hostViews = struct{ queue, informer []string }{[]string{"q", "d", "p", "heap"}, []string{"F", "S", "rv", "synced"}}

func hostState(s *state.State) map[string]string {
	out := map[string]string{}
	names := hostViews.queue
	if s.FIFO.Kind != "" {
		names = append(slices.Clone(names), hostViews.informer...)
	}
	for _, name := range names {
		out[name] = s.View(name, 0, 0)
	}
	return out
}

// tellAnswer says what was answered to a question.
func (a *API) tellAnswer(gate string, step, option int) {
	if a.host.asked {
		right := option == 0
		a.tell(hostNews{Type: "predict", Gate: gate, Index: &step, Answer: &option, Correct: &right})
	}
}

// tellLoaded answers the host page's call "load" once its text has been converted.
func (a *API) tellLoaded(id json.RawMessage, err error) {
	if err != nil {
		a.tell(hostNews{Type: "error", ID: id, Message: sim.PlainText(err.Error())})
	} else if id != nil {
		a.tell(hostNews{Type: "done", ID: id})
	}
}
