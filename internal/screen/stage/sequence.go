package stage

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Sequence shows the run as a sequence diagram in the place of the graph. Only the picture changes: the side panels
// and the scrubber keep following [Stage.Plan].
type Sequence struct {
	*Stage
	graphView string // the link's view before the user switched to the sequence
	graphOf   string // the page and the scenario to which graphView belongs

	checked    filter         // the last one that was compared with its run
	key, lanes string         // those of its words that the run has
	problems   []tell.Problem // of the others
	reported   [2]string      // the link's key and lanes after the previous message

	scroll     int // rows; see stepview.Sequence
	scrolledAt int // the step to which scroll belongs

	// heights caches wholeHeight for each layout, because an embed reports its height after every message.
	heights [scene.Phone + 1]struct {
		key sequenceKey
		h   float64
	}
}

// filter is the link's choice of rows and lanes, with the run that it chooses from.
type filter struct {
	line       *timeline.Timeline
	last       int
	key, lanes string
}

// OffersSequence reports whether the stage can switch between the graph and the sequence.
func (st *Stage) OffersSequence() bool { return st.Detailed() && !st.isCompared() }

// ShowsSequence reports whether the picture is the sequence.
func (st *Stage) ShowsSequence() bool {
	if !st.OffersSequence() {
		return false
	}
	h, view := st.Head(), st.Hash.View
	switch {
	case view == viewname.Sequence && !st.InFigure: // the user's choice holds at a step that has its own view too
	case h.Exercise != nil:
		view = cmp.Or(view, h.Exercise.View)
	case h.Lesson != nil:
		view = h.Lesson.ViewAt(st.LessonStep(), view)
	case h.Base != nil: // the user's own steps keep the view of the step that they leave
		view = h.Base.ViewAt(min(h.Step, h.Told()), view)
	}
	return view == viewname.Sequence
}

// PicturePlan is like Plan, but returns [viewname.Sequence] if that is the picture.
func (st *Stage) PicturePlan() string {
	if st.ShowsSequence() {
		return viewname.Sequence
	}
	return st.Plan()
}

// showGraph writes a part of the graph into the link. "" is the graph's default, which the link must name if the
// scenario would open the sequence.
func (st *Stage) showGraph(plan string) {
	st.Hash.View = plan
	if st.ShowsSequence() {
		st.Hash.View = viewname.Graph
	}
}

// ToggleSequence switches between the graph and the sequence, at the same step.
type ToggleSequence struct{}

func (ToggleSequence) do(sq *Sequence) {
	if !sq.OffersSequence() {
		return
	}
	h := &sq.Hash
	place := h.Page + " " + h.Lesson + " " + h.Exercise + " " + strconv.FormatBool(sq.HasLoop())
	switch {
	case !sq.ShowsSequence():
		sq.graphView, sq.graphOf = h.View, place
		h.View = viewname.Sequence
	case place == sq.graphOf:
		sq.showGraph(sq.graphView)
	default:
		sq.showGraph("")
	}
	h.Zone = ""
	sq.Stop()
	sq.Head().SeekPart(0)
	sq.Inspector.NoCard()
	// The history of an iframe belongs to its host page, and Back must not take an editor to an older text.
	if !h.Embed && !sq.Has().Editor {
		sq.Opening = true // the new link must not replace the one to which Back returns
		sq.URL = sq.CurrentLink()
		sq.Emit(effect.Visit{Hash: sq.URL})
	}
}

// Choice returns the buttons that select the graph or the sequence.
func (sq *Sequence) Choice() *dom.Node {
	option := func(name string, isShown bool) *dom.Node {
		var m screen.Msg = ToggleSequence{}
		if isShown {
			m = screen.Nothing{}
		}
		label := sq.T("view." + name)
		return dom.Button().Type("button").DataSet("act", "show-"+name).Aria("label", label).Aria("pressed", isShown).Title(label+" (g)").
			Body(screen.Icon(name), dom.Span().Text(label)).OnClick(dom.Send(m))
	}
	isShown := sq.ShowsSequence()
	return dom.Div().Class("pictures").Role("group").Aria("label", sq.T("play.view")).
		Hidden(!sq.OffersSequence()).Body(option(viewname.Graph, !isShown), option(viewname.Sequence, isShown))
}

// toggle returns one button in the place of Choice, for the layouts that have no row above the caption.
func (sq *Sequence) toggle() *dom.Node {
	return screen.Press("toggle-sequence", sq.T("view.sequence"), ToggleSequence{}).Aria("pressed", sq.ShowsSequence()).
		Hidden(!sq.OffersSequence() || sq.Layout() != "embed")
}

// selectRow goes to the step of the row whose hit area has an ID, or shows the rows that it counts. It ignores other IDs.
func (sq *Sequence) selectRow(id string) {
	const perRow = 80 // px of the stage, so that about half of the rows stay
	switch rows := max(1, int(sq.Window.BoxH/perRow)); id {
	case sequence.UpID:
		sq.scroll -= rows
		return
	case sequence.DownID:
		sq.scroll += rows
		return
	}
	number, isRow := strings.CutPrefix(id, sequence.StepPrefix)
	step, err := strconv.Atoi(number)
	if !isRow || err != nil || step == sq.Head().Step {
		sq.Quiet = true
		return
	}
	sq.Mode().Seek(step)
}

// Filter returns the key and the lanes with which the sequence is drawn. It leaves out an option that names something
// unknown. The link keeps that option, because a later call can add the key or the worker.
func (sq *Sequence) Filter() (key, lanes string) {
	line := sq.Head().Line
	if f := (filter{line, line.Last(), sq.Hash.Token, sq.Hash.Lanes}); f != sq.checked {
		sq.checked, sq.problems = f, nil
		sq.key = sq.ifKnown(f.key, stepview.Sequence{Key: f.key})
		sq.lanes = sq.ifKnown(f.lanes, stepview.Sequence{Lanes: f.lanes})
	}
	return sq.key, sq.lanes
}

// ifKnown returns the text of the one option in s, or notes a problem and returns "".
func (sq *Sequence) ifKnown(typed string, s stepview.Sequence) string {
	const longestList = 200 // characters
	if typed == "" {
		return ""
	}
	option, value, known := stepview.CheckSequence(sq.Head().Line, s)
	if option == "" {
		return typed
	}
	want := tell.OrDash(text.Visible(tell.Middle(strings.Join(known, ", "), longestList)))
	sq.problems = append(sq.problems, tell.Problem{Key: "link.other", Name: option, Value: route.Short(value), Want: want})
	return ""
}

// Sync reports an unknown key or lane once, and cancels the motions that only a graph has.
func (sq *Sequence) Sync() {
	if !sq.ShowsSequence() {
		return
	}
	if step := sq.Head().Step; step != sq.scrolledAt || sq.Opening {
		sq.scroll, sq.scrolledAt = 0, step
	}
	sq.Filter()
	if words := [2]string{sq.Hash.Token, sq.Hash.Lanes}; words != sq.reported || sq.Opening {
		sq.reported = words
		if sq.Notice() == "" { // another notice is more relevant
			sq.ReportLink(sq.problems)
		}
	}
	if sq.Walked.What != "step" { // only a step forward has rows to reveal
		sq.Walked = Walk{}
	}
}
