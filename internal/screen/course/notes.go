package course

import (
	"github.com/informerscope/informerscope/internal/screen/course/teaching"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// The page for teachers: paths, and notes beside lessons. Notes are no part of the program; they are asked
// for once a page wants them.

// NoteWhat begins the name of what is got, before a language.
const NoteWhat = "notes."

// LoadNotes asks for the notes once more, after they could not be had.
type LoadNotes struct{}

func (LoadNotes) do(co *Course) { co.notes.Retry(co.Lang()) }

// Noted takes the notes of a language that were asked for.
func (co *Course) Noted(lang string, m effect.Got) { co.notes.Receive(lang, m.Code, m.Body) }

// Taught are the stops of the page for teachers: those of a path, or the one lesson that is asked for.
func (co *Course) Taught() []scenarios.Stop {
	if co.Hash.Page != "teach" {
		return nil
	}
	return teaching.Stops(co.Hash.Of, co.Hash.Lesson)
}

// Note is what a teacher has beside a lesson or a class, and whether the notes are here; lost says that they
// could not be had.
func (co *Course) Note(id string) (n scenarios.Note, here, lost bool) {
	return co.notes.Note(co.Lang(), id)
}

// WantNotes requests the teacher notes, once for each language.
func (co *Course) WantNotes() {
	if co.notes.Request(co.Lang()) {
		co.Emit(effect.Get{What: NoteWhat + co.Lang(), URL: co.Env.Web + teaching.NotesFile(co.Lang())})
	}
}

func (co *Course) wantTaughtNotes() {
	if len(co.Taught()) > 0 {
		co.WantNotes()
	}
}
