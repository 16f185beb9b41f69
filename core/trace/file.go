package trace

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"unicode/utf8"
)

// Source identifies the API resource that a trace was recorded from. The zero value means unknown.
type Source struct {
	Group        string `json:"group,omitempty"`
	Version      string `json:"version,omitempty"`
	Resource     string `json:"resource,omitempty"` // plural, such as "pods"
	Kind         string `json:"kind,omitempty"`
	Namespaced   bool   `json:"namespaced,omitempty"`
	Namespace    string `json:"namespace,omitempty"` // "" is all namespaces
	MetadataOnly bool   `json:"metadataOnly,omitempty"`
	Anonymised   bool   `json:"anonymised,omitempty"`
}

// File is the content of a trace file.
type File struct {
	Recorder *Recorder
	Source   Source
	// Skipped counts the events that were dropped before the file was written. The remaining events
	// are renumbered from 1.
	Skipped uint64
	// TruncatedAt is the number of the line at which the file is cut off, or 0.
	TruncatedAt int
}

// ReadFile reads a trace whose beginning or end may be missing. Damage before the last line is an
// error that names the line.
func ReadFile(in io.Reader) (*File, error) {
	f := &File{Recorder: New(0)}
	d := reader{r: f.Recorder, texts: map[int64]ID{0: 0}, objects: map[int64]ID{0: 0}, parts: map[int64]uint16{0: 0},
		actors: map[int64]uint16{0: 0}, lists: map[int64][2]int64{}}
	scan := bufio.NewScanner(in)
	scan.Buffer(make([]byte, 0, 64<<10), MaxLine)
	var malformed error // tolerated only on the last line
	n, started := 0, false
	for scan.Scan() {
		n++
		line := bytes.TrimSpace(scan.Bytes())
		switch {
		case len(line) == 0:
			continue
		case malformed != nil:
			return nil, fmt.Errorf("trace: line %d: %w", f.TruncatedAt, malformed)
		case !started:
			if err := f.readHeader(line, n); err != nil {
				return nil, err
			}
			started, d.skipped = true, f.Skipped
			continue
		}
		var x entry
		err := json.Unmarshal(line, &x)
		switch {
		case err != nil && !json.Valid(line):
			malformed, f.TruncatedAt = err, n
			continue
		case !utf8.Valid(line):
			err = errors.New("the text is not UTF-8: save the file as UTF-8")
		case err == nil && x.Def == "" && x.Op == "" && bytes.Contains(line, []byte(Format)):
			err = errors.New("a second trace starts here: keep each trace in its own file")
		case err == nil:
			err = d.take(x)
		}
		if err != nil {
			return nil, fmt.Errorf("trace: line %d: %w", n, err)
		}
	}
	switch err := scan.Err(); {
	case started && errors.Is(err, io.ErrUnexpectedEOF): // an unfinished compressed stream
		if f.TruncatedAt == 0 {
			f.TruncatedAt = n + 1
		}
	case errors.Is(err, bufio.ErrTooLong):
		return nil, fmt.Errorf("trace: line %d is longer than the limit of %d bytes", n+1, MaxLine)
	case err != nil:
		return nil, fmt.Errorf("trace: line %d: %w", n+1, err)
	case !started:
		return nil, fmt.Errorf("trace: the file is empty: expected a header {%q:%q,…}", "format", Format)
	}
	return f, nil
}

func (f *File) readHeader(line []byte, n int) error {
	var h header
	err := json.Unmarshal(line, &h)
	if err != nil && bytes.Contains(line, []byte(Format)) {
		return fmt.Errorf("trace: line %d: invalid header: %w", n, err)
	}
	if err != nil || h.Format != Format {
		return fmt.Errorf("trace: line %d: expected a header {%q:%q,…}", n, "format", Format)
	}
	if h.Version != Version {
		return fmt.Errorf("trace: unsupported format version %d; this release reads version %d", h.Version, Version)
	}
	f.Source, f.Skipped = h.Source, max(h.From, 1)-1
	return nil
}

// checkOperands rejects counts and enumerations that no machine emits.
func checkOperands(e Event, at int64) error {
	info := &opInfos[e.Op]
	for _, operand := range [...]struct {
		name  string
		value int64
	}{{"at", at}, {info.A, e.A}, {info.B, e.B}, {info.Before, int64(e.Before)}} {
		var most int64
		switch operand.name {
		case "at":
			most = math.MaxInt64
		case "deltas", "count", "failures", "page":
			most = math.MaxInt32
		case "call":
			most = int64(NoteDelete)
		case "type":
			if most = DeltaBookmark; e.Op == ReflEvent {
				most = WatchError
			}
		default:
			continue
		}
		if operand.value < 0 || operand.value > most {
			return fmt.Errorf("%s is %d, expected 0 to %d", operand.name, operand.value, most)
		}
	}
	return nil
}
