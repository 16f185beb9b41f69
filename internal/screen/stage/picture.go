package stage

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Canvas builds the diagram and its motion.
type Canvas struct {
	*Stage
	drawn     [2]drawn   // the pictures that were built last, the newest first
	painted   pictureKey // of the picture that was painted last
	openBoxes [2]bool    // whether that picture showed the inside of the informer, and of the queue
	looked    look       // after the previous message
}

// Picture is the diagram without motion: its shapes, its size in stage pixels and its text alternative.
type Picture struct {
	Shapes []draw.Shape
	W, H   float64
	Title  string
}

// drawn is a cached picture.
type drawn struct {
	key pictureKey
	Picture
	Step diagram.Picture // without the last trip and the keys of another branch
}

// pictureKey is everything that a picture depends on. A page without a picture has the zero key.
type pictureKey struct {
	page        string
	now, before *state.State
	seq         uint64 // a live state grows
	keys        int    // a live state also drops keys
	at          int64
	layout      scene.Layout
	plan        string
	focus       string
	dress       string
	prefs       screen.Prefs
	pin         trace.ID
	adds, gets  float64
	other       *timeline.Branch // the parent branch
	otherAt     int
	engines     string // side by side
	step, part  int    // of a comparison
	boxW, boxH  float64
	reduced     bool
	lookups     bool
	loop        *loop.Diagram
	subject     subject
	controls    pipeline.Controls
	graph       any
	isGuided    bool
	line        lineMoment
	swap        int
	sequence    sequenceKey
}

// sequenceKey is what else a sequence depends on. A graph has the zero key.
type sequenceKey struct {
	stepview.Sequence
	line       *timeline.Timeline
	step, last int
}

func (cv *Canvas) PictureKey() pictureKey {
	s := cv.Shown()
	if s == nil {
		return pictureKey{}
	}
	v := cv.Scene(s)
	k := pictureKey{page: cv.Hash.Page, now: s, before: v.Prev, seq: s.Seq, keys: len(s.Keys), at: v.Now, layout: v.Layout, plan: v.Plan,
		focus: v.Focus, dress: cv.Theme() + " " + cv.Lang(), prefs: cv.Prefs, pin: v.Detail.Pin,
		boxW: cv.Window.BoxW, boxH: cv.Window.BoxH, reduced: cv.IsStill(), loop: cv.Loop.shownLoop(), subject: cv.subject(), controls: v.Options.Controls}
	if v.Layout == scene.Live { // no other layout shows a rate
		k.adds, k.gets = v.Detail.Adds, v.Detail.Gets
	}
	if cv.ShowsGraph() {
		k.at = 0
		k.graph = cv.Stream.GraphKey()
	} else if cv.IsStreaming() && !cv.Stream.Moving() {
		k.at = 0 // what does not move does not depend on the time
	}
	k.isGuided = cv.Has().Guided
	k.lookups = v.Options.Lookups
	k.other, k.otherAt, _ = cv.Comparison.otherBranch()
	if cv.ShowsSequence() { // its band marks the whole step, whichever line of it the listing shows
		h := cv.Head()
		k.sequence = sequenceKey{cv.Sequence.options(v), h.Line, h.Step, h.Line.Last()}
		return k
	}
	k.line = cv.Source.momentOf()
	k.swap = cv.Transport.swapOf()
	if engines := cv.Comparison.Names(); engines != nil {
		k.engines = strings.Join(engines, ",")
		k.step = cv.Head().Step
		k.part = cv.Head().Part
	}
	return k
}

// Spoken returns the picture's text alternative.
func (cv *Canvas) Spoken() string {
	if !cv.Detailed() || cv.Head().Lesson == nil {
		return ""
	}
	return cv.Mode().About()
}

// Focus returns the token that the caption names: the selected key, or else the key that the step is about.
func (cv *Canvas) Focus() string {
	if d := cv.Loop.shownLoop(); d != nil {
		return loop.Hit{Kind: "key", Component: d.Why.Controller, Key: cv.Shown().Text(d.Why.Key)}.ID()
	}
	if h := cv.Head(); h != nil && !cv.IsStreaming() {
		return stepview.Focus(h.Line, h.Step, h.Part, cv.Shown(), cv.Hash.Token, &cv.Listed)
	}
	return stepview.Focus(nil, 0, 0, cv.Shown(), cv.Hash.Token, &cv.Listed)
}

// Zones returns the picture's zones, in the order of their shortcuts.
func (cv *Canvas) Zones() (all []string) {
	pic, _ := cv.Picture()
	return keyboard.Zones(pic.Shapes)
}

