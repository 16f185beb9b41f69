package trace

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
)

// The file form: JSON lines, the first a header. A "def" line precedes the first use of
// what it defines. Readers ignore fields they do not know and refuse versions they do not
// know.
//
//	{"format":"informerscope-trace","version":1,"from":1}
//	{"def":"part","id":1,"name":"queue","kind":"queue"}
//	{"def":"text","id":1,"text":"a"}
//	{"seq":1,"at":0,"op":"queue.add","part":1,"key":1,"after":3,"first":true}
const (
	Format  = "informerscope-trace"
	Version = 1
)

// version2 is the format with components and causes; see Recorder.FormatVersion.
const version2 = 2

// Bounds of what ReadJSON takes, so that a bad file cannot fill the memory.
const (
	MaxLine   = 4 << 20   // bytes of a line
	MaxEvents = 5_000_000 // in format 1; see Decoder.MaxEvents
)

type header struct {
	Format  string  `json:"format"`
	Version int     `json:"version"`
	From    uint64  `json:"from,omitempty"` // Seq of the first event; 0 is 1
	Source  Source  `json:"source,omitzero"`
	Process Process `json:"process,omitzero"`
}

// entry is any line after the header; which fields count depends on Def and Op.
type entry struct {
	Def  string     `json:"def,omitempty"` // "text", "part", "actor", "object", "list"
	ID   int64      `json:"id,omitempty"`
	Text string     `json:"text,omitempty"`
	Name string     `json:"name,omitempty"`
	Kind string     `json:"kind,omitempty"`
	Refs [][2]int64 `json:"refs,omitempty"`
	UID  string     `json:"uid,omitempty"`
	RV   string     `json:"rv,omitempty"`
	Node string     `json:"node,omitempty"`
	Body string     `json:"body,omitempty"`

	Owner     string `json:"owner,omitempty"` // of an object
	OwnerKind string `json:"ownerKind,omitempty"`

	Component int64    `json:"component,omitempty"`
	Frames    []Frame  `json:"frames,omitempty"`
	Excerpt   *Excerpt `json:"excerpt,omitempty"`
	Code      *Code    `json:"code,omitempty"`
	Diff

	Attachment json.RawMessage `json:"attachment,omitempty"` // of a list

	Seq    uint64 `json:"seq,omitempty"`
	At     int64  `json:"at,omitempty"`
	Op     string `json:"op,omitempty"`
	Part   uint16 `json:"part,omitempty"`
	Actor  uint16 `json:"actor,omitempty"`
	Key    int64  `json:"key,omitempty"`
	Val    int64  `json:"val,omitempty"`
	A      int64  `json:"a,omitempty"`
	B      int64  `json:"b,omitempty"`
	Before uint8  `json:"before,omitempty"`
	After  uint8  `json:"after,omitempty"`
	First  bool   `json:"first,omitempty"`
}

// WriteJSON writes all kept events.
func (r *Recorder) WriteJSON(w io.Writer) error {
	b := bufio.NewWriter(w)
	if err := NewWriter(b, r, Source{}).Flush(); err != nil {
		return err
	}
	return b.Flush()
}

var opByName = func() map[string]Op {
	m := map[string]Op{}
	for _, op := range Ops() {
		m[op.String()] = op
	}
	return m
}()

// ReadJSON reads what WriteJSON wrote into a new Recorder without bound. Its ids may differ
// from the writer's. Errors name the line, what was seen and what was expected.
// Unlike ReadFile, it rejects an incomplete trace.
func ReadJSON(in io.Reader) (*Recorder, error) {
	f, err := ReadFile(in)
	switch {
	case err != nil:
		return nil, err
	case f.Skipped > 0:
		return nil, fmt.Errorf("trace: the trace starts at event %d and cannot be replayed without the earlier events; record with a larger buffer", f.Skipped+1)
	case f.TruncatedAt > 0:
		return nil, fmt.Errorf("trace: line %d: %w", f.TruncatedAt, io.ErrUnexpectedEOF)
	}
	return f.Recorder, nil
}
