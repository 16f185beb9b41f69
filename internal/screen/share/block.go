package share

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// This file offers what is shown as a code block for a post.

const blockID = "share-block"

// blockField returns the code block with its button, or nil if there is none.
func (dl *Dialog) blockField() *dom.Node {
	block := dl.CodeBlock()
	if block == "" {
		return nil
	}
	return dom.Div().Class("copy").Body(
		dom.Label().For(blockID).Text(dl.T("figures.block")),
		dom.Textarea().ID(blockID).ReadOnly(true).Rows(3).Spellcheck(false).Text(block),
		screen.Press("copy-code-block", dl.T("figures.copy"), screen.CopyField{ID: blockID}))
}

// CodeBlock returns the block that shows the lesson, the session or the editor's text in a post, or "".
func (dl *Dialog) CodeBlock() string {
	if dl.Has().Editor {
		return dl.editorBlock()
	}
	h := dl.Recording()
	if h == nil || h.Line.Last() == 0 {
		return ""
	}
	// No option asks for a control loop's graph, so the block must be the scenario without its view.
	dropsView := dl.HasLoop() && dl.Hash.View == viewname.Graph
	if h.Lesson != nil && !dl.Hash.File && !dropsView {
		source := "lesson: "
		if _, isFigure := catalog.Find(h.Lesson.ID); isFigure {
			source = "figure: "
		}
		return figure.Fenced(source + h.Lesson.ID + "\n" + strings.Join(dl.shownOptions(h.Lesson), ""))
	}
	script, err := dl.Script()
	if err != nil || script == "" {
		return ""
	}
	if h.Lesson == nil {
		script = withoutAssertions(script)
	}
	if dropsView {
		script = withHeader(script, "view", "")
	}
	return dl.scenarioBlock(script)
}

// editorBlock returns the editor's text, with the user's choice of calls.
func (dl *Dialog) editorBlock() string {
	block := dl.Editor.Model.CodeBlock()
	choice := dl.callsChoice()
	if choice == "" {
		return block
	}
	b, _ := figure.ReadAlone(block)
	return figure.Fenced(withHeader(b.Text, "playable", "playable: "+choice+"\n"))
}

// callsChoice returns the value of the option playable, or "" if the user has not changed the checkbox.
func (dl *Dialog) callsChoice() string {
	playable, isOffered := dl.sharedCalls()
	if !isOffered || !dl.State.togglesCalls {
		return ""
	}
	return strconv.FormatBool(playable)
}

// scenarioBlock returns a scenario below the options for what is shown. It returns "" if the scenario has no steps.
func (dl *Dialog) scenarioBlock(script string) string {
	b, _ := figure.ReadAlone(script)
	content := b.Text
	l, err := figure.Parse("", figure.ReadBlock(content).Scenario)
	if err != nil || len(l.Items) < 2 {
		return ""
	}
	var options string
	for _, line := range dl.shownOptions(l) {
		name, _, _ := strings.Cut(line, ":")
		if _, isHeader := scenarios.HeaderNamed(name); !isHeader {
			options += line
			continue
		}
		// A scenario has this setting as a header line. Its assertions may rule the new value out.
		changed := withHeader(content, name, line)
		if _, err := figure.Parse("", figure.ReadBlock(changed).Scenario); err == nil {
			content = changed
		}
	}
	return figure.Fenced(options + content)
}

// withHeader replaces the header line with a name, or adds it.
func withHeader(scenario, name, line string) string {
	lines := slices.Collect(strings.Lines(scenario))
	for i, old := range lines {
		if strings.TrimSpace(old) == "" {
			break
		}
		if strings.HasPrefix(old, name+":") {
			lines[i] = line
			return strings.Join(lines, "")
		}
	}
	return line + scenario
}

// withoutAssertions leaves only the calls of a saved session.
func withoutAssertions(script string) string {
	var out strings.Builder
	inAssertions := false
	for line := range strings.Lines(script) {
		inAssertions = line == "----\n" || inAssertions && line != "\n"
		if !inAssertions {
			out.WriteString(line)
		}
	}
	return out.String()
}

