package trace

import (
	"encoding/json"
	"fmt"
	"io"
	"strconv"

	"github.com/informerscope/informerscope/internal/text/redact"
)

// FormatVersion returns the oldest file format that can hold the trace: 1 or 2.
func (r *Recorder) FormatVersion() int { return r.versionFrom(r.Oldest()) }

func (r *Recorder) versionFrom(seq uint64) int {
	if r.detailed || len(r.components) > 0 || r.Process != (Process{}) {
		return version2
	}
	for ; seq < r.next; seq++ {
		if e := r.event(seq); e.Op >= Gap || e.Flag&Restated != 0 {
			return version2
		}
	}
	return Version
}

// Writer writes a trace file while events are being recorded. It needs the same lock as its Recorder.
type Writer struct {
	r       *Recorder
	w       io.Writer
	out     *json.Encoder
	err     error
	source  Source
	version int
	next    uint64 // Seq of the next event to write
	at      int64  // of the last event row
	row     []byte
	mask    *redact.Masker // nil keeps credentials

	// What has been defined so far.
	parts, revision, attached            int
	texts, objects, actors, sites, diffs map[ID]bool
}

// NewWriter writes the header to w and returns a Writer that starts at r's oldest event. It does not
// buffer. Flush reports any write error. The file has r's FormatVersion; if that changes later, the
// Writer continues with a segment in format 2.
//
// The credentials in objects, changed values and error messages become marks such as ***1***, which are
// equal where the values were. The Recorder does not change.
func NewWriter(w io.Writer, r *Recorder, source Source) *Writer {
	t := &Writer{r: r, w: w, out: json.NewEncoder(w), source: source, parts: 1, next: r.Oldest(), mask: new(redact.Masker),
		texts: map[ID]bool{}, objects: map[ID]bool{}, actors: map[ID]bool{}, sites: map[ID]bool{}, diffs: map[ID]bool{}}
	t.out.SetEscapeHTML(false)
	t.header(r.FormatVersion())
	return t
}

func (w *Writer) header(version int) {
	w.version = version
	w.put(header{Format: Format, Version: version, From: w.next, Source: w.source, Process: w.r.Process})
}

// Flush writes the events recorded since the last call. It fails if the Recorder has dropped any of them.
func (w *Writer) Flush() error {
	r := w.r
	if w.err == nil && w.next < r.Oldest() {
		w.err = fmt.Errorf("trace: events %d to %d were dropped before they were written; flush more often or use a larger buffer", w.next, r.Oldest()-1)
	}
	if w.err == nil && w.version == Version && r.versionFrom(w.next) == version2 {
		w.header(version2)
	}
	w.topology()
	for ; w.next <= r.Len() && w.err == nil; w.next++ {
		w.event(r.event(w.next))
	}
	w.attach()
	return w.err
}

func (w *Writer) put(v any) {
	if w.err == nil {
		w.err = w.out.Encode(v)
	}
}

// topology defines new parts, and everything again if a component or an edge has changed.
func (w *Writer) topology() {
	r := w.r
	var edges []Edge
	if w.version == version2 && w.revision != r.revision {
		w.revision, w.parts, edges = r.revision, 1, r.edges
		for i, c := range r.Components()[1:] {
			w.site(c.Site)
			w.put(struct {
				Def string `json:"def"`
				ID  int    `json:"id"`
				Component
			}{"component", i + 1, c})
		}
	}
	for ; w.parts < len(r.parts); w.parts++ {
		p := r.parts[w.parts]
		w.put(entry{Def: "part", ID: int64(w.parts), Name: p.Name, Kind: p.Kind, Component: int64(r.ComponentOf(uint16(w.parts)))})
	}
	for _, e := range edges {
		w.site(e.Site)
		w.put(struct {
			Def string `json:"def"`
			Edge
		}{"edge", e})
	}
}

// firstUse reports whether id still needs a definition, and marks it as defined.
func firstUse(defined map[ID]bool, id ID) bool {
	if id == 0 || defined[id] {
		return false
	}
	defined[id] = true
	return true
}

func (w *Writer) site(id ID) {
	if !firstUse(w.sites, id) {
		return
	}
	code := w.r.Code(id)
	if code != nil {
		for _, n := range code.Ran {
			w.site(ID(max(-n, 0)))
		}
	}
	w.put(entry{Def: "site", ID: int64(id), Frames: w.r.Frames(id), Code: code})
}

