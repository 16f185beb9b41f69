package stage

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scrubber"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Scrubber is the timeline below the diagram.
type Scrubber struct {
	*Stage
	First  int          // the step before the first cell
	Shapes []draw.Shape // as last drawn
	long   longStory
	synced scrubKey // after the previous message
}

// Biography returns the scrubber's contents for a width.
func (sb *Scrubber) Biography(width float64) scrubber.Bio {
	h := sb.Head()
	b := scrubber.Bio{W: width, H: sb.ScrubHeight(), Text: sb.T}
	first, last := h.Line.First(), h.Line.Last()
	if h.Session != nil {
		first = max(first, min(h.Step, last-maxBiography))
	}
	sb.First = first
	if !sb.mini() {
		legend := h.sizer().Legend(h.Whole.Recorder())
		b.Ink, b.Label = legend.Ink, legend.Label
	}
	b.Total = last - first
	b.Now = h.Step - first
	switch viewname.Around(sb.Plan()) {
	case pipeline.Heap:
		b.Rows = scrubber.RowsBars
	case pipeline.Store:
		b.Rows = scrubber.RowsIndex
	case pipeline.FIFO:
		b.Rows = scrubber.RowsObjects
		if l := sb.Head().Lesson; l != nil && l.View == pipeline.Store && sb.Hash.View == "" {
			b.Rows = scrubber.RowsIndex
		}
	case pipeline.All:
		b.Rows = scrubber.RowsAll
		if h.Run != nil && !b.Long() {
			b.Rows = scrubber.RowsSeconds
			b.Times, b.Writes = tell.Writes(h.Line)
		}
	}
	if sb.isCompared() || h.Whole.Structure.Name != "" { // their stores differ, or there is no API server
		b.Rows = scrubber.RowsNone
		b.H = min(b.H, bareScrub)
	}
	switch {
	case b.Long():
		b.States = []*state.State{h.Whole}
	case b.Rowless(h.Whole): // sixty states of 10,000 keys each would take a second
		b.States = slices.Repeat([]*state.State{h.Whole}, b.Now+1)
	default:
		for n := first; n < h.Step; n++ {
			b.States = append(b.States, h.Line.At(n))
		}
		b.States = append(b.States, h.Whole)
	}
	if h.Session != nil {
		sb.addPartings(&b, first)
	}
	if b.Crowded(h.Whole) {
		for n := first; n <= last; n++ {
			b.Lengths = append(b.Lengths, h.Line.Step(n).Queue)
		}
	}
	if b.Long() {
		sb.long.tell(&b, h, sb.Lang(), first, last)
		if b.Now > 0 {
			b.Labels[b.Now-1] = sb.Teller().Step(sb.Here(), h.Step)
		}
		return b
	}
	for n := first + 1; n <= last; n++ {
		b.Labels = append(b.Labels, sb.Teller().Step(sb.Here(), n))
		b.Gates = append(b.Gates, h.Run != nil && h.Run.Steps[n].Gate != nil)
	}
	return b
}

// maxBiography is how many steps the scrubber of a playground shows, the newest ones.
const maxBiography = 60

// longStory caches the scrubber's data for a long run, which is the same at every step.
type longStory struct {
	line        *timeline.Timeline
	lang        string
	first, last int
	lengths     []int
	labels      []string // of the steps that were shown
	gates       []bool
}

// tell fills in b for a run with more steps than fit.
func (l *longStory) tell(b *scrubber.Bio, h *Playhead, lang string, first, last int) {
	hasSameSteps := l.line == h.Line && l.first == first && l.last == last
	if !hasSameSteps || l.lang != lang {
		*l = longStory{line: h.Line, lang: lang, first: first, last: last, labels: make([]string, last-first)}
		for n := first; n <= last; n++ {
			l.lengths = append(l.lengths, h.Line.Step(n).Queue)
		}
		if h.Run != nil {
			for n := first + 1; n <= last; n++ {
				l.gates = append(l.gates, h.Run.Steps[n].Gate != nil)
			}
		}
	}
	b.Lengths = l.lengths
	b.Labels = l.labels
	b.Gates = l.gates
}

// bareScrub is the height of a scrubber with only markers and labels, in px.
const bareScrub = 56

// mini reports whether the scrubber has only markers: in an embed, or if a phone needs the room for commands.
func (sb *Scrubber) mini() bool {
	return sb.Layout() == "embed" || sb.Layout() == "phone" && sb.Has().Commands
}

// ScrubHeight returns the scrubber's height in px.
func (sb *Scrubber) ScrubHeight() float64 {
	switch {
	case sb.mini():
		return 44
	case sb.Layout() == "phone", sb.IsStreaming():
		return 84
	}
	return 104
}

// scrubKey is everything that the scrubber depends on.
type scrubKey struct {
	page, layout, plan, dress string
	prefs                     screen.Prefs
	line                      *timeline.Timeline
	first, last, step         int
	futures, branch           int
	engines                   bool
	width, height             float64
	live                      any
	loop                      *loop.Diagram
}

