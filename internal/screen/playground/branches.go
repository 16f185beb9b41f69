package playground

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Branches are the other ways in which the session went on from a step.
type Branches struct{ *Page }

type (
	// Branch turns to another future at the same number of steps; Drop throws the shown one away.
	Branch struct{ I int }
	Drop   struct{}
	Redo   struct{}
)

// forkOn leaves the same lesson at the same step on another of its queues, and carries out there what was done.
func (br *Branches) forkOn(queue string) {
	h := br.Head()
	br.rest()
	br.Hash.Compare, br.Hash.Queue, br.Hash.Step, br.Hash.If = "", queue, h.Step, br.futuresOn(sim.PriorityQueue) // as they were meant
	if br.beginPlay(true); br.Head() == nil {
		return
	}
	br.Head().Speed, br.Hash.If = h.Speed, br.futures()
	if br.ranked() && br.Notice() == "" {
		br.Say(tell.Message("queues.ranked"), false)
	}
}

func (m Branch) do(br *Branches) { br.showBranch(m.I) }

func (br *Branches) showBranch(i int) {
	h := br.Head()
	if h == nil || h.Session == nil || i == h.Session.Shown() {
		return
	}
	br.rest()
	h.Session.Show(i)
	h.Follow(h.Step)
}

func (Drop) do(br *Branches) {
	h := br.Head()
	if h == nil || h.Session == nil || h.Session.Branch().Parent < 0 {
		return
	}
	b := h.Session.Branch()
	notice, bad := br.Said, br.Bad
	br.rest()
	br.Say(notice, bad)
	h.Session.Delete(h.Session.Shown())
	h.Follow(min(h.Step, b.Step))
}

func (Redo) do(br *Branches) {
	if br.Head() != nil && br.Head().Session != nil {
		br.rewind(func() (int, error) { return br.Head().Session.Redo(br.Head().Step) })
	}
}

func (br *Branches) rewind(do func() (int, error)) {
	br.Stop()
	br.Head().Playing = false
	at, err := do()
	if err != nil {
		br.Say(screen.Unable(err), true)
		return
	}
	br.rest()
	br.Head().Follow(at)
}

// LessonLink leads back to the lesson, to the step and the view that were left.
func (br *Branches) LessonLink() string {
	h := *br.Hash
	h.Page, h.Inline, h.If, h.Token, h.Step = "lesson", "", "", "", min(br.Head().Step, br.Head().Told())
	h.View, h.Compare = "", ""
	if l := scenarios.Find(br.Left.Lesson); br.Left.Lesson == br.Head().Base.ID || l != nil && l == br.Head().Base.On(l.Queue()) {
		h.View, h.Compare = br.Left.View, br.Left.Compare
	}
	return h.String()
}

// seekFuture turns to the future whose mark was hit on the scrubber.
func (br *Branches) seekFuture(id string) bool {
	rest, ok := strings.CutPrefix(id, "future:")
	if !ok || br.Head().Session == nil {
		return false
	}
	branch, step, _ := strings.Cut(rest, ":")
	i, err1 := strconv.Atoi(branch)
	n, err2 := strconv.Atoi(step)
	if err1 != nil || err2 != nil {
		return false
	}
	br.showBranch(i)
	br.Mode().Seek(br.Scrubber.First + n)
	return true
}

// maxDifferences bounds the list of what is otherwise in the other future.
const maxDifferences = 4

// differs lists what is otherwise in the future that was left.
func (br *Branches) differs() []tell.Difference {
	there, moment, _, _, _, ok := br.Comparison.Other()
	if !ok {
		return nil
	}
	return tell.Differences(br.Head().Whole, there, br.Head().At(), moment, br.T)
}

