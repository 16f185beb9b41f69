package course

import (
	"github.com/informerscope/informerscope/internal/screen/course/teaching"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// NoteWhat is the prefix of a request for teacher notes. The language follows it.
const NoteWhat = "notes."

// LoadNotes requests the notes again after a failed download.
type LoadNotes struct{}

func (LoadNotes) do(co *Course) { co.notes.Retry(co.Lang()) }

// Noted handles the response to a request for a language's notes.
func (co *Course) Noted(lang string, m effect.Got) { co.notes.Receive(lang, m.Code, m.Body) }

// Taught returns the stops that the page for teachers shows: those of a class plan, or a single lesson.
func (co *Course) Taught() []scenarios.Stop {
	if co.Hash.Page != "teach" {
		return nil
	}
	return teaching.Stops(co.Hash.Of, co.Hash.Lesson)
}

// Note returns the teacher note of a lesson or a class plan, and the state of the download.
func (co *Course) Note(id string) (n scenarios.Note, loaded, failed bool) {
	return co.notes.Note(co.Lang(), id)
}

// WantNotes requests the teacher notes, once for each language. They are not part of the binary.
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
