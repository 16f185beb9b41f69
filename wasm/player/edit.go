package player

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/model"
)

// edit is the mode of the editor. It shows the text's last run as a lesson.
type edit struct{ lesson }

// open begins with what the link brings: a file, a lesson, what was typed before, or a few lines.
func (e edit) open() {
	p := e.Player
	p.Head = nil
	if of := p.Hash.source(); of != "" && p.Edit.Origin != of {
		p.updateEditor(editor.Clear{})
		p.bring()
		return
	}
	var open editor.Open
	switch l := builtIn(p.Hash.Lesson); {
	case p.Hash.fromLink():
		open.Text, open.Origin = p.Edit.Text, p.Edit.Origin
	case l != nil && !p.Hash.File:
		open.Origin = p.Hash.Lesson
		open.Text, _ = builtInSource(l, p.Lang())
	case p.Hash.File && p.keptFile() != nil && p.File.rec == nil:
		open.Text, open.Translation = p.File.Text, p.File.Prose
	default:
		if p.Hash.Lesson != "" {
			p.say(noLesson(p.Hash.Lesson), true)
		}
		p.Hash.Lesson = ""
		open.Text = p.Edit.Draft(p.editorEnv())
	}
	open.Lesson = p.Hash.Lesson
	p.updateEditor(open)
}

// edited takes a file into the editor, whether or not it can be read as a scenario; false is one
// that has no place there.
func (p *Player) edited(f *File, n int) bool {
	if p.Hash.Page != "edit" || f == nil || f.rec != nil || f.trace() || len(f.Text) > maxScript {
		return false
	}
	p.say(nil, false)
	if f.prose() && n != p.brings {
		p.updateEditor(editor.OpenTranslation{Text: f.Text})
		return true
	}
	open := editor.Open{Text: f.Text, Translation: f.Prose, Lesson: p.Hash.Lesson}
	if p.Hash.fromLink() && n == p.brings {
		open.Origin = p.Hash.source()
	} else {
		p.Head = nil
	}
	p.updateEditor(open)
	p.besideIt()
	return true
}

func (p *Player) editorEnv() editor.Env {
	return editor.Env{Say: p.T, Stored: p.kept, Engine: p.Hash.Engine, Queue: p.Hash.Queue, MaxLoopEvents: editLoopEvents}
}

// EditorScreen returns the editor for display.
func (p *Player) EditorScreen() editor.Screen {
	m := &p.Edit
	return editor.Screen{Model: m, Teller: p.Teller(), Problems: m.Marks, Results: m.Ran, Status: m.Said}
}

// forwardEditor handles a message of the editor, and reports whether msg is one.
func (p *Player) forwardEditor(msg any) bool {
	switch msg := msg.(type) {
	case editor.Typed, editor.Cursor, editor.ToLine, editor.Fill, editor.RunAll, editor.Stop,
		editor.Translate, editor.TypedTranslation:
		p.updateOpenEditor(msg)
	case editor.Compressed:
		if msg.N >= 0 {
			p.updateOpenEditor(msg)
		} else if p.File != nil && p.File.packs == msg.N { // see packOwn
			p.File.packed = msg.Text
		}
	case editor.Save:
		Take(msg).do(p)
	default:
		return false
	}
	return true
}

// notifyEditor tells the editor, if it is open, about something that concerns the whole app.
func (p *Player) notifyEditor(msg any) {
	if p.Hash.Page == "edit" {
		p.updateEditor(msg)
	}
}

// updateOpenEditor drops a message that arrives after the user has left the editor.
func (p *Player) updateOpenEditor(msg any) {
	if p.Hash.Page != "edit" {
		p.quiet = true
		return
	}
	p.updateEditor(msg)
}

func (p *Player) updateEditor(msg any) {
	effects := p.Edit.Update(p.editorEnv(), msg)
	for _, e := range effects {
		switch e := e.(type) {
		case editor.Changed:
			p.Hash.Lesson, p.Hash.Src, p.Hash.Packed, p.Hash.Prose, p.Hash.File = "", "", "", "", false
		case editor.Show:
			p.showRun(e.Run)
		case editor.ShowLine:
			p.showLine(e.Line)
		default:
			p.carry(e)
		}
	}
}

// showRun shows a run at the step where the picture stood.
func (p *Player) showRun(run *scenarios.Run) {
	p.stop()
	h := &Playhead{Lesson: run.Lesson, Run: run, Engine: run.Engine, World: run.World, Speed: 1, Line: model.Played(run)}
	p.resolveStepIDs(run.Lesson)
	if was := p.Head; was != nil {
		h.Speed = was.Speed
		h.Seek(was.Step)
	} else {
		h.Seek(p.Hash.Step)
	}
	p.Head, p.walked = h, walk{}
}

func (p *Player) showLine(line int) {
	if p.Head == nil {
		return
	}
	if n := editor.StepAt(p.Head.Run, line); n != p.Head.Step {
		p.mode().seek(n)
	}
}

// marked returns the text of the effect [editor.Annotate].
func (p *Player) marked() string {
	if p.Hash.Page != "edit" {
		return ""
	}
	line := 0
	if p.Edit.Shown && p.Head != nil {
		line = p.Head.Run.Steps[p.Head.Step].Line
	}
	return p.Edit.Annotations(p.Teller(), line)
}

// textOf puts the text that is edited into a link.
func (p *Player) textOf(h *Hash) {
	if text, translation, ok := p.Edit.Carried(); ok && h.Page == "edit" {
		h.Packed, h.Prose = text, translation
		h.File = h.fromLink()
	}
}

// Complete returns the options at a line of the editor. before is the text of that line before the cursor.
func (p *Player) Complete(line int, before string) (typed string, options []scenarios.Option) {
	h := p.Head
	if h == nil {
		h = &Playhead{}
	}
	at := p.Edit.Place(line, before, h.Run, h.Line)
	if p.Hash.Page == "play" && p.hasLoop() { // the editor holds only declarations
		head := "id: mine\n\n"
		if h.fixing() {
			head += loopplay.Declarations(h.Exercise.Lesson) + "\n"
		}
		at.Text, at.Line = head+p.loop.editor.Text, line+strings.Count(head, "\n")
	}
	return scenarios.Complete(p.Lang(), at)
}