// shownOptions returns a line for each choice of the user that a figure of l would not make by itself.
func (dl *Dialog) shownOptions(l *scenarios.Lesson) (lines []string) {
	add := func(name, value string) {
		if value != "" {
			lines = append(lines, name+": "+value+"\n")
		}
	}
	step, from, to, autoplay := dl.shownSteps(l)
	add("step", step)
	add("autoplay", autoplay)
	add("from", from)
	add("to", to)
	h, isSession := &dl.Hash, dl.Head().Lesson == nil

	// A comparison takes no view and no code. A session's scenario has only the engine and the queue that it ran on.
	if engines, queues := dl.comparedSides(); len(engines)+len(queues) > 0 && !isSession {
		add("engine", strings.Join(engines, ","))
		add("queue", strings.Join(queues, ","))
		return lines
	}
	if !isSession && dl.Head().Engine != l.Engines[len(l.Engines)-1] {
		add("engine", dl.Head().Engine)
	}
	if !isSession && h.Queue != "" {
		add("queue", dl.Head().Lesson.Queue())
	}
	view := h.View
	// A saved session names the whole diagram, whichever part the playground shows.
	if (isSession || view == viewname.Graph) && !dl.HasLoop() {
		view = dl.PicturePlan()
	}
	if slices.Contains(figure.Choices("view"), view) {
		add("view", view)
	}
	add("playable", dl.callsChoice())
	if dl.ShowsSequence() {
		key, lanes := dl.Sequence.Filter()
		add("key", key)
		add("lanes", lanes)
	} else if dl.HasLoop() {
		add("informer", h.Informer)
		add("controller", h.Controller)
	}
	if dl.sharesSource() || h.Code == sourcepanel.Tab {
		add("code", "true")
	}
	return lines
}

// comparedSides returns the engines or the queues that are side by side.
func (dl *Dialog) comparedSides() (engines, queues []string) {
	rivals := dl.Comparison.Rivals()
	if len(rivals) < 2 || dl.Head().Lesson == nil {
		return nil, nil
	}
	for _, rival := range rivals {
		if dl.Comparison.TwoQueues() {
			queues = append(queues, rival.Lesson.Queue())
		} else {
			engines = append(engines, rival.Engine)
		}
	}
	return engines, queues
}

// shownSteps returns the options step, from, to and autoplay, each "" if the figure needs none.
func (dl *Dialog) shownSteps(l *scenarios.Lesson) (step, from, to, autoplay string) {
	h, first, last := dl.Head(), 0, len(l.Items)-1
	// Without a step, a figure plays by itself. That suits a lesson at its start, and a session at its last call.
	unchosen := 0
	if dl.Hash.IsFigure() {
		unchosen = catalog.FirstStep
	} else if h.Lesson == nil {
		first = max(last-h.Line.Last(), 0) // a saved session begins with the steps that set it up
		unchosen = last
	}
	n := first + h.Step
	// The figure would rest on the user's step, or else on its main step or its last.
	isChosen := n > unchosen || h.Lesson == nil && n < unchosen
	rest := last
	if isChosen {
		rest = n
	} else if dl.Hash.IsFigure() {
		rest = catalog.Cover(l)
	}
	usual := rest
	rest = first + dl.restingStep(rest-first)
	if rest != usual { // the user has not asked for a still of this step
		isChosen = true
		if !l.Ours() { // a lesson would stop at its first question
			autoplay = "true"
		}
	}
	if isChosen {
		n = rest
		step = cmp.Or(route.StepID(l, n), strconv.Itoa(n))
	}
	// A figure has a limit of steps, so a long run keeps those that lead to the user's.
	if last-first >= standalone.MaxSteps {
		first = max(first, n-standalone.MaxSteps+1)
		to = strconv.Itoa(first + standalone.MaxSteps - 1)
	}
	if first > 0 {
		from = strconv.Itoa(first)
	}
	return step, from, to, autoplay
}
