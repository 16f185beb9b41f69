package input

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/watchfile"
)

// IsWatch reports whether the file holds API objects or watch events.
func (f *File) IsWatch() bool { return f.kind == objectsJSON || f.kind == objectsYAML || f.carrier }

// IsSavedWatch reports whether "informerscope watch" wrote the file. Call it before reading.
func (f *File) IsSavedWatch() bool {
	head, _ := f.text.Peek(256) // a shorter file is returned whole
	return f.IsWatch() && !f.carrier && bytes.Contains(head, []byte(`"`+watchfile.MarkKey+`":{"watch":`))
}

// Watch calls each for the objects and events of a file for which IsWatch is true. Use it instead of Trace.
// It ignores a truncated last event.
func (f *File) Watch(each func(watchfile.Entry)) error {
	if f.carrier {
		_, err := f.readCarried(each)
		return err
	}
	im := &importer{watch: watchReader{each: each}, watchOnly: true}
	read := im.readJSON
	if f.kind == objectsYAML {
		read = im.readYAML
	}
	err := read(f.text)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
		return err
	}
	if im.count == 0 && !im.watch.saved {
		return message("input.unknown")
	}
	return nil
}

// watchReader turns the documents of a file into entries.
type watchReader struct {
	each  func(watchfile.Entry)
	saved bool // "informerscope watch" wrote the file
	// listed holds the kinds whose initial list has ended. kubectl prints that list as ADDED events.
	listed map[changes.Type]bool
	// ignored lists the fields whose malformed timestamps have been reported.
	ignored []string
}

// add passes a document on and reports whether it was an object or an event about one. It leaves anything
// else to the importer, which knows how to explain it.
func (w *watchReader) add(doc fields) (bool, error) {
	var e watchfile.Entry
	var arrived []byte
	raw := []byte(doc["object"])
	if raw != nil && doc["metadata"] == nil {
		e.Type, arrived = doc.text("type"), doc["time"]
		e.At, _ = time.Parse(time.RFC3339, doc.text("time")) // kubectl prints none
	} else {
		raw, _ = json.Marshal(doc) // it was just decoded
	}
	if mark := doc[watchfile.MarkKey]; e.Type == "BOOKMARK" && json.Unmarshal(mark, &e.Mark) == nil && e.Mark != nil {
		if e.Mark.Version > watchfile.Version {
			return false, fmt.Errorf("the watch has format %d, but this release reads format %d: use a newer informerscope", e.Mark.Version, watchfile.Version)
		}
		w.saved = true
		w.pass(e, arrived)
		return false, nil
	}
	var err error
	if e.Object, err = changes.ParseObject(raw, changes.Type{}); err != nil {
		return false, nil
	}
	switch e.Type {
	case changes.TypeListed:
	case changes.TypeAdded:
		if e.At.IsZero() && !w.saved && !w.listed[e.Object.Type] {
			e.Type = changes.TypeListed
		}
	case changes.TypeModified, changes.TypeDeleted:
		if w.listed == nil {
			w.listed = map[changes.Type]bool{}
		}
		w.listed[e.Object.Type] = true
	default:
		return false, nil
	}
	w.pass(e, arrived)
	return true, nil
}

// pass passes an entry on, and then a notice for each field that has its first malformed timestamp.
func (w *watchReader) pass(e watchfile.Entry, arrived []byte) {
	w.each(e)
	for _, n := range changes.IgnoredTimes(arrived, e.Object) {
		if !slices.Contains(w.ignored, n.Subject) {
			w.ignored = append(w.ignored, n.Subject)
			w.each(watchfile.Marked(e.At, watchfile.Mark{Notice: &n}))
		}
	}
}
