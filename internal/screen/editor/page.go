package editor

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/drafts"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// Page is the screen of the editor. It shows the figure of a post, or plays the text's last run as a lesson.
type Page struct {
	*lesson.Page
	Model Model
	// Figures draws the figures of posts. Without it, the editor shows only the steps.
	Figures *figure.Host

	drafts      ownDrafts
	downloads   downloads
	drawer      drawer
	annotations string // after the previous message
	asked       string // the scenario that the stage's answers belong to
}

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	v := screen.View{Title: p.T("page.edit"), Where: p.T("page.edit"), Side: []*dom.Node{p.editor()}}
	s := p.EditorScreen()
	choice := s.previewChoice().Hidden(p.Figures == nil || p.hasAudience())
	if p.Model.InPost() {
		figure := s.postPreview(p.Window.W <= phoneWidth, p.PictureTheme() == "dark")
		heading := dom.P().Class("sr").Role("heading").Aria("level", 1).Text(v.Title) // an h1 here has the size of a caption
		v.Head = dom.Div().Class("head").Body(heading, dom.Div().Class("kick").Body(choice, s.drawingProgress()), figure)
		v.Class = " in-post"
		return v
	}
	v.Head = p.HeadWith(dom.Div().Class("kick").Body(choice, p.Titled(), p.Explorer.OrdersButton(), p.Comparison.EngineChoice(), p.Comparison.QueueChoice(), p.Sequence.Choice()))
	v.Side = append(v.Side, p.belowEditor())
	switch {
	case !p.hasAudience():
	case p.Head() == nil:
		v.Class = " in-post"                        // it hides the stage, which still has the picture of an earlier page
		if p.Hash.Present && p.Model.Marks != nil { // the list of problems is hidden
			v.Head = dom.Div().Class("head").Body(dom.H1().Class("long").Text(p.Tell(p.Model.Marks[0].Says)))
		}
	default:
		v.Question = p.QuestionOn("embed")
		v.Side = append(v.Side, p.QuestionOn("wide"))
		v.Transport = p.Transport.View(stage.Bar{After: []*dom.Node{p.QuestionOn("transport")}})
	}
	return v
}

func (p *Page) belowEditor() *dom.Node {
	if !p.HasLoop() {
		return p.Source.SourceSection()
	}
	return dom.Details().Class("loop-more").Body(dom.Summary().Text(p.T("loop.edit.more")), p.Loop.SidePanels().Tabbed())
}

// Link implements [screen.Screen]. The link carries the text.
func (p *Page) Link(h *route.Hash) {
	p.Story.Link(h)
	if p.Head() != nil { // attendees must run a presented block as its options say
		h.Engine = cmp.Or(h.Engine, p.Model.staged.engine)
		h.Queue = cmp.Or(h.Queue, p.Model.staged.queue)
	}
	if p.Model.Text != "" { // or else the link's text is still loading
		route.SetOwn(h, route.EditShow, p.Model.linkedPreview())
	}
	if text, translation, ok := p.Model.Carried(); ok {
		h.Packed = text
		h.Prose = translation
		h.File = h.FromLink()
	}
}

func (p *Page) Features() stage.Features {
	return stage.Features{Editor: true, Questions: p.hasAudience()}
}

// Sync marks the current line and the problems in the text, if they have changed.
func (p *Page) Sync() {
	p.syncDrawer()
	if marked := p.marked(); marked != p.annotations {
		p.annotations = marked
		p.Emit(Annotate{Text: marked})
	}
}

// TakeScenario and the next methods implement [files.Editor].
func (p *Page) TakeScenario(f *files.File, isLinked bool) {
	open := Open{Text: f.Text, Translation: f.Prose, Lesson: p.Hash.Lesson}
	if isLinked {
		open.Origin, open.Preview = p.Hash.Source(), route.Own(p.Hash, route.EditShow)
	} else {
		p.SetHead(nil)
	}
	p.openText(open)
}

func (p *Page) TakeProse(text string) {
	p.draftList().Detach() // the translation that it replaces stays a draft
	p.Apply(OpenTranslation{Text: text})
}

func (p *Page) Origin() string               { return p.Model.Origin }
func (p *Page) AwaitTranslation(from string) { p.Apply(FetchingTranslation{Source: from}) }

func (p *Page) TakeTranslation(m files.Translation) bool {
	isAwaited := p.Model.AwaitsTranslation(m.From)
	if isAwaited {
		p.Apply(FetchedTranslation{Name: m.Name, Text: m.Text, Error: m.Why})
	}
	return isAwaited
}

func (p *Page) editorEnv() Env {
	env := Env{Lang: p.Lang(), Engine: p.Hash.Engine, Queue: p.Hash.Queue, MaxLoopEvents: editLoopEvents}
	env.HasAudience = p.hasAudience()
	if p.Figures != nil {
		env.Figures = &Figures{HasTexts: p.hasTexts}
	}
	return env
}

// EditorScreen returns the editor for display.
func (p *Page) EditorScreen() Screen { return Screen{Model: &p.Model, Teller: p.Teller()} }

