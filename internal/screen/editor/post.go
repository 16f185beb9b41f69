package editor

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// The editor has two previews. "Steps" reads the text as a scenario file, and plays it on the host's diagram. "Post"
// reads it as a code block, and shows the figure that a post gets. This file has the second.

// maxDrawWork is the work of a run above which its figure is drawn only on request, because it needs much time and memory.
const maxDrawWork = 2 * batchWork

// Figures is what the preview of a post needs from the host.
type Figures struct {
	// HasTexts reports whether the host has client-go's source and the texts of a language. If not, the host starts
	// the downloads, and later sends [Downloaded].
	HasTexts func(lang string) bool
}

// post is the state of the preview of a post.
type post struct {
	isChosen bool
	// readsBlock is true if this preview is chosen, or if the text has options that a scenario file cannot have.
	readsBlock  bool
	hasAudience bool
	isShown     bool // it reads a block, and no audience sees the block's steps instead
	block       block
	lang        string // of the app when the block was read
	isDue       bool   // the figure waits for downloads
	isSlow      bool   // the run was long, or has reached the editor's limit

	pending  *preview.Request // what the host is drawing, or nil
	demanded string           // the text that the user wants drawn, however long it takes

	picture  *preview.Picture // of the last block that could be drawn
	isStale  bool             // the current block has no figure to replace it
	limit    preview.Limit
	warnings []preview.Message
}

type (
	// choosePreview selects the figure of a post, or else the steps.
	choosePreview struct{ isPost bool }
	// drawSlowly draws a figure that the editor has skipped, stopped or lost.
	drawSlowly struct{}
	// Downloaded says that the host has received a file that [Figures.HasTexts] waited for.
	Downloaded struct{}

	// LeaveDiagram is the effect that removes the host's diagram.
	LeaveDiagram struct{}
)

// InPost reports whether the editor shows the figure of a post.
func (m *Model) InPost() bool { return m.post.isShown }

// OffersSteps reports whether the host's diagram can play the text.
func (m *Model) OffersSteps() bool { return m.post.block.Block == nil || !m.post.block.hasOptions() }

// linkedPreview returns the value of [route.EditShow], or "" if the link would open that preview anyway.
func (m *Model) linkedPreview() string {
	switch isExample := m.Text == example; {
	case isExample && !m.post.isChosen:
		return route.EditSteps
	case !isExample && m.post.isChosen && m.post.readsBlock:
		return route.EditPost
	}
	return ""
}

// scenario returns the part of the text that the preview runs.
func (m *Model) scenario() string {
	if m.post.readsBlock {
		return m.post.block.Scenario
	}
	return m.Text
}

// opensInPost chooses the preview for a text that has just been opened.
func (m *Model) opensInPost(msg Open, before *Model) bool {
	b := readBlock(m.Text)
	switch {
	case msg.Preview != "":
		return msg.Preview == route.EditPost
	case msg.Origin != "": // a lesson, or a link that may name a step
		return false
	case m.Text == example:
		return true
	case m.Text == before.Text: // the user is back from another page
		return before.post.isChosen
	}
	// A draft or a file with an id is a scenario, unless only a post can read it.
	if b.Line > 0 || b.Settings["id"] == "" {
		return !scenarios.IsExercise(m.Text)
	}
	_, errAsFile := figure.Parse("", m.Text)
	_, errAsBlock := figure.Parse("", b.Scenario)
	return errAsFile != nil && errAsBlock == nil
}

// selectPreview reads the text as a block, and decides which preview shows it.
func (m *Model) selectPreview(env Env) {
	p := &m.post
	wasShown, before := p.isShown, p.block
	p.block, p.lang = readBlock(m.Text), env.Lang
	hadNoFence := before.Block != nil && before.Line == 0
	hasFence := p.block.Line > 0 && strings.Contains(strings.ToLower(m.Text), figure.Language)
	if hadNoFence && hasFence { // the user has pasted a block from a post
		p.isChosen = true
	}
	p.hasAudience = env.HasAudience
	canShowBlock := env.Figures != nil || p.hasAudience
	p.readsBlock = canShowBlock && (p.isChosen || p.block.hasOptions())
	playsSteps := p.readsBlock && p.hasAudience && !p.block.hasNoSteps()
	p.isShown = env.Figures != nil && p.readsBlock && !playsSteps
	p.isDue, p.isSlow, p.warnings, p.pending = false, false, nil, nil
	if p.isShown == wasShown {
		return
	}
	p.picture, p.limit = nil, ""
	if p.isShown {
		m.emit(LeaveDiagram{})
	} else {
		m.emit(effect.Fit{}) // the diagram had no size while it was hidden
	}
}

// runBlock runs the block's own scenario before it is drawn. Unlike drawing, a run has a limit, tests the
// assertions and serves the completions. Its errors are left to the drawing, which has the post's messages.
func (m *Model) runBlock(env Env) {
	b := m.post.block
	if !b.hasSteps() {
		m.draw(env)
		return
	}
	file, err := figure.Parse("", b.numberedScenario())
	if err != nil {
		m.draw(env)
		return
	}
	m.setFile(file)
	var options figure.Options
	_ = options.Set("engine", b.Settings["engine"]) // it takes any text
	if options.Compares() {
		options.Engine = ""
	}
	l, _, err := figure.Choose(file, options.Engine, "")
	if err != nil {
		m.draw(env)
		return
	}
	m.beginOn(env, l, options.Engine)
}

// finishBlock draws the block after its run, which is nil if it could not start.
func (m *Model) finishBlock(env Env, run *scenarios.Playing, err error) {
	if run != nil {
		m.addProblems(run.Failures, nil)
		m.post.isSlow = max(m.runner.work, int(run.Recorder.Len())) > maxDrawWork // work omits a step that failed
	}
	if err == nil {
		m.Shown, m.shownText, m.shownRun = true, m.Text, run.Run
	}
	m.draw(env)
}

// lang returns the language of the block's figure.
func (b block) lang(usual string) string {
	var options figure.Options
	if options.Set("lang", b.Settings["lang"]) != nil || options.Check("lang") != nil {
		return usual
	}
	return options.Lang
}

// addMessage adds a problem whose text does not name its line.
func (m *Model) addMessage(line int, why tell.Saying) {
	says := why
	if line > 0 {
		says = tell.Message("loadfile.line", "line", strconv.Itoa(line), "why", why)
	}
	m.Marks = append(m.Marks, Problem{line, says})
}

// visibleLines joins the lines of a message, and escapes characters that hide or reorder text.
func visibleLines(message string) string {
	return text.Visible(strings.ReplaceAll(message, "\n", " "))
}
