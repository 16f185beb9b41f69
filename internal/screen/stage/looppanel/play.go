package looppanel

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// maxFailures limits the failed assertions that an exercise lists.
const maxFailures = 3

// Program returns the controls that choose or edit a link's program, which is "" in a branch of a lesson.
// own is the controller that the user wrote last, or "". The controls in more can be nil.
func (p Panels) Program(program, own string, more ...*dom.Node) *dom.Node {
	editing := p.Editor.Open && program != ""
	tools := []*dom.Node{p.button("", p.say("play.edit"), loopplay.ToggleEdit, "").Attr("aria-expanded", strconv.FormatBool(editing))}
	if program != "" {
		presets := []loopplay.Option{{Label: p.say("play.sample"), Value: loopplay.Sample}}
		for _, l := range scenarios.InOrder() {
			if l.Program() != nil {
				presets = append(presets, loopplay.Option{Label: text.Plain(l.Text(p.Lang, "title")), Value: l.ID})
			}
		}
		if loopplay.Source(program) == program {
			own = program
		}
		if own != "" {
			presets = append(presets, loopplay.Option{Label: p.say("play.custom"), Value: own})
		}
		tools = append([]*dom.Node{p.menu(p.say("play.pick"), loopplay.Preset, presets, program)}, tools...)
	}
	editor := el("div", "", "")
	if editing {
		editor = p.editor(p.say("play.apply"))
	}
	return el("section", "loop-play", "", el("div", "tools", "", tools...).Append(more...), editor)
}

// CommandLine returns the field in which any command can be typed.
func (p Panels) CommandLine() *dom.Node {
	return el("section", "loop-play", "", p.form(p.say("play.command"), "hold Pod.watch", p.say("play.run"), loopplay.Command))
}

// Attempt returns an exercise's editor with the result of its test.
func (p Panels) Attempt(run *scenarios.Run) *dom.Node {
	var results []*dom.Node
	for _, f := range run.Failures[:min(len(run.Failures), maxFailures)] {
		results = append(results, p.button("failed", loopplay.Sentence(run.Lesson, f, p.Lang), loopplay.Seek, strconv.FormatUint(run.Steps[f.Step].To, 10)))
	}
	return p.editor(p.say("exercise.run"), results...)
}

// editor leaves the text area empty, because the browser owns what is typed there. See Sync.
func (p Panels) editor(apply string, results ...*dom.Node) *dom.Node {
	if p.Editor.Err != nil {
		line, message := loopplay.Locate(p.Editor.Err, p.Lang)
		if message = text.Visible(message); line > 0 {
			message = p.say("play.line", "n", strconv.Itoa(line), "text", message)
		}
		results = []*dom.Node{el("p", "failed", message)}
	}
	for _, line := range script.UncheckedWrites(p.Editor.Text) {
		results = append(results, el("p", "failed warning", p.say("play.unchecked", "n", strconv.Itoa(line))))
	}
	var syntax []*dom.Node
	for _, rule := range scenarios.LoopHelp(p.Lang) {
		syntax = append(syntax, el("dt", "", rule.Form), el("dd", "", rule.Help))
	}
	area := el("textarea", "", "").Attr("id", loopplay.EditorID).Attr("aria-label", p.say("play.edit")).Attr("wrap", "off").
		Attr("rows", min(strings.Count(p.Editor.Text, "\n")+2, 18)).Attr("spellcheck", "false").Attr("autocapitalize", "off")
	return el("loop-editor", "", "",
		p.on(area, "input", loopplay.Type, fieldValue),
		el("div", "rich", "").Attr("id", loopplay.RichID).Attr("hidden", true),
		el("div", "tools", "", p.button("main", apply, loopplay.Apply, "")),
		el("div", "", "", results...).Attr("role", "status"),
		el("p", "simplified", p.say("play.simplified")),
		el("details", "", "", el("summary", "", p.say("play.syntax")), el("dl", "", "", syntax...)))
}

// Sync updates what the browser owns after a render: the editor's text if it was replaced, and the code
// pane's scroll position if the current line has changed. enrich puts the scenario editor over a text area.
func (p Panels) Sync(element func(id string) app.Value, enrich func(area, host app.Value), mark func(area app.Value, marks string)) {
	area, host := element(loopplay.EditorID), element(loopplay.RichID)
	if p.Editor != nil && changed(area, strconv.Itoa(p.Editor.Revision)) {
		area.Set("value", p.Editor.Text)
		enrich(area, host)
	}
	marks := "0" // no line belongs to the current step
	if p.Editor != nil && p.Editor.Err != nil {
		line, message := loopplay.Locate(p.Editor.Err, p.Lang)
		marks += "\n" + strconv.Itoa(line) + " " + message
	}
	if changed(host, marks) {
		mark(area, marks)
	}
	if pane := element(loopplay.CodeID); pane.Truthy() {
		p.scrollCode(pane)
	}
}