// history returns Redo, and the controls that concern the whole session.
func (br *Branches) history() *dom.Node {
	pl := br.Head()
	s := pl.Session
	button := func(act, label string, off bool, m screen.Msg) *dom.Node {
		return dom.Button().Type("button").DataSet("act", act).Disabled(off).Text(label).OnClick(dom.Send(m))
	}
	tools := []*dom.Node{button("redo", br.T("fork.redo"), !s.CanRedo(), Redo{}), button("save", br.T("save.button"), false, screen.Take{What: "iq"})}
	if pl.Base == nil {
		tools = append(tools, br.Files.Chooser(), br.actions.StartOver())
	}
	if pl.Line.Last() == 0 { // after that, the toolbar has it
		tools = append(tools, br.Explorer.OrdersButton())
	}
	tools = append(tools, br.Transport.SpeedControl())
	return dom.Section().Class("fork").Body(dom.Div().Class("tools").Role("group").Aria("label", br.T("fork.history")).Body(tools...))
}

// futuresPanel is what there is to know of the others. It stands below the commands, which stay
// where they are when a future begins.
func (br *Branches) futuresPanel() *dom.Node {
	text := br.forkText()
	return dom.Section().Class("fork").Body(
		br.branchSwitch(),
		dom.P().DataSet("role", "fork").Hidden(text == nil).Body(text...),
		br.differenceList(),
	)
}

func (br *Branches) branchSwitch() *dom.Node {
	s := br.Head().Session
	if len(s.Branches()) < 2 {
		return dom.Div().Hidden(true)
	}
	out := []*dom.Node{dom.Span().Class("lab").Text(br.T("fork.futures"))}
	for i, b := range s.Branches() {
		out = append(out, dom.Button().Type("button").DataSet("branch", strconv.Itoa(i)).Aria("pressed", i == s.Shown()).Title(b.Name).
			Text(br.Comparison.BranchName(i)).OnClick(dom.Send(Branch{I: i})))
	}
	if s.Shown() > 0 {
		out = append(out, dom.Button().Type("button").DataSet("act", "drop").Aria("label", br.T("fork.drop", "name", br.Comparison.BranchName(s.Shown()))).
			Title(br.T("fork.drop", "name", br.Comparison.BranchName(s.Shown()))).Text("×").OnClick(dom.Send(Drop{})))
	}
	return dom.Div().Class("tools").Role("group").Aria("label", br.T("fork.futures")).Body(out...)
}

// forkText says where the shown future left, or what a command here would do.
func (br *Branches) forkText() []*dom.Node {
	pl := br.Head()
	s := pl.Session
	b := s.Branch()
	step := strconv.Itoa(pl.Step)
	switch {
	case b.Parent >= 0 && pl.Step >= b.Last():
		return []*dom.Node{dom.B().Text(text.Visible(b.Name)), dom.Text(" " + br.T("fork.leaves", "name", br.Comparison.BranchName(b.Parent), "n", strconv.Itoa(b.Step)))}
	case pl.Step < b.Last() || pl.Base != nil && s.Shown() == 0:
		return []*dom.Node{dom.Text(br.T("fork.here", "n", step))}
	}
	return nil
}

// differenceList says in words what the ghosts show, to ear as to eye.
func (br *Branches) differenceList() *dom.Node {
	all := br.differs()
	_, _, there, at, ended, ok := br.Comparison.Other()
	box := dom.Div().Class("apart").Aria("live", "polite")
	if !ok {
		return box.Hidden(true)
	}
	here := br.T("fork.this")
	var items []*dom.Node
	for _, d := range all[:min(len(all), maxDifferences)] {
		items = append(items, dom.Dt().Text(tell.Middle(text.Visible(d.Key), 18)), dom.Dd().Body(
			dom.Span().Class("ghost").Text(br.T("fork.side", "name", there, "place", d.There)), dom.Text(" · "+br.T("fork.side", "name", here, "place", d.Here))))
	}
	if !ended || br.Head().Step <= at {
		at = -1
	}
	note := br.Teller().Apart(len(all), maxDifferences, there, at)
	return box.Body(dom.Dl().Hidden(len(items) == 0).Body(items...), dom.P().Hidden(note == "").Text(note))
}

func (br *Branches) undo() {
	if br.Head() == nil || br.Head().Session == nil {
		return
	}
	if br.Buttons.hidesInformer() && IsDelivery(br.Head().Session.Branch(), br.Head().Line.Last()) { // one button made both steps
		br.rewind(br.Head().Session.Undo)
	}
	br.rewind(br.Head().Session.Undo)
}
