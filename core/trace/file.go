package trace

import (
	"errors"
	"fmt"
	"io"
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
	// Damaged counts the places where a Decoder with Repair skipped lines, and Damage describes the first.
	Damaged int
	Damage  string
	// Name tells the processes of a recording apart. It is not stored in the file, and can be "".
	Name string

	excerpts *[]Excerpt // a pointer keeps File comparable
}

// Excerpts returns the source code that the file carries. A Writer copies it only on request.
func (f *File) Excerpts() []Excerpt {
	if f.excerpts == nil {
		return nil
	}
	return *f.excerpts
}

// SetExcerpts replaces the source code that the file carries.
func (f *File) SetExcerpts(list []Excerpt) { f.excerpts = &list }

// ReadFile reads a trace whose beginning or end may be missing. Damage before the last line is an
// error that names the line.
// Use a Decoder for a file that holds several processes.
func ReadFile(in io.Reader) (*File, error) {
	d := NewDecoder()
	_, err := io.Copy(d, in)
	line := d.line + 1
	switch {
	case d.err != nil:
		return nil, d.err
	case err != nil && (d.reader.version == 0 || !errors.Is(err, io.ErrUnexpectedEOF)):
		return nil, fmt.Errorf("trace: line %d: %w", line, err)
	case d.Close() != nil:
		return nil, d.err
	case len(d.files) > 1:
		return nil, fmt.Errorf("trace: the file holds %d processes: use `informerscope open` or `informerscope analyze`", len(d.files))
	}
	f := d.File()
	if err != nil && f.TruncatedAt == 0 { // an unfinished compressed stream
		f.TruncatedAt = line
	}
	return f, nil
}
