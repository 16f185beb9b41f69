package course

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// NoteWhat is the prefix of a request for teacher notes. The language follows it.
const NoteWhat = "notes."

// LoadNotes requests the notes again after a failed download.
type LoadNotes struct{}

func (LoadNotes) do(co *Course) { co.notes.retry(co.Lang()) }

// Noted handles the response to a request for a language's notes.
func (co *Course) Noted(lang string, m effect.Got) {
	co.notes.receive(lang, m.Code, m.Body)
	if id := co.notes.awaitedBy; id != "" && lang == co.Lang() {
		co.notes.awaitedBy = ""
		co.savePlan(id)
	}
}

// downloadPlan saves a built-in plan as a Markdown file, once its notes are there.
type downloadPlan struct{ id string }

func (m downloadPlan) do(co *Course) {
	_, isLoaded, hasFailed := co.Note(m.id)
	if isLoaded {
		co.savePlan(m.id)
		return
	}
	if hasFailed {
		co.notes.retry(co.Lang())
	}
	co.notes.awaitedBy = m.id
	co.WantNotes()
}

func (co *Course) savePlan(id string) {
	source := co.builtIn(id)
	if source.Notes == nil {
		co.Say(tell.Message("teach.lost"), true)
	}
	co.Emit(effect.Download{File: source.FileName(), Mime: "text/markdown", Text: source.Markdown()})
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
	if co.Hash.Of != route.OwnPlan && co.NamedPlan() != nil {
		co.WantNotes()
	}
}

// notesFile returns the path of a language's notes among the web app's files. web/stills writes them.
func notesFile(lang string) string { return "dist/stills/notes." + lang + ".json" }

// teacherNotes are downloaded once for each language. The zero value has requested none.
type teacherNotes struct {
	downloads map[string]*download
	awaitedBy string // the plan that the user wants to download, or ""
}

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

// all returns a language's notes, or nil until they have arrived.
func (n *teacherNotes) all(lang string) map[string]scenarios.Note {
	if d := n.downloads[lang]; d != nil {
		return d.byID
	}
	return nil
}

// Note returns the note of a lesson or a class plan, and the state of its language's download.
func (n *teacherNotes) Note(lang, id string) (note scenarios.Note, loaded, failed bool) {
	d := n.downloads[lang]
	if d == nil {
		return scenarios.Note{}, false, false
	}
	return d.byID[id], d.byID != nil, d.failed
}
