package course

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// NoteWhat is the prefix of a request for teacher notes. The language follows it.
const NoteWhat = "notes."

// LoadNotes requests the notes again after a failed download.
type LoadNotes struct{}

func (LoadNotes) do(co *Course) { co.notes.retry(co.Lang()) }

// Noted handles the response to a request for a language's notes.
func (co *Course) Noted(lang string, m effect.Got) { co.notes.receive(lang, m.Code, m.Body) }

// Taught returns the stops that the page for teachers shows: those of a class plan, or a single lesson.
func (co *Course) Taught() []scenarios.Stop {
	if co.Hash.Page != "teach" {
		return nil
	}
	return stopsOf(co.Hash.Of, co.Hash.Lesson)
}

// Note returns the teacher note of a lesson or a class plan, and the state of the download.
func (co *Course) Note(id string) (n scenarios.Note, loaded, failed bool) {
	return co.notes.Note(co.Lang(), id)
}

// WantNotes requests the teacher notes, once for each language. They are not part of the binary.
func (co *Course) WantNotes() {
	if co.notes.request(co.Lang()) {
		co.Emit(effect.Get{What: NoteWhat + co.Lang(), URL: co.Env.Web + notesFile(co.Lang())})
	}
}

func (co *Course) wantTaughtNotes() {
	if len(co.Taught()) > 0 {
		co.WantNotes()
	}
}

// notesFile returns the path of a language's notes among the web app's files. web/stills writes them.
func notesFile(lang string) string { return "dist/stills/notes." + lang + ".json" }

// teacherNotes are downloaded once for each language. The zero value has requested none.
type teacherNotes struct{ downloads map[string]*download }

type download struct {
	byID   map[string]scenarios.Note // nil until the notes have arrived
	failed bool
}

// request reports whether the caller must download a language's notes now.
func (n *teacherNotes) request(lang string) bool {
	if n.downloads[lang] != nil {
		return false
	}
	if n.downloads == nil {
		n.downloads = map[string]*download{}
	}
	n.downloads[lang] = &download{}
	return true
}

// retry makes the next request for a language return true.
func (n *teacherNotes) retry(lang string) { delete(n.downloads, lang) }

// receive takes the HTTP response to a request.
func (n *teacherNotes) receive(lang string, status int, body []byte) {
	d := n.downloads[lang]
	if d == nil || d.byID != nil {
		return
	}
	var byID map[string]scenarios.Note
	d.failed = status != 200 || json.Unmarshal(body, &byID) != nil || byID == nil
	if !d.failed {
		d.byID = byID
	}
}

// Note returns the note of a lesson or a class plan, and the state of its language's download.
func (n *teacherNotes) Note(lang, id string) (note scenarios.Note, loaded, failed bool) {
	d := n.downloads[lang]
	if d == nil {
		return scenarios.Note{}, false, false
	}
	return d.byID[id], d.byID != nil, d.failed
}
