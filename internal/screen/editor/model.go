// Package editor edits a post's code block, or a scenario and its translation, and runs the text when the user stops
// typing. A text that cannot be parsed or run leaves the picture of the last text that could.
//
// The package does no I/O. [Page] passes messages to [Model.Update], carries out the
// effects, and displays a [Screen]. The browser owns the content of the text areas: the model writes it
// only through [SetText] and [SetTranslation].
package editor

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// The names of the timers whose messages are [Run] and [Share].
const (
	RunTimer   = "edit"
	ShareTimer = "pack"
)

// How long the user must stop typing before the text is run, and before it is put into the link.
const (
	runDelay   = 50 * time.Millisecond
	drawDelay  = 300 * time.Millisecond // replaces runDelay for the figure of a post, which takes longer
	shareDelay = time.Second
)

// Env is what the editor needs to know about its host.
type Env struct {
	Lang string
	// Figures is nil if the host cannot show the figure of a post.
	Figures *Figures
	// Engine and Queue are the user's choice. They apply if the scenario lists them.
	Engine, Queue string
	// HasAudience is true in presentation mode, and for the presenter of a class.
	HasAudience bool
	// MaxLoopEvents replaces [MaxEvents] for a control loop.
	MaxLoopEvents uint64
}

// Model is the state of the editor. The zero value is empty.
type Model struct {
	Text   string
	Line   int               // of the cursor, from 1; 0 before the user has placed it
	Origin string            // what the link named as the text's source; "" once the text has changed
	File   *scenarios.Lesson // the parsed text, or nil if it is invalid
	Shown  bool              // the last complete run belongs to Text
	Marks  []Problem
	Ran    []Result    // of [RunAll]
	Said   tell.Saying // the outcome of the last button

	Prose  string      // the translation into [Language], or ""
	Beside bool        // the translation's text area is open
	Lacks  tell.Saying // what the translation lacks, or why it is invalid
	// Asks is true while the host looks for a translation beside the scenario. The user cannot start a
	// translation meanwhile, because saving it could overwrite the existing one.
	Asks bool

	Long  bool // the text does not fit into a link
	Alone bool // the text fits, but not with its translation

	translation   translationState
	link          link
	lesson        string // the id of the built-in lesson that was opened
	shownText     string // the text of the last complete run
	shownRun      *scenarios.Run
	staged        staged
	isUnchecked   bool   // the text has changed since its last run began, or that run was stopped
	copying       string // the code block that the browser has not copied yet
	isCopyRefused bool   // the user must copy that block by hand
	post          post
	runner        runner
	subjects      subjectWarnings
	effects       []effect.Effect // of the current Update
}

// The messages of the user.
type (
	// Typed is the content of the text area, and the line of the cursor.
	Typed struct {
		Text string
		Line int
	}
	// Cursor is the line of the cursor.
	Cursor struct{ Line int }
	// ToLine moves the cursor to a line.
	ToLine struct{ N int }
	// Fill writes the actual state as the assertion of each step.
	Fill struct{}
	// RunAll runs the text on every engine and queue that it lists, and on the queue that it does not list.
	RunAll struct{}
	// Stop ends a long run or drawing.
	Stop struct{}
	// Save asks the host to download the scenario ("iq") or the translation ("md"). Update ignores it.
	Save struct{ What string }
)

// The messages of the host.
type (
	// Open replaces the text. An empty text opens an example.
	Open struct {
		Text, Translation string
		Origin            string // see [Model.Origin]
		Lesson            string // the id of a built-in lesson, or ""
		Preview           string // the link's value of [route.EditShow]
	}
	// Clear empties the editor while the host loads a text.
	Clear struct{}
	// LanguageChanged draws the figure of a post in the new language.
	LanguageChanged struct{}
	// Run runs the text, or continues a long run.
	Run struct{}
	// Restart runs the text from its beginning, such as after a change of [Env.Engine].
	Restart struct{}
	// Saved says that the host has downloaded the scenario, without its translation.
	Saved struct{}
)

// The effects of the editor.
type (
	// SetText writes the scenario's text area.
	SetText struct{ Text string }
	// MoveCursor moves the cursor of that text area to a line.
	MoveCursor struct{ Line int }
	// Changed says that the text or its translation is now the user's own, so the link no longer names its source.
	Changed struct{}
	// Show replaces the host's diagram.
	Show struct{ Run *scenarios.Run }
	// ShowLine moves the diagram to the step of a line. See [StepAt].
	ShowLine struct{ Line int }
	// Annotate shows the result of [Model.Annotations] in the text. The host emits it.
	Annotate struct{ Text string }
)

