package playground

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/drafts"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// Page is the screen of the playground. It also shows an exercise, and a what-if of a lesson.
type Page struct {
	stage.Story
	Files    *files.Loader
	Course   *course.Course
	Tools    Tools
	Practice Practice
	// LoadLink returns the link to the mode "Under load", which is a screen of its own.
	LoadLink func() string

	Buttons  *Buttons
	Forms    *Forms
	Exercise *Exercise
	Branches *Branches

	actions       *Controls // of the last render, or nil
	parked        parkedModes
	draft         draft        // as it was opened or last stored
	list          *drafts.List // see draftList
	isStartedOver bool         // the next change begins another draft
	listName      string
}

// NewPage completes a page with its parts.
func NewPage(p *Page) *Page {
	p.Buttons = &Buttons{p}
	p.Forms = &Forms{p}
	p.Exercise = &Exercise{p}
	p.Branches = &Branches{p}
	return p
}

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Stay:
		return p.stay(m.Was)
	case screen.Leave:
		p.actions = nil
	case screen.Open:
		p.open()
	case screen.Changed:
		p.keepDraft()
		p.Exercise.recordWork()
	case discardTyped:
		p.discardTyped()
	case drafts.Chosen:
		p.openDraft(m.Draft)
	case drafts.Delete:
		p.deleteDraft(m)
	case screen.Fold:
		return p.fold(m.What)
	case stage.Click:
		return p.Buttons.tap(m.Hit)
	case stage.ScrubHit:
		return p.Head() != nil && p.Branches.seekBranch(m.ID)
	case stage.Queue:
		return p.switchQueue(m.Name)
	case stage.LoopAction:
		return p.HasLoop() && p.playLoop(m)
	case RunCommand:
		p.Give(sim.Line{Command: m.Command})
	case interface{ do(*Forms) }:
		m.do(p.Forms)
	case interface{ do(*Exercise) }:
		m.do(p.Exercise)
	case interface{ do(*Branches) }:
		m.do(p.Branches)
	default:
		return p.Buttons.update(msg) || p.draftList().Update(msg)
	}
	return true
}

func (*Page) Features() stage.Features {
	return stage.Features{Commands: true, Code: true, Comparison: true, Branches: true}
}

func (p *Page) fold(what string) bool {
	t := &p.Tools
	switch what {
	case "settings":
		t.controls.Settings = true
		t.Settings = !t.Settings
	case "commands":
		t.controls.Settings = true
		t.Form = Form{Shown: !t.Form.Shown, Header: t.Form.Header, first: t.Form.first, values: t.Form.values}
	case "goal":
		t.Goal = !t.Goal
	default:
		return false
	}
	return true
}

// switchQueue repeats the session on another queue. It returns false if name is not such a queue.
func (p *Page) switchQueue(name string) bool {
	h := p.Head()
	if !slices.Contains(p.Comparison.Turns(), name) || name == h.Queue() {
		return false
	}
	if h.Base != nil {
		p.Branches.forkOn(name)
	} else {
		p.Hash.Compare = ""
		Settle{Engine: h.Engine, Settings: p.Forms.Settings().With("queue", name)}.do(p.Forms)
	}
	p.Emit(effect.Fit{})
	return true
}

func (p *Page) stay(was route.Hash) bool {
	isSame := p.IsSame(was)
	if isSame {
		p.goToLinkedStep()
	}
	return isSame
}

func (p *Page) open() {
	if p.Files.Missing() {
		p.Files.Bring()
		return
	}
	if p.resume() {
		p.goToLinkedStep()
		return
	}
	p.startPlay()
}

func (p *Page) goToLinkedStep() {
	n := p.Hash.Step
	if n == route.Newest {
		n = p.Head().Line.Last()
	}
	if p.Head().Step != n {
		p.GoTo(n)
	}
}

// Next takes one step. At the newest step, it runs the next actor.
func (p *Page) Next() {
	link, _ := p.Course.Onward()
	isSolved := p.Practice.Reached && p.Head().Last()
	if p.Course.Teaching() && isSolved && link != "" {
		p.Follow(link) // as at the end of a presented lesson
		return
	}
	p.Say(nil, false)
	p.revealDiagram()
	playsSolution := p.Head().Playing && p.Practice.Told
	if p.Head().Last() && (playsSolution || !p.act()) {
		p.Head().Playing = false
		return
	}
	p.Story.Next()
	p.Exercise.checkGoal()
}

func (p *Page) DefaultPlan() string {
	switch {
	case p.Head().Base != nil && p.Head().Base.View == viewname.Sequence:
		return p.Head().Base.GraphView()
	case p.Head().Base != nil && p.Head().Base.View != "":
		return p.Head().Base.View
	case p.Head().Exercise != nil:
		return p.Head().Exercise.Lesson.GraphView()
	case p.Layout() != "wide":
		return pipeline.Workqueue // a small stage shows workers rather than everything
	}
	return pipeline.All
}

func (p *Page) Link(h *route.Hash) {
	p.Story.Link(h)
	if p.Head() != nil && !p.Head().Fixing() {
		p.Branches.keepPlay(h)
	}
}

// UndoKey returns the message for Ctrl+Z, Ctrl+Shift+Z or Ctrl+Y (Cmd on a Mac) in the playground, or nil.
func (p *Page) UndoKey(k screen.Key) screen.Msg {
	hasSession := p.Shows(p) && p.Head() != nil && p.Head().Session != nil
	isShortcut := (k.Ctrl || k.Meta) && !k.Alt
	if !hasSession || !isShortcut || k.On.Tag == "textarea" {
		return nil
	}
	switch name := strings.ToLower(k.Name); {
	case name == "z" && !k.Shift:
		return Undo{}
	case name == "z", name == "y":
		return Redo{}
	}
	return nil
}