// Scene returns the view of a state for the current layout, language and time.
func (cv *Canvas) Scene(s *state.State) scene.View {
	v := scene.View{Plan: cv.PicturePlan(), Text: cv.PlainT, Focus: cv.Focus(), Now: s.At}
	v.Layout = cv.layoutFor(v.Plan)
	cv.Mode().Detail(&v)
	if v.Plan == viewname.Sequence {
		v.Options.W, v.Options.H = cv.Sequence.room(v)
	} else if v.Plan != loop.Plan && !cv.isCompared() {
		if cv.Hash.Token != "" { // the inspected key is a token, also among dots
			v.Detail.Pin, _ = s.Find(cv.Hash.Token)
		}
		v.Subject = cv.subject().named
		v.Options = cv.diagramOptions(v)
	}
	return v
}

// Draw builds and caches the picture. k must be the current PictureKey.
func (cv *Canvas) Draw(k pictureKey) drawn {
	for i, d := range cv.drawn {
		if d.key == k {
			cv.drawn[0], cv.drawn[i] = d, cv.drawn[0]
			return d
		}
	}
	d := drawn{key: k}
	if cv.ShowsGraph() {
		d.Picture = cv.Stream.GraphPicture()
	} else if cv.isCompared() {
		d.Shapes, d.W, d.H = cv.Comparison.comparison(cv.Comparison.Rivals())
	} else if k.plan == viewname.Sequence {
		d.Step = cv.ShownStep().Draw()
		d.Shapes, d.W, d.H = d.Step.Shapes, d.Step.W, d.Step.H
	} else if k.line.isInside {
		d.Step = cv.Source.drawSpan(k.line.Moment, k.line.Moment)
		d.Shapes, d.W, d.H = d.Step.Shapes, d.Step.W, d.Step.H
	} else {
		step := cv.stepView(cv.Shown(), k.subject)
		step.Built = k.loop
		d.Step = step.Draw()
		d.Shapes, d.W, d.H = d.Step.Shapes, d.Step.W, d.Step.H
		if k.swap > 0 {
			d.Shapes = d.Step.Between(0, k.swap).Shapes
		} else if cv.IsStill() && step.Line != nil {
			d.Shapes = d.Step.Still()
		}
		d.Shapes = cv.ghosts(d.Shapes, step.View)
	}
	d.Title = cv.Spoken()
	cv.drawn[1], cv.drawn[0] = cv.drawn[0], d
	return d
}

// Picture returns the current picture. ok is false if the page has none.
func (cv *Canvas) Picture() (pic Picture, ok bool) {
	k := cv.PictureKey()
	if k.page == "" {
		return Picture{}, false
	}
	return cv.Draw(k).Picture, true
}

func (cv *Canvas) DrawnPlan() string { return cv.Head().sizer().Drawn(cv.Plan()) }

func (cv *Canvas) ShownStep() stepview.Step { return cv.stepView(cv.Shown(), cv.subject()) }

// Plan selects the part of the diagram to show.
type Plan struct{ Of string }

func (m Plan) do(cv *Canvas) {
	cv.Hash.View = m.Of
	if h := cv.Head(); h != nil && h.Base != nil && h.Base.View == m.Of {
		cv.Hash.View = "" // the link omits the lesson's default
	}
}

// Tree toggles the view of the heap as an array and a tree.
type Tree struct{}

func (Tree) do(cv *Canvas) {
	switch {
	case cv.Plan() != pipeline.Tree:
		cv.Hash.View = pipeline.Tree
	case cv.Head() != nil && cv.Head().Lesson != nil && cv.Head().Lesson.View == pipeline.Tree:
		cv.Hash.View = pipeline.Heap
	default:
		cv.showGraph("")
	}
	cv.Stop()
}

// Legend returns the colours of the diagram's keys, or nil if there is no diagram.
func (cv *Canvas) Legend() *diagram.Legend {
	switch s := cv.Shown(); {
	case s == nil:
		return nil
	case cv.IsStreaming():
		return cv.Stream.Legend()
	default:
		return cv.Head().sizer().Legend(s.Recorder())
	}
}

// ShowsGraph reports whether the stage shows the Live view's running graph.
func (cv *Canvas) ShowsGraph() bool { return cv.IsStreaming() && cv.Stream.ShowsGraph(cv.Plan()) }

// Forget drops the pictures that were built, because their texts have changed.
func (cv *Canvas) Forget() {
	cv.painted = pictureKey{}
	cv.drawn = [2]drawn{}
}
