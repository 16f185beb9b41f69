// Package teaching has what a teacher uses beside the lessons: the notes, and the stops of a class plan.
package teaching

import (
	"encoding/json"

	"github.com/informerscope/informerscope/scenarios"
)

// NotesFile returns the path of a language's notes among the web app's files. web/stills writes them.
func NotesFile(lang string) string { return "dist/stills/notes." + lang + ".json" }

// Notes are downloaded once for each language. The zero value has requested none.
type Notes struct{ downloads map[string]*download }

type download struct {
	byID   map[string]scenarios.Note // nil until the notes have arrived
	failed bool
}

// Request reports whether the host must download a language's notes now.
func (n *Notes) Request(lang string) bool {
	if n.downloads[lang] != nil {
		return false
	}
	if n.downloads == nil {
		n.downloads = map[string]*download{}
	}
	n.downloads[lang] = &download{}
	return true
}

// Retry makes the next Request for a language return true.
func (n *Notes) Retry(lang string) { delete(n.downloads, lang) }

// Receive takes the HTTP response to a request.
func (n *Notes) Receive(lang string, status int, body []byte) {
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
func (n *Notes) Note(lang, id string) (note scenarios.Note, loaded, failed bool) {
	d := n.downloads[lang]
	if d == nil {
		return scenarios.Note{}, false, false
	}
	return d.byID[id], d.byID != nil, d.failed
}
