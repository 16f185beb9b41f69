package input

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// IsWatch reports whether the file holds API objects or watch events.
func (f *File) IsWatch() bool { return f.kind == apiObjects || f.carrier }

// IsSavedWatch reports whether "informerscope watch" wrote the file. Call it before reading.
func (f *File) IsSavedWatch() bool {
	head := f.head()
	return f.IsWatch() && !f.carrier && bytes.Contains(head, []byte(`"`+watchfile.MarkKey+`":{"watch":`))
}

// StartsAsList reports whether the file starts with API objects that are not in watch events. Call it before reading.
func (f *File) StartsAsList() bool {
	head := f.head()
	hasObjects := bytes.Contains(head, []byte("metadata")) || bytes.Contains(head, []byte("items"))
	isKubectlOutput := f.IsWatch() && !f.carrier
	return isKubectlOutput && hasObjects && !HasWatchEvents(head)
}

// Watch calls each for the objects and events of a file for which IsWatch is true. Use it instead of Trace.
// It skips what is damaged. It then passes on a notice, and says more in f.Notices.
func (f *File) Watch(each func(watchfile.Entry)) error {
	if f.carrier {
		_, err := f.readCarried(each)
		return err
	}
	w := &watchReader{each: each}
	err := w.read(f)
	f.Notices = w.notices
	return err
}

// Objects is like Watch for one of the files of a dump. An empty list is no error, and neither is a file that
// has nothing to do with API objects.
func (f *File) Objects(each func(watchfile.Entry)) error {
	head := f.head()
	if f.kind != apiObjects {
		if bytes.IndexByte(head, 0) >= 0 {
			return message("input.encoding")
		}
		return nil
	}
	hasType := bytes.Contains(head, []byte("apiVersion"))
	w := &watchReader{each: each}
	err := w.read(f)
	isUnrelated := err == errNotObject || w.count == 0 && !hasType
	mayHoldObjects := w.loss.cut || w.loss.failed
	if !mayHoldObjects && (err == errEmpty || isUnrelated) {
		return nil
	}
	return err
}

var errEmpty error = message("input.empty")

// watchReader turns the documents of a file into entries.
type watchReader struct {
	each func(watchfile.Entry)
	// play, unless it is nil, also gets each object or event, with the size of the object.
	play func(doc fields, size int) error

	count   int  // objects and events
	saved   bool // "informerscope watch" wrote the file
	loss    loss
	notices []*Message
	// listed holds the kinds whose initial list has ended. kubectl prints that list as ADDED events.
	listed map[changes.Type]bool
	// versions holds the resourceVersion of each object that came without an event.
	versions map[changes.Ref]string
	// ignored lists the fields whose malformed timestamps have been reported.
	ignored []string
	// inLastItem is true while the last item of an unfinished YAML list is read.
	inLastItem bool
	// nesting counts the lists around the document that is being read.
	nesting int

	blocks *pasted.Reader // nil for a watch that a trace carries
	// elisions holds the lines at which text was left out, and elided the first lines of the objects around them.
	elisions, elided []int
}

// read reads a whole file. It fails if the file has nothing to use.
func (w *watchReader) read(f *File) error {
	if err := w.readBlocks(&lineFilter{in: f.text, loss: &w.loss}); err != nil {
		return err
	}
	f.LacksText = w.loss.cut || w.loss.lacksPage || w.loss.hasGap
	if w.count == 0 && !w.saved {
		return cmp.Or(w.loss.cause, errEmpty)
	}
	if w.loss.skipped > 0 {
		w.notices = append(w.notices, w.loss.skippedNotice())
	}
	if w.loss.cut {
		w.notice("input.cut")
	} else if w.loss.lacksPage {
		w.notice("input.page")
	}
	w.passLoss()
	return nil
}

// passLoss adds the damage to the watch itself, so that every report and every copy mentions it.
func (w *watchReader) passLoss() {
	isDamaged := w.loss.isInterrupted() || w.loss.cut || w.loss.lacksPage
	if isDamaged && !w.loss.passed {
		w.loss.passed = true
		w.each(watchfile.Marked(time.Time{}, watchfile.Mark{Notice: &changes.Notice{Reason: changes.NoticeDamaged}}))
	}
}

// notice adds a notice unless there already is one with that key.
func (w *watchReader) notice(key string, args ...string) {
	if !slices.ContainsFunc(w.notices, func(m *Message) bool { return m.Key == key }) {
		w.notices = append(w.notices, message(key, args...))
	}
}