// Update implements [screen.Screen].
func (p *Page) Update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case screen.Stay:
		return p.Stay(m.Was)
	case screen.Open:
		p.open()
	case stage.Rerun:
		p.Apply(Restart{})
	case Typed:
		p.typed(m)
	case Cursor, ToLine, Fill, RunAll, Stop, Translate, TypedTranslation, Compressed:
		p.Apply(msg)
	case startOver:
		p.startOver()
	case drafts.Chosen:
		p.openDraft(m.Draft)
	case choosePreview, drawSlowly, Drawn, copyBlock, BlockCopied:
		p.Apply(msg)
	case quiz.Answer, lesson.Retry:
		return p.Page.Update(msg)
	case Save:
		p.Send(screen.Take(m))
	default:
		return p.draftList().Update(msg)
	}
	return true
}

func (p *Page) rang(timer string) {
	if timer == ShareTimer {
		p.Apply(Share{})
	} else {
		p.Notify(Run{})
	}
}

// Notify tells the editor, if it is open, about something that concerns the whole app.
func (p *Page) Notify(msg any) {
	if p.Shows(p) {
		p.Apply(msg)
	}
}

// Apply passes a message to the model, and carries out its effects.
func (p *Page) Apply(msg any) {
	effects := p.Model.Update(p.editorEnv(), msg)
	for _, e := range effects {
		switch e := e.(type) {
		case Changed:
			p.unlinkSource()
			if _, isOpened := msg.(Open); !isOpened {
				p.saveDraft()
			}
		case Show:
			p.showRun(e.Run)
		case LeaveDiagram:
			p.Stop()
			p.SetHead(nil)
			p.Hash.Step = 0
		case ShowLine:
			p.showLine(e.Line)
		default:
			p.Carry(e, p.rang)
		}
	}
}

// unlinkSource removes from the link where the text came from.
func (p *Page) unlinkSource() {
	p.Hash.Lesson = ""
	p.Hash.Src = ""
	p.Hash.Packed = ""
	p.Hash.Prose = ""
	p.Hash.File = false
}

// showRun shows a new run, and keeps the current step.
func (p *Page) showRun(run *scenarios.Run) {
	p.Stop()
	h := &stage.Playhead{Lesson: run.Lesson, Run: run, Engine: run.Engine, World: run.World, Speed: 1, Line: timeline.Played(run)}
	p.ResolveStepIDs(run.Lesson)
	if text := p.Model.staged.text; p.Head() == nil || text != p.asked { // an edit can change or move any question
		p.Ask, p.asked = stage.Ask{}, text
	}
	if was := p.Head(); was != nil {
		h.Speed = was.Speed
		h.Seek(was.Step)
	} else {
		h.Seek(p.Hash.Step)
		if p.hasAudience() {
			p.Emit(effect.Fit{}) // the stage had no size while it was hidden
		}
	}
	p.SetHead(h)
	p.Walked = stage.Walk{}
}

func (p *Page) showLine(line int) {
	if p.Head() == nil || p.Head().Run == nil {
		return
	}
	if n := StepAt(p.Head().Run, line); n != p.Head().Step {
		p.Mode().Seek(n)
	}
}

// marked returns the text of the effect [Annotate].
func (p *Page) marked() string {
	if !p.Shows(p) {
		return ""
	}
	line := 0
	if p.Model.Shown && p.Head() != nil {
		line = p.Head().Run.Steps[p.Head().Step].Line
	}
	return p.Model.Annotations(p.Teller(), line)
}

// open loads the link's file or lesson. Without one, it loads the user's draft or a short example.
func (p *Page) open() {
	p.SetHead(nil)
	p.importTabCopy()
	if of := p.Hash.Source(); of != "" && p.Model.Origin != of {
		p.Apply(Clear{})
		p.Files.Bring()
		return
	}
	var open Open
	l := route.BuiltIn(p.Hash.Lesson)
	switch {
	case p.Hash.FromLink():
		open.Text = p.Model.Text
		open.Origin = p.Model.Origin
	case l != nil && !p.Hash.File:
		open.Origin = p.Hash.Lesson
		open.Text, _ = route.BuiltInSource(l, p.Lang())
	case p.Hash.File && p.Files.KeptFile() != nil && !p.Files.File().IsTrace():
		open.Text = p.Files.File().Text
		open.Translation = p.Files.File().Prose
	default:
		if p.Hash.Lesson != "" {
			p.Say(screen.NoLesson(p.Hash.Lesson), true)
		}
		p.Hash.Lesson = ""
		open.Text, open.Translation = p.ownText()
	}
	open.Lesson, open.Preview = p.Hash.Lesson, route.Own(p.Hash, route.EditShow)
	p.openText(open)
}

// editLoopEvents limits a control loop in the editor. It allows a fan-out to 5,000 keys.
const editLoopEvents = 500_000

// editor returns the text areas and their controls.
func (p *Page) editor() *dom.Node {
	s := p.EditorScreen()
	s.FileChooser = p.Files.Chooser()
	s.Drafts, s.IsUnsaved = p.draftList().Menu(p.Model.draft()), p.drafts.isUnsaved
	s.Tutorial = p.Tutorial()
	s.ReferenceLink = p.LanguageLink()
	if p.Model.File == nil {
		s.LoadLink = p.loadLink(p.Model.scenario())
	}
	return s.View()
}
