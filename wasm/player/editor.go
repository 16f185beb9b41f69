package player

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// Editor is the text of a scenario and its translation, with what was found in them.
type Editor struct {
	Text  string
	Line  int         // of the cursor, from 1
	Marks []Wrong     // what is wrong, by lines
	Ran   []Ran       // on every engine, once that was asked for
	Said  tell.Saying // what became of the last press

	Beside bool        // the translation is edited, too
	Prose  string      // its text; "" until there is one
	Lacks  tell.Saying // what it lacks, or why it cannot be read
	Asks   bool        // whether there is one where the text comes from

	Long  bool // the text is too long for a link
	Alone bool // the link has room for the text, and not for its translation

	// These mirror the model's Origin, File, Shown, Translation.Source and Translation.Template.
	from       string
	file       *scenarios.Lesson
	shown      bool
	src, begun string

	model editor.Model
}

type (
	// Wrong is what is wrong in a line; 0 is the file as a whole.
	Wrong editor.Problem
	// Ran says how many assertions failed on an engine and a queue; -1 is a command that was refused.
	Ran editor.Result
)

// load returns the model with the values of the fields that a caller can set.
func (e *Editor) load() *editor.Model {
	m, t := &e.model, &e.model.Translation
	m.Text, m.Line, m.Status = e.Text, e.Line, e.Said
	t.Visible, t.Text, t.Fetching = e.Beside, e.Prose, e.Asks
	t.Source, t.Template = e.src, e.begun
	return m
}

// publish copies the model to the other fields.
func (e *Editor) publish() {
	m, t := e.model, e.model.Translation
	*e = Editor{
		Text: m.Text, Line: m.Line, Said: m.Status,
		Beside: t.Visible, Prose: t.Text, Lacks: t.Status, Asks: t.Fetching,
		Long: m.Link.TooLong, Alone: m.Link.TextOnly,
		from: m.Origin, file: m.File, shown: m.Shown, src: t.Source, begun: t.Template,
		model: m,
	}
	for _, problem := range m.Problems {
		e.Marks = append(e.Marks, Wrong(problem))
	}
	for _, result := range m.Results {
		e.Ran = append(e.Ran, Ran(result))
	}
}

// Running reports whether a long run is in progress.
func (e *Editor) Running() bool {
	_, running := e.model.Running()
	return running
}

// Warnings returns the lines of the scenario that are valid but probably do not do what the author expects.
func (e *Editor) Warnings(lang string) []*scenarios.Error { return e.model.Warnings(lang) }

// EditorScreen returns the editor for display.
func (p *Player) EditorScreen() editor.Screen {
	return editor.Screen{Model: p.Edit.load(), Teller: p.Teller()}
}

// Vocabulary returns the words that the editor highlights.
func Vocabulary() (verbs []string) { return editor.Verbs() }

type (
	// Typed is the text as it stands in the editor, and the line of the cursor.
	Typed editor.Typed
	// Cursor says in which line the cursor stands.
	Cursor struct{ Line int }
	// StopEdit ends what is played.
	StopEdit struct{}
	// Fill writes what happens below each step.
	Fill struct{}
	// RunAll plays the text on every engine and queue that it lists, and on the queue that it does not.
	RunAll struct{}
	// ToLine puts the cursor into a line.
	ToLine struct{ N int }
	// Packed brings a text as links carry it.
	Packed editor.Compressed
	// Translate opens the translation beside the text, or closes it.
	Translate struct{}
	// Prosed is the translation as it stands there.
	Prosed struct{ Text string }
)

func (m Typed) do(p *Player)   { p.updateOpenEditor(editor.Typed(m)) }
func (m Cursor) do(p *Player)  { p.updateOpenEditor(editor.Cursor(m)) }
func (m Prosed) do(p *Player)  { p.updateOpenEditor(editor.TypedTranslation(m)) }
func (StopEdit) do(p *Player)  { p.updateEditor(editor.Stop{}) }
func (Fill) do(p *Player)      { p.updateEditor(editor.Fill{}) }
func (RunAll) do(p *Player)    { p.updateEditor(editor.RunAll{}) }
func (m ToLine) do(p *Player)  { p.updateEditor(editor.ToLine(m)) }
func (Translate) do(p *Player) { p.updateEditor(editor.Translate{}) }

func (m Packed) do(p *Player) {
	if m.N >= 0 {
		p.updateOpenEditor(editor.Compressed(m))
	} else if p.File != nil && p.File.packs == m.N { // see packOwn
		p.File.packed = m.Text
	}
}

type (
	// Put writes a text into the editor; PutProse the translation.
	Put      struct{ Text string }
	PutProse struct{ Text string }
	// Caret puts the cursor of the editor into a line.
	Caret struct{ Line int }
	// Pack packs a text for a link, and its translation where there is one, and answers with Packed.
	Pack editor.Compress
	// Marked tells the editor which line is shown, and what is wrong in which.
	Marked struct{ Text string }
)

func (e Put) String() string      { return "put " + short(e.Text) }
func (e PutProse) String() string { return "put beside " + short(e.Text) }
func (e Caret) String() string    { return "caret " + strconv.Itoa(e.Line) }
func (e Marked) String() string   { return "marked " + strings.ReplaceAll(e.Text, "\n", " | ") }

func (e Pack) String() string {
	if e.Prose != "" {
		return "pack " + short(e.Text) + " and " + short(e.Prose)
	}
	return "pack " + short(e.Text)
}

const editEvents = editor.MaxEvents

// translated is the language into which the editor translates.
var translated = editor.Language

func (p *Player) pack()   { p.updateEditor(editor.Share{}) }
func (p *Player) replay() { p.updateEditor(editor.Restart{}) }
func (p *Player) lacks()  { p.updateEditor(editor.CheckTranslation{}) }

func (p *Player) proseOf(id string) string { return p.Edit.model.KnownTranslation(p.editorEnv(), id) }

func (p *Player) besideCame(m Translation) {
	p.updateEditor(editor.FetchedTranslation{Name: m.Name, Text: m.Text, Error: m.Why})
}

func (p *Player) redraft() {
	if p.Hash.Page == "edit" {
		p.updateEditor(editor.LanguageChanged{})
	}
}
