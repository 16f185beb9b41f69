package trace

import (
	"encoding/json"
	"fmt"
	"io"
)

// Writer writes a trace file while events are being recorded. It needs the same lock as its Recorder.
type Writer struct {
	definer definer
	parts   int    // the next part to define
	next    uint64 // Seq of the next event to write
}

// NewWriter writes the header to w and returns a Writer that starts at r's oldest event. It does not
// buffer. Flush reports any write error.
func NewWriter(w io.Writer, r *Recorder, source Source) *Writer {
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	d := definer{r: r, out: out, texts: map[ID]bool{}, objects: map[ID]bool{}, actors: map[uint16]bool{}}
	d.put(header{Format: Format, Version: Version, From: r.Oldest(), Source: source})
	return &Writer{definer: d, parts: 1, next: r.Oldest()}
}

// Flush writes the events recorded since the last call. It fails if the Recorder has dropped any of them.
func (w *Writer) Flush() error {
	d, r := &w.definer, w.definer.r
	if d.err == nil && w.next < r.Oldest() {
		d.err = fmt.Errorf("trace: events %d to %d were dropped before they were written; flush more often or use a larger buffer", w.next, r.Oldest()-1)
	}
	for ; w.parts < len(r.parts); w.parts++ {
		d.put(entry{Def: "part", ID: int64(w.parts), Name: r.parts[w.parts].Name, Kind: r.parts[w.parts].Kind})
	}
	for ; w.next <= r.Len() && d.err == nil; w.next++ {
		d.event(r.Event(w.next))
	}
	return d.err
}
