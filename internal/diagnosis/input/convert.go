package input

import (
	"errors"
	"io"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// Conversion describes a watch that has been converted to a trace. In the web app, the diagnosis program
// converts watches for the lessons program, which has neither the importer nor the rules.
type Conversion struct {
	Notices            []*Message
	Findings, Warnings int
	Saved              bool // "informerscope watch" wrote the file
	Diagram            bool // the user asked for the trace, not for the findings
	// Known or Failure says why there is no trace.
	Known   *Message
	Failure string
}

// Err returns why the conversion failed, or nil.
func (c *Conversion) Err() error {
	switch {
	case c.Known != nil:
		return c.Known
	case c.Failure != "":
		return errors.New(c.Failure)
	}
	return nil
}

// Convert reads a watch of at most limit bytes, and writes the trace of a simulated controller for it.
func Convert(w io.Writer, r io.Reader, limit int) *Conversion {
	var t *Trace
	f, err := Open(r, limit)
	if err == nil {
		t, err = f.Trace()
	}
	if err == nil {
		err = trace.NewWriter(w, t.Recorder, t.Source).Flush()
	}
	if err != nil {
		known, _ := errors.AsType[*Message](err)
		return &Conversion{Known: known, Failure: err.Error()}
	}
	return t.Conversion()
}

// Conversion counts the findings of the watch that a trace was made from.
func (t *Trace) Conversion() *Conversion {
	c := &Conversion{Notices: t.Notices, Saved: t.Saved}
	if t.Changes == nil {
		return c
	}
	for _, found := range t.Changes.Findings() {
		if c.Findings++; found.Severity == evidence.Warning {
			c.Warnings++
		}
	}
	return c
}

// PlainTrace is like Trace for a file for which IsWatch is false. A program that calls only this
// method does not link the importer.
func (f *File) PlainTrace() (*Trace, error) {
	switch f.kind {
	case traceLines:
		return readTrace(f.text)
	case plainText:
		return nil, message("input.notTrace")
	}
	return nil, message(string(f.kind))
}
