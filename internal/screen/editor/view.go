package editor

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/editor/preview"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The ids of elements.
const (
	TextID        = "edit-text"
	TranslationID = "edit-prose"
	// RichID is the element in which web/editor replaces the text area, if it was built. It keeps the
	// area's text and cursor equal to its own.
	RichID = "edit-rich"
	// BlockID is the field from which the browser copies the code block.
	BlockID = "edit-block"
	copyID  = "edit-copy"
)

// maxListed limits the listed problems, and the listed warnings.
const maxListed = 20

// Screen is the editor with what its view needs.
type Screen struct {
	*Model
	Teller    tell.Teller
	LoadLink  string // runs the text if it is a load scenario
	IsUnsaved bool   // the browser has refused the draft
	// These elements are shared with other pages.
	Drafts, FileChooser, Tutorial, ReferenceLink *dom.Node
}

// View returns the editor. It has its own tag, so that the patcher never reuses another page's text area.
func (s Screen) View() *dom.Node {
	say, hint := s.Teller.Say, "edit.hint"
	if s.InPost() {
		hint = "edit.hint.post"
	}
	return dom.Elem("edit-panel").Class("editor").Body(
		dom.Label().Class("sr").For(TextID).Text(say("edit.text")),
		textArea(TextID).Attr("autocapitalize", "off").Attr("wrap", "off").Rows(20).
			OnInput(typed).On("keyup", cursorMoved).OnClick(cursorMoved),
		dom.Div().Class("rich").ID(RichID).Hidden(true),
		s.translation(),
		statusLine(s.Teller.Tell(s.Lacks)).Hidden(s.InPost()),
		s.tools(),
		// This has a fixed height beside the diagram, so that a message does not move the buttons above it.
		dom.Div().Class("feedback").Body(
			s.blockField(),
			dom.Div().Class("tools busy").Hidden(s.runner.current == nil).Body(button("edit-stop", say("edit.stop"), Stop{})),
			dom.P().Class("said unsaved").Role("alert").Hidden(!s.IsUnsaved).Text(say("edit.unsaved")),
			s.statusOrLoad(),
			s.results(),
			s.problems(),
			dom.Details().Body(dom.Summary().Text(say("tutorial.title")), s.Tutorial),
			dom.P().Class("quiet").Body(dom.Text(say(hint)+" "), s.ReferenceLink),
		),
	)
}

// blockField returns the field from which the block is copied. It takes room only if the user must copy it by hand.
func (s Screen) blockField() *dom.Node {
	field := textArea(BlockID).ReadOnly(true).Rows(3).Hidden(s.copying == "").Aria("label", s.Teller.Say("figures.block")).Text(s.copying)
	if !s.isCopyRefused {
		field.Class("unseen")
	}
	return field
}

func typed(e dom.Event) dom.Msg {
	value := e.Source.Get("value").String()
	return Typed{Text: value, Line: lineAt(value, e.Source.Get("selectionStart").Int())}
}

func cursorMoved(e dom.Event) dom.Msg { return Cursor{typed(e).(Typed).Line} }

func (s Screen) translation() *dom.Node {
	say := s.Teller.Say
	return dom.Div().Class("prose").Hidden(!s.Beside || s.InPost()).Body(
		dom.Div().Class("tools").Body(
			dom.Label().For(TranslationID).Text(say("edit.prose")),
			button("file-md", say("edit.save.prose"), Save{"md"}),
		),
		textArea(TranslationID).Rows(12).ReadOnly(s.Asks).
			OnInput(dom.Typed(func(value string) dom.Msg { return TypedTranslation{value} })),
	)
}

// tools returns the buttons. One that does not apply to the text is disabled, so that the others keep their places.
func (s Screen) tools() *dom.Node {
	say := s.Teller.Say
	hasNoSteps := s.InPost() && !s.post.block.hasSteps()
	return dom.Div().Class("tools").Body(
		button("copy-block", say("figures.copy"), copyBlock{}).ID(copyID).Class("main"),
		button("fill", say("edit.fill"), Fill{}).Disabled(hasNoSteps),
		s.FileChooser,
		button("file-iq", say("edit.save"), Save{"iq"}),
		s.Drafts,
		button("edit-start-over", say("ex.anew"), startOver{}).Disabled(s.Text == example),
		button("beside", say("edit.beside"), Translate{}).Aria("pressed", s.Beside).Hidden(s.InPost()),
		button("run-all", say("edit.all"), RunAll{}).Hidden(s.InPost()),
	)
}

func (s Screen) status() string {
	if unlisted := len(s.Marks) - maxListed; unlisted > 0 {
		return s.Teller.Say("edit.more", "n", strconv.Itoa(unlisted))
	}
	return s.Teller.Tell(s.Said)
}

func (s Screen) results() *dom.Node {
	list := dom.Ul().Class("ran")
	for _, r := range s.Ran {
		list.Append(dom.Li().DataSet("engine", r.On).Text(r.describe(s.Teller)))
	}
	return list
}

func (r Result) describe(t tell.Teller) string {
	switch {
	case r.Other != nil:
		return t.Tell(r.Other)
	case r.Wrong < 0:
		return t.Say("edit.refused", "engine", r.On)
	case r.Wrong > 0:
		return t.Say("edit.wrong", "engine", r.On, "n", strconv.Itoa(r.Wrong))
	}
	return t.Say("edit.holds", "engine", r.On)
}

// problems lists the problems and the warnings. Each moves the cursor to its line.
func (s Screen) problems() *dom.Node {
	list := dom.Ol().Class("marks").Aria("label", s.Teller.Say("edit.marks"))
	for _, p := range s.Marks[:min(len(s.Marks), maxListed)] {
		list.Append(dom.Li().Body(
			dom.Button().Type("button").DataSet("line", p.Line).Text(s.Teller.Tell(p.Says)).OnClick(dom.Send(ToLine{p.Line})),
		))
	}
	warnings := s.listedWarnings()
	for _, w := range warnings[:min(len(warnings), maxListed)] {
		label := s.Teller.Say("editor.warning", "n", strconv.Itoa(max(w.Line, 1)), "text", text.Visible(w.Text))
		list.Append(dom.Li().Class("warning").Body(button("warning", label, ToLine{w.Line})))
	}
	return list
}

// listedWarnings returns the warnings of the preview that is shown.
func (s Screen) listedWarnings() (all []preview.Message) {
	if s.InPost() {
		return s.post.warnings
	}
	for _, w := range s.Warnings(s.Teller.Lang) {
		all = append(all, preview.Message{Line: w.Line, Text: w.Text})
	}
	return all
}

func textArea(id string) *dom.Node {
	return dom.Textarea().ID(id).Spellcheck(false).Attr("autocomplete", "off")
}

func statusLine(status string) *dom.Node { return dom.P().Class("said").Role("status").Text(status) }

func button(act, label string, m dom.Msg) *dom.Node {
	return dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(m))
}