// add passes on the document that starts on a line, or notes why it cannot.
func (w *watchReader) add(doc fields, line int) (err error) {
	e := watchfile.Entry{MayBeCut: w.inLastItem || slices.Contains(w.elided, line)}
	var arrived []byte
	raw := []byte(doc["object"])
	isEvent := doc.isEvent()
	if isEvent {
		e.Type, arrived = doc.text("type"), doc["time"]
		e.At, _ = time.Parse(time.RFC3339, doc.text("time")) // kubectl prints none
	} else {
		raw, _ = json.Marshal(doc) // it was just decoded
	}
	e.Object, err = changes.ParseDecoded(raw, changes.Type{})
	switch {
	case e.Type == "BOOKMARK":
		return w.addMark(e, doc[watchfile.MarkKey], arrived, line)
	case isEvent && slices.Index(trace.WatchNames[:], e.Type) <= 0:
		w.reject(line, fmt.Errorf("unknown watch event type %.40q: expected one of %s", e.Type, strings.Join(trace.WatchNames[1:], ", ")))
	case err != nil || e.Type == "ERROR":
		w.addOther(raw, line)
	case e.Object.APIVersion == "":
		w.reject(line, errNotObject)
	case !utf8.Valid(raw):
		w.notice("input.encoding")
		w.reject(line, message("input.encoding"))
	default:
		w.addObject(e, arrived)
		if w.play != nil {
			return w.play(doc, len(raw))
		}
	}
	return nil
}

func (w *watchReader) reject(line int, why error) {
	w.loss.skip(line, 1)
	w.loss.blame(why)
}

// addMark takes a bookmark, which says nothing unless it has a mark.
func (w *watchReader) addMark(e watchfile.Entry, mark, arrived []byte, line int) error {
	if mark == nil {
		return nil
	}
	if json.Unmarshal(mark, &e.Mark) != nil || e.Mark == nil {
		w.reject(line, errNotObject)
		return nil
	}
	if e.Mark.Version > watchfile.Version {
		return fmt.Errorf("the watch has format %d, but this release reads format %d: use a newer informerscope", e.Mark.Version, watchfile.Version)
	}
	if e.Mark.Scanned {
		if e.Object.APIVersion == "" || !utf8.Valid(e.Object.JSON()) {
			w.reject(line, errNotObject)
			return nil
		}
		e.Type, e.Mark = changes.TypeScanned, nil
	}
	w.saved = true
	w.pass(e, arrived)
	return nil
}

// addOther takes JSON that is not an object with a name.
func (w *watchReader) addOther(raw []byte, line int) {
	var other fields
	_ = json.Unmarshal(raw, &other) // another type has no kind
	switch other.text("kind") {
	case "Status":
		why := fmt.Sprintf("%.200s", redact.Text(other.text("message")))
		w.notice("input.status", "why", why)
		w.loss.blame(message("input.status", "why", why))
	case "Table":
		w.reject(line, message("input.table"))
	default:
		w.reject(line, errNotObject)
	}
}

func (w *watchReader) addObject(e watchfile.Entry, arrived []byte) {
	if w.count++; w.count == 1 {
		w.listed, w.versions = map[changes.Type]bool{}, map[changes.Ref]string{}
	}
	if e.Object.Kind == "Secret" && !w.saved {
		w.notice("input.secrets")
	}
	switch e.Type {
	case changes.TypeListed:
		w.noteVersion(e.Object)
	case changes.TypeAdded:
		if e.At.IsZero() && !w.saved && !w.listed[e.Object.Type] {
			e.Type = changes.TypeListed
		}
	default:
		w.listed[e.Object.Type] = true
	}
	w.pass(e, arrived)
}

// noteVersion detects kubectl's watch without --output-watch-events, which prints a deletion like an update.
func (w *watchReader) noteVersion(o changes.Object) {
	previous, known := w.versions[o.Ref]
	if known && previous != o.Version() {
		w.notice("input.deletions")
	}
	if len(w.versions) < maxImported {
		w.versions[o.Ref] = o.Version()
	}
}

// pass passes an entry on, and then a notice for each field that has its first malformed timestamp.
func (w *watchReader) pass(e watchfile.Entry, arrived []byte) {
	w.each(e)
	if w.loss.isInterrupted() { // at once, so that a cut of this part has the notice
		w.passLoss()
	}
	for _, n := range changes.IgnoredTimes(arrived, e.Object) {
		if !slices.Contains(w.ignored, n.Subject) {
			w.ignored = append(w.ignored, n.Subject)
			w.each(watchfile.Marked(e.At, watchfile.Mark{Notice: &n}))
		}
	}
}
