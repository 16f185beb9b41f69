package playground

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/text"
)

// Page is the screen of the playground. It also shows an exercise, and a what-if of a lesson.
type Page struct {
	stage.Story
	Files    *files.Loader
	Course   *course.Course
	Tools    *Tools
	Practice *Practice

	Buttons  *Buttons
	Forms    *Forms
	Exercise *Exercise
	Branches *Branches

	actions *Controls // of the last render, or nil
	parked  parkedModes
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
	case screen.Fold:
		return p.fold(m.What)
	case stage.Click:
		return p.Buttons.tap(m.Hit)
	case stage.ScrubHit:
		return p.Head() != nil && p.Branches.seekFuture(m.ID)
	case stage.Queue:
		return p.switchQueue(m.Name)
	case stage.LoopAction:
		return p.HasLoop() && p.playLoop(m)
	case RunCommand:
		m.do(p)
	case interface{ do(*Forms) }:
		m.do(p.Forms)
	case interface{ do(*Exercise) }:
		m.do(p.Exercise)
	case interface{ do(*Branches) }:
		m.do(p.Branches)
	default:
		return p.Buttons.update(msg)
	}
	return true
}

func (*Page) Features() stage.Features {
	return stage.Features{Commands: true, Code: true, Comparison: true, Branches: true}
}

func (p *Page) fold(what string) bool {
	t := p.Tools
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

// Next steps once; at the newest step it lets whoever is next act.
func (p *Page) Next() {
	if link, _ := p.Course.Onward(); p.Course.Teaching() && p.Practice.Reached && p.Head().Last() && link != "" {
		p.Follow(link) // as from a lesson that is presented
		return
	}
	p.Say(nil, false)
	p.revealDiagram()
	if p.Head().Last() && (p.Head().Playing && p.Practice.Told || !p.act()) {
		p.Head().Playing = false
		return
	}
	p.Story.Next()
	p.Exercise.achieved()
}

func (p *Page) DefaultPlan() string {
	switch {
	case p.Head().Base != nil && p.Head().Base.View != "":
		return p.Head().Base.View
	case p.Head().Exercise != nil:
		return p.Head().Exercise.View
	case p.Layout() != "wide":
		return scene.Workqueue // a small stage shows workers rather than everything
	}
	return scene.All
}

func (p *Page) Headline() (kick, rest, line string) {
	kick, rest = p.T("page.playground"), p.T("play.sub")
	if p.HasLoop() {
		rest = p.T("loop.play.sub")
	}
	if b := p.Head().Base; b != nil {
		kick, rest = strings.TrimSpace(p.T("fork.in", "number", corepath.OwnNumber(b))), b.Text(p.Lang(), "title")
	} else if x := p.Head().Exercise; x != nil {
		kick, rest = p.T("ex.kick"), x.Text(p.Lang(), "title")
		if p.Practice.Reached { // a phone shows the goal below the picture
			rest = p.T("ex.titled", "title", rest)
		}
	}
	return kick, rest, p.line()
}

func (p *Page) Heard() string {
	if p.Head().Exercise != nil && p.Practice.Reached && p.Practice.At == p.Head().Step && !strings.Contains(p.StepHeard(p.Tools.Rest != nil), p.Exercise.Achieved()) {
		return p.StepHeard(p.Tools.Rest != nil) + p.T("play.between") + p.Exercise.Achieved()
	}
	return p.StepHeard(p.Tools.Rest != nil)
}

func (p *Page) About() string { return text.Plain(p.line()) }

// line is the headline, or why Step did nothing.
func (p *Page) line() string {
	if p.Head().Last() && p.Tools.Rest != nil {
		return p.Tell(p.Tools.Rest)
	}
	return cmp.Or(p.playBeside(), p.StepCaption(p.Head().Step))
}

func (p *Page) Title() string {
	if p.Head().Base != nil {
		return p.LessonTitle(p.Head().Base)
	}
	if x := p.Head().Exercise; x != nil {
		return x.Text(p.Lang(), "title")
	}
	return p.T("page.playground")
}

func (p *Page) Link(h *route.Hash) {
	p.Story.Link(h)
	if p.Head() != nil && !p.Head().Fixing() {
		p.Branches.keepPlay(h)
	}
}

// StepCaption is the headline of a playground at step n.
func (p *Page) StepCaption(n int) string {
	h, m := p.Head(), p.MomentAt(n)
	switch {
	case h.Base != nil && n <= h.Told() && p.Teller().Beat(m) != "":
		return p.Teller().Tale(m)
	case h.Fixing() && p.Practice.Reached && n == h.Line.Last() && m.Part == 0:
		return "**" + p.Exercise.Achieved() + "**"
	case n == h.Line.First() && h.Fixing(): // the goal stands above the editor
		return p.T("loop.exercise.start")
	case n == h.Line.First() && h.Exercise != nil && p.Layout() != "embed": // the goal stands above the commands
		return p.T("lesson.exercise.start")
	case n == h.Line.First() && h.Exercise != nil:
		return "**" + h.Exercise.Text(p.Lang(), "goal") + "**"
	case n == h.Line.First() && p.HasLoop():
		return p.T("loop.play.start")
	case n == h.Line.First() && len(h.Line.At(n).Server.Objects.Items) > 0:
		start := h.Line.At(n)
		return p.T("playground.fresh", "name", draw.Plain(start.Name(start.Server.Objects.Items[0].Key)))
	case n == h.Line.First():
		return p.T("play.empty")
	}
	caption := p.Teller().Caption(m)
	if result := strings.Index(caption, "**"); result > 0 && p.Buttons.hidesInformer() && IsDelivery(h.Session.Branch(), n) {
		return caption[result:] // what comes before is about the inside of the informer
	}
	return caption
}

// playBeside is the headline of a playground on both queues: what each did, in its own words; "" where they
// are the same, or say no more than that nothing was done.
func (p *Page) playBeside() string {
	var said, line string
	for i, r := range p.Comparison.Rivals() {
		m := p.MomentAt(r.Step)
		m.Line, m.State = r.Line, r.Now
		caption := p.Teller().Caption(m)
		if c, ok := r.Refused(); ok {
			caption = "**" + p.T("compare.queue.refused", "call", c.String()) + "**"
		}
		bold := strings.SplitAfterN(caption, "**", 3)
		if len(bold) < 3 || r.First() || i > 0 && bold[1] == said {
			return ""
		}
		said = bold[1]
		line += p.T("queues.each", "name", p.Comparison.Column(r), "said", "**"+said)
	}
	return strings.TrimSpace(line)
}

// IsSame tells "Start over" from a session that is too long for a link. Their links differ only in the step.
func (p *Page) IsSame(was route.Hash) bool {
	rewinds := p.Hash.Step == 0 && was.Step > 0
	startsOver := p.Tools.Lost && p.Hash.IsSandbox() && rewinds
	return p.Story.IsSame(was) && !startsOver
}

// UndoKey is Ctrl+Z, Ctrl+Shift+Z and Ctrl+Y in the playground, with Cmd on a Mac.
func (p *Page) UndoKey(k screen.Key) screen.Msg {
	if !p.Shows(p) || p.Head() == nil || p.Head().Session == nil || k.On.Tag == "textarea" || k.Alt || !k.Ctrl && !k.Meta {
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