func (e SetText) String() string    { return "put " + effect.Short(e.Text) }
func (e MoveCursor) String() string { return "caret " + strconv.Itoa(e.Line) }
func (e Annotate) String() string   { return "marked " + strings.ReplaceAll(e.Text, "\n", " | ") }

// Update handles a message. It ignores one that does not apply now.
func (m *Model) Update(env Env, msg any) []effect.Effect {
	switch msg := msg.(type) {
	case Open:
		m.open(env, msg)
	case Clear:
		*m = Model{link: link{requests: m.link.requests, stale: m.link.stale}}
	case LanguageChanged:
		if m.post.readsBlock && m.post.lang != env.Lang {
			m.parseAndRun(env)
		}
	case Downloaded:
		lacksTranslation := !m.InPost() && m.staged.isBuiltIn && m.staged.prose == ""
		if m.post.isDue || lacksTranslation {
			m.parseAndRun(env)
		}
	case choosePreview:
		m.post.isChosen = msg.isPost
		m.parseAndRun(env)
	case audienceChanged:
		m.audienceChanged(env)
	case drawSlowly:
		m.post.demanded, m.Said = m.Text, nil
		m.parseAndRun(env)
	case Drawn:
		m.drawn(msg)
	case copyBlock:
		m.copyBlock(env)
	case BlockCopied:
		m.blockCopied(msg.OK)
	case Typed:
		m.typed(msg)
	case Cursor:
		m.cursorMoved(msg.Line)
	case ToLine:
		m.emit(MoveCursor{msg.N})
		m.Line = msg.N
		m.showCursor()
	case Run:
		m.run(env)
	case Restart:
		m.parseAndRun(env)
	case RunAll:
		m.runAll(env)
	case Stop:
		m.stop()
	case Fill:
		m.fill(env)
	case Saved:
		if m.Prose != m.translation.template {
			m.Said = tell.Message("edit.saved.alone")
		}
	case Share:
		m.share()
	case Compressed:
		m.compressed(msg)
	default:
		m.updateTranslation(msg)
	}
	effects := m.effects
	m.effects = nil
	return effects
}

func (m *Model) emit(e effect.Effect) { m.effects = append(m.effects, e) }

func (m *Model) open(env Env, msg Open) {
	before := *m
	*m = Model{Text: msg.Text, Origin: msg.Origin, lesson: msg.Lesson, staged: before.staged, link: link{requests: before.link.requests}}
	m.emit(effect.StopTimer(RunTimer))
	m.emit(effect.StopTimer(ShareTimer))
	if userIsBack := msg.Text == before.Text; userIsBack {
		m.Prose = before.Prose
		m.Asks = before.Asks
		m.translation = before.translation
	}
	m.Text = cmp.Or(m.Text, example)
	if m.Origin == "" && m.Text != example {
		m.changed()
	}
	m.post = post{isChosen: m.opensInPost(msg, &before), isShown: before.InPost()}
	m.emit(SetText{m.Text})
	m.parseAndRun(env)
	if before.Beside {
		m.toggleTranslation()
	}
	if msg.Translation != "" {
		m.setTranslation(msg.Translation)
	}
}

// changed forgets what belonged to the earlier text or translation.
func (m *Model) changed() {
	m.Origin, m.Said, m.Ran = "", nil, nil
	m.copying, m.isCopyRefused = "", false
	m.link.text, m.link.translation = "", ""
	m.emit(Changed{})
	m.shareLater()
}

func (m *Model) runLater() {
	delay := runDelay
	if m.InPost() {
		delay = drawDelay
	}
	m.emit(effect.Timer{Name: RunTimer, After: delay})
}

func (m *Model) typed(msg Typed) {
	m.skipRenderOfKey()
	m.Line = msg.Line
	if msg.Text == m.Text {
		return
	}
	m.Text, m.Shown, m.runner.current = msg.Text, false, nil
	m.isUnchecked, m.post.pending = true, nil
	m.changed()
	m.runLater()
}

func (m *Model) cursorMoved(line int) {
	if line == m.Line {
		m.emit(effect.SkipRender{})
		return
	}
	m.Line = line
	m.showCursor()
}

func (m *Model) showCursor() {
	if m.Line != 0 && m.Shown && !m.InPost() {
		m.emit(ShowLine{m.Line})
	}
}