func (w *Writer) text(id ID) {
	if firstUse(w.texts, id) {
		w.defineText(id, w.r.Text(id))
	}
}

func (w *Writer) defineText(id ID, text string) {
	switch {
	case w.version == Version:
		w.put(entry{Def: "text", ID: int64(id), Text: text})
	case w.r.ids[w.r.Text(id)] != id:
		w.put([]any{"t", id, text, 1})
	default:
		w.put([]any{"t", id, text})
	}
}

// textOrID returns the id of s if it has one, and otherwise s.
func (w *Writer) textOrID(s string) any {
	if id, ok := w.r.ids[s]; ok {
		w.text(id)
		return id
	}
	return s
}

func (w *Writer) object(id ID) {
	if !firstUse(w.objects, id) {
		return
	}
	o, m := w.r.Object(id), w.r.Meta(id)
	o.Body = w.maskedBody(o.Body)
	if w.version == Version {
		owner := w.r.Owner(id)
		w.put(entry{Def: "object", ID: int64(id), Name: o.Key, UID: o.UID, RV: o.RV, Node: o.Node, Body: o.Body, Owner: owner.Name, OwnerKind: owner.Kind})
		return
	}
	w.text(m.OwnerKind)
	w.text(m.OwnerName)
	w.text(m.OwnerUID)
	w.text(m.Finalizers)
	w.text(m.Status)
	var deleting ID
	if m.Deleting {
		deleting = 1
	}
	cells := []any{"o", id, w.textOrID(o.Key), w.textOrID(o.UID), o.RV, m.Generation, deleting, m.OwnerKind, m.OwnerName, m.OwnerUID, w.textOrID(o.Node), w.textOrID(o.Body), m.Finalizers, m.Status}
	for cells[len(cells)-1] == ID(0) {
		cells = cells[:len(cells)-1]
	}
	w.put(cells)
}

// event writes e after the definitions that it needs.
func (w *Writer) event(e *Event) {
	r, info := w.r, e.Op.info()
	w.text(e.Key)
	switch {
	case info.Object:
		w.object(e.Val)
	case quotesProgram(e.Op):
		w.message(e.Val)
	default:
		w.text(e.Val)
	}
	if firstUse(w.actors, ID(e.Actor)) {
		w.put(entry{Def: "actor", ID: int64(e.Actor), Name: r.ActorName(e.Actor)})
	}
	switch {
	case e.Op.Lists():
		list := entry{Def: "list", ID: e.A}
		for _, ref := range r.Refs(e) {
			w.text(ref.Key)
			w.object(ref.Object)
			list.Refs = append(list.Refs, [2]int64{int64(ref.Key), int64(ref.Object)})
		}
		w.put(list)
	case e.Op == WriteDone:
		w.message(ID(e.B))
	case e.Op.hasDiff() && firstUse(w.diffs, ID(e.A)):
		w.put(entry{Def: "diff", ID: e.A, Diff: w.maskedDiff(r.Diff(e.A))})
	}
	if w.version == version2 {
		w.eventRow(e)
		return
	}
	w.put(entry{Seq: e.Seq, At: e.At, Op: info.Name, Part: e.Part, Actor: e.Actor, Key: int64(e.Key), Val: int64(e.Val),
		A: e.A, B: e.B, Before: e.Before, After: e.After, First: e.Flag&First != 0})
}

func (w *Writer) eventRow(e *Event) {
	l := w.r.linkOf(e.Seq)
	w.site(l.site)
	cells := []int64{colOp: int64(e.Op), colTime: e.At - w.at, colPart: int64(e.Part), colFlag: int64(e.Flag), colKey: int64(e.Key),
		colCause: int64(l.back), colActor: int64(e.Actor), colBefore: int64(e.Before), colAfter: int64(e.After), colVal: int64(e.Val),
		colA: e.A, colB: e.B, colSite: int64(l.site)}
	for len(cells) > 1 && cells[len(cells)-1] == 0 {
		cells = cells[:len(cells)-1]
	}
	b := append(w.row[:0], '[')
	for _, n := range cells {
		b = append(strconv.AppendInt(b, n, 10), ',')
	}
	w.row, w.at = append(b[:len(b)-1], "]\n"...), e.At
	if w.err == nil {
		_, w.err = w.w.Write(w.row)
	}
}