func (sb *Scrubber) scrubKey() scrubKey {
	if !sb.Playing() {
		return scrubKey{}
	}
	k := scrubKey{page: sb.Hash.Page, layout: sb.Layout(), plan: sb.Plan(), dress: sb.Theme() + " " + sb.Lang(), prefs: sb.Prefs, width: sb.Window.W, height: sb.Window.H, engines: sb.isCompared()}
	if sb.IsStreaming() {
		k.live = sb.Stream.ScrubKeyFor(sb.Plan())
		return k
	}
	h := sb.Head()
	k.loop = sb.Loop.shownLoop()
	k.line = h.Line
	k.first = h.Line.First()
	k.last = h.Line.Last()
	k.step = h.Step
	if h.Session != nil {
		k.futures = len(h.Session.Branches())
		k.branch = h.Session.Shown()
	}
	return k
}

// ScrubHit is a click on the scrubber. ID is "" if it hit no shape.
type ScrubHit struct {
	ID       string
	X, Width float64
}

func (m ScrubHit) do(sb *Scrubber) {
	if sb.Head() == nil {
		return
	}
	if n, ok := strings.CutPrefix(m.ID, "step:"); ok {
		if i, err := strconv.Atoi(n); err == nil {
			sb.Mode().Seek(sb.First + i)
		}
	} else if m.X < 40 {
		sb.Mode().Seek(sb.Head().Line.First())
	}
}

// Draw returns the scrubber's shapes and height for a width, in px.
func (sb *Scrubber) Draw(width float64) (shapes []draw.Shape, height float64) {
	switch {
	case !sb.Playing() || width <= 0:
		return nil, 0
	case sb.IsStreaming():
		return sb.Stream.ScrubberFor(sb.Plan(), width, sb.ScrubHeight()), sb.ScrubHeight()
	case sb.HasLoop() && !sb.mini():
		return sb.loopTimeline(width), sb.ScrubHeight()
	}
	if branch := sb.Head(); sb.InTurn() && sb.mini() { // the branch ends with its action, so the lesson would look finished
		sb.SetHead(sb.Detour.Lesson)
		defer sb.SetHead(branch)
	}
	b := sb.Biography(width)
	if sb.mini() {
		return scrubber.Mini(b), b.H
	}
	return scrubber.Biography(b), b.H
}

func (sb *Scrubber) loopTimeline(width float64) []draw.Shape {
	h := sb.Head()
	sb.First = h.Line.First()
	steps := loopplay.TimelineSteps(h.Line, h.Lesson, h.Run, h.Step, sb.Lang())
	return sb.Loop.Panel().Diagram.Timeline(steps, width, sb.ScrubHeight())
}

// addPartings adds the current branch's forks to b, whose cells start after step first. Only the parent branch is drawn
// with its steps.
func (sb *Scrubber) addPartings(b *scrubber.Bio, first int) {
	s := sb.Head().Session
	own := s.Branch()
	add := func(i, step int, long bool) {
		if step < first {
			return
		}
		l := scrubber.Parting{Step: step - first, Steps: s.Branches()[i].Last() - first, ID: "future:" + strconv.Itoa(i), Name: sb.Comparison.BranchName(i), Long: long}
		b.Partings = append(b.Partings, l)
		if long {
			b.Total = max(b.Total, l.Steps)
		}
	}
	b.Last = b.Total
	if own.Parent >= 0 {
		add(own.Parent, own.Step, true)
	}
	for i, other := range s.Branches() {
		if other.Parent == s.Shown() {
			add(i, other.Step, false)
		}
	}
}

const ScrubID = "scrub"

// view returns the clickable drawing, and a range input for keyboards and screen readers.
func (sb *Scrubber) view(hasActions bool) *dom.Node {
	return dom.Div().Class("scrub").OnClick(func(e dom.Event) dom.Msg {
		box := browser.Element(ScrubID).Call("getBoundingClientRect")
		u := sb.Unit()
		x, y := (e.Get("clientX").Float()-box.Get("left").Float())/u, (e.Get("clientY").Float()-box.Get("top").Float())/u
		return ScrubHit{ID: draw.Hit(sb.Shapes, x, y), X: x, Width: box.Get("width").Float() / u}
	}).Body(
		dom.Div().ID(ScrubID).Style("position", "absolute").Style("inset", "0").Aria("hidden", true),
		dom.Small().Hidden(sb.Transport.embedTitle() == "").Text(sb.Transport.embedTitle()),
		sb.Shell.Part("scrub", sb.spanKey, func() *dom.Node { return sb.scrubInput(hasActions) }),
	)
}

func (sb *Scrubber) scrubInput(hasActions bool) *dom.Node {
	first, last, at := sb.Mode().Span()
	label := "page.scrub"
	if sb.IsStreaming() {
		label = "live.scrub"
	}
	return dom.Input().Type("range").DataSet("act", "scrub").Hidden(hasActions && first == last).Min(first).Max(last).Step(1).Value(strconv.Itoa(at)).DataSet("at", at).Aria("label", sb.T(label)).
		Aria("valuetext", sb.T("page.stepOf", "n", strconv.Itoa(at), "of", strconv.Itoa(last))).
		OnInput(screen.Number(func(v float64) screen.Msg { return Seek{N: int(v)} }))
}

func (sb *Scrubber) spanKey() any {
	first, last, at := sb.Mode().Span()
	return [...]int{first, last, at}
}

// Sync asks for a new drawing if the last message has changed the scrubber.
func (sb *Scrubber) Sync() {
	key := sb.scrubKey()
	if key != sb.synced && key != (scrubKey{}) {
		sb.Emit(effect.Scrub{})
	}
	sb.synced = key
}
