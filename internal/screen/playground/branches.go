package playground

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Branches shows and changes the session's branches, and has Undo and Redo.
type Branches struct{ *Page }

type (
	// Branch shows another branch at the same step. Drop deletes the current branch.
	Branch struct{ I int }
	Drop   struct{}
	Redo   struct{}
)

// forkOn repeats a lesson's what-if on another queue, and stays at the same step.
func (br *Branches) forkOn(queue string) {
	h := br.Head()
	br.rest()
	br.Hash.If = br.futuresOn(sim.PriorityQueue) // keeps the priorities that the user gave
	br.Hash.Compare = ""
	br.Hash.Queue = queue
	br.Hash.Step = h.Step
	br.beginPlay(true)
	if br.Head() == nil {
		return
	}
	br.Head().Speed = h.Speed
	br.Hash.If = br.futures()
	if br.ranked() && br.Notice() == "" {
		br.Say(tell.Message("queues.ranked"), false)
	}
}

func (m Branch) do(br *Branches) {
	h := br.Head()
	if h == nil || h.Session == nil || m.I == h.Session.Shown() {
		return
	}
	br.rest()
	h.Session.Show(m.I)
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

func (m Undo) do(br *Branches) {
	if br.Head() == nil || br.Head().Session == nil {
		return
	}
	br.Tools.controls.Update(m)
	if br.Buttons.hidesInformer() && IsDelivery(br.Head().Session.Branch(), br.Head().Line.Last()) { // one button made both steps
		br.rewind(br.Head().Session.Undo)
	}
	br.rewind(br.Head().Session.Undo)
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

// LessonLink returns the link to the step and the view at which the user left the lesson.
func (br *Branches) LessonLink() string {
	h := br.Hash
	h.Page = "lesson"
	h.Inline = ""
	h.If = ""
	h.Token = ""
	h.Step = min(br.Head().Step, br.Head().Told())
	h.View = ""
	h.Compare = ""
	if l := scenarios.Find(br.Left.Lesson); br.Left.Lesson == br.Head().Base.ID || l != nil && l == br.Head().Base.On(l.Queue()) {
		h.View = br.Left.View
		h.Compare = br.Left.Compare
	}
	return h.String()
}

// seekBranch shows the branch whose mark was clicked on the scrubber, and reports whether id is such a mark.
func (br *Branches) seekBranch(id string) bool {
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
	Branch{I: i}.do(br)
	br.Mode().Seek(br.Scrubber.First + n)
	return true
}

// maxDifferences limits the list of differences from the other branch.
const maxDifferences = 4

// differs returns the differences from the other branch.
func (br *Branches) differs() []tell.Difference {
	there, moment, _, _, _, ok := br.Comparison.Other()
	if !ok {
		return nil
	}
	return tell.Differences(br.Head().Whole, there, br.Head().At(), moment, br.T)
}

// history returns Redo, and the controls that concern the whole session.
func (br *Branches) history() *dom.Node {
	h := br.Head()
	s := h.Session
	tools := []*dom.Node{screen.Press("redo", br.T("fork.redo"), Redo{}).Disabled(!s.CanRedo()), screen.Press("save", br.T("save.button"), screen.Take{What: "iq"})}
	if h.Base == nil {
		tools = append(tools, br.Files.Chooser(), br.actions.StartOver())
	}
	if h.Line.Last() == 0 { // after that, the toolbar has it
		tools = append(tools, br.Explorer.OrdersButton())
	}
	tools = append(tools, br.Transport.SpeedControl())
	return dom.Section().Class("fork").Body(dom.Div().Class("tools").Role("group").Aria("label", br.T("fork.history")).Body(tools...))
}

// branchesPanel describes the other branches. It is below the commands, so that a new branch does not move them.
func (br *Branches) branchesPanel() *dom.Node {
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
		label := br.T("fork.drop", "name", br.Comparison.BranchName(s.Shown()))
		out = append(out, screen.Press("drop", "×", Drop{}).Aria("label", label).Title(label))
	}
	return dom.Div().Class("tools").Role("group").Aria("label", br.T("fork.futures")).Body(out...)
}

// forkText says where the current branch starts, or that a command here would start a new one.
func (br *Branches) forkText() []*dom.Node {
	h := br.Head()
	s := h.Session
	b := s.Branch()
	switch {
	case b.Parent >= 0 && h.Step >= b.Last():
		return []*dom.Node{dom.B().Text(text.Visible(b.Name)), dom.Text(" " + br.T("fork.leaves", "name", br.Comparison.BranchName(b.Parent), "n", strconv.Itoa(b.Step)))}
	case h.Step < b.Last() || h.Base != nil && s.Shown() == 0:
		return []*dom.Node{dom.Text(br.Count("fork.here", h.Step))}
	}
	return nil
}

// differenceList describes the differences that the diagram outlines, also for screen readers.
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
		items = append(items, dom.Dt().Text(tell.Name(d.Key)), dom.Dd().Body(
			dom.Span().Class("ghost").Text(br.T("fork.side", "name", there, "place", d.There)), dom.Text(" · "+br.T("fork.side", "name", here, "place", d.Here))))
	}
	if !ended || br.Head().Step <= at {
		at = -1
	}
	note := br.Teller().Apart(len(all), maxDifferences, there, at)
	return box.Body(dom.Dl().Hidden(len(items) == 0).Body(items...), dom.P().Hidden(note == "").Text(note))
}
