package hostpage

import (
	"encoding/json"
	"math"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/link"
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

// preferredSize returns the iframe's preferred size at its current width. Except in a figure, the controls grow with the
// width, like --u in access.css, at any height. The size is zero if the page has no diagram or sets its own height.
func (a *API) preferredSize() Size {
	w := a.Window
	if a.Hash.Embed && a.Home.Model != nil && w.W > 0 {
		return Size{int(w.W), home.EmbedHeight(w.W)}
	}
	if a.Hash.Embed && a.Shows(a.Tour) && w.W > 0 {
		return Size{int(w.W), tour.EmbedHeight(w.W)}
	}
	isMeasured := w.BoxW > 0 && w.BoxH > 0
	if !a.Hash.Embed || a.Recording() == nil || !isMeasured {
		return Size{}
	}
	if a.Source.ShowsSource() {
		return Size{int(w.W), sourcepanel.EmbedHeight(w.W)}
	}
	if a.IsQuiet() {
		return Size{int(w.W), a.Figure.HeightAt(w.W)}
	}
	if w.W < link.NarrowBelow {
		return Size{int(w.W), link.NarrowHeight}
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

// Sync reports changes to the host page. It sends the preferred size even to a host page that has made no call, because
// the size is not secret and such pages use it for layout.
func (a *API) Sync() {
	if size := a.preferredSize(); size.H > 0 {
		// Ignore a difference of one pixel, which comes from the browser's rounding after a resize.
		if was := a.host.size; size.W != was.W || size.H < was.H-1 || size.H > was.H+1 {
			a.host.size = size
			a.Emit(size)
		}
		defer a.tellHeight() // after "ready" and "step"
	}
	if !a.host.asked || a.Recording() == nil {
		return
	}
	if a.hostRun() != a.host.of {
		a.tellReady(nil)
	}
	if a.hostAt() != a.host.told {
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

// tellReady describes the open page and its run.
func (a *API) tellReady(id json.RawMessage) {
	n := hostNews{Type: "ready", ID: id, ClientGo: upstream.ClientGoVersion, Page: a.Hash.Page, Lang: a.Lang(), Link: a.SharedURL(false)}
	if a.Recording() != nil {
		a.host.of = a.hostRun()
		n.Scenario = a.host.of.lesson
		n.Engine = a.Head().Engine
		n.Queue = a.Head().Queue()
		n.Title = a.Mode().Title()
		if l := a.LessonShown(); l != nil { // the protocol's title starts with the place
			n.Title = stage.Numbered(l.Place(), l.Text(a.Lang(), "title"))
		}
		last := a.Head().Line.Last()
		n.Of = &last
		if run := a.Head().Run; run != nil {
			n.Engines = a.Head().Lesson.Engines
			n.Queues = a.Head().Lesson.Queues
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

// tellHeight reports the preferred height if it has changed.
func (a *API) tellHeight() {
	h := a.host.size.H
	if a.host.asked && h != a.host.high {
		a.host.high = h
		a.tell(hostNews{Type: "resize", Height: h})
	}
}

// tellStep reports the current step and its state.
func (a *API) tellStep(id json.RawMessage) {
	h := a.Recording()
	if h == nil {
		a.tell(hostNews{Type: "step", ID: id})
		return
	}
	a.host.told = a.hostAt()
	at := h.Step
	last := h.Line.Last()
	ms := float64(h.At()) / float64(time.Millisecond)
	_, _, line := a.Mode().Headline()
	n := hostNews{Type: "step", ID: id, Index: &at, Of: &last, T: &ms, Op: h.Line.Step(at).Label, State: hostState(a.Loop.PipelineState()), Narration: text.Plain(line)}
	a.tell(n)
}

// hostState returns the state of the queue, and that of the informer if there is one.
func hostState(s *state.State) map[string]string {
	out := map[string]string{}
	names := []string{"q", "d", "p", "heap"}
	if s.FIFO.Kind != "" {
		names = append(names, "F", "S", "rv", "synced")
	}
	for _, name := range names {
		out[name] = s.View(name, 0, 0)
	}
	return out
}

// tellAnswer reports the user's answer to a question.
func (a *API) tellAnswer(gate string, step, option int) {
	if a.host.asked {
		right := option == 0
		a.tell(hostNews{Type: "predict", Gate: gate, Index: &step, Answer: &option, Correct: &right})
	}
}

// tellResult reports a call's error, or its success if the call has an id.
func (a *API) tellResult(id json.RawMessage, err error) {
	if err != nil {
		a.tell(hostNews{Type: "error", ID: id, Message: sim.PlainText(err.Error())})
	} else if id != nil {
		a.tell(hostNews{Type: "done", ID: id})
	}
}
