package input

import (
	"bytes"
	"errors"
	"io"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// carriesWatch reports whether a trace that starts with head carries a watch; see watchfile.CarriedStart.
func carriesWatch(head string) bool {
	_, rest, _ := strings.Cut(head, "\n")
	return strings.HasPrefix(rest, watchfile.CarriedStart)
}

// readCarried calls each for the entries of the watch that a trace carries. It returns the trace, with
// empty lines in their place.
func (f *File) readCarried(each func(watchfile.Entry)) (io.Reader, error) {
	start, err := f.text.ReadBytes('\n')
	w := &watchReader{each: each}
	for err == nil {
		if next, _ := f.text.Peek(len(watchfile.CarriedStart)); string(next) != watchfile.CarriedStart {
			break
		}
		var line []byte
		if line, err = f.text.ReadBytes('\n'); err == nil {
			err = w.readJSON(bytes.NewReader(watchfile.Carried(line)), 1)
			line = []byte("\n")
		}
		start = append(start, line...) // the trace reader reports a line that is cut off
	}
	w.loss.cut = w.loss.cut || errors.Is(err, io.ErrUnexpectedEOF)
	if err != nil && err != io.EOF && !w.loss.cut {
		return nil, err
	}
	w.passLoss()
	return io.MultiReader(bytes.NewReader(start), f.text), nil
}

// readCarrier reads a trace and the watch that it carries.
func (f *File) readCarrier() (*Trace, error) {
	tracker := changes.New()
	rest, err := f.readCarried(func(e watchfile.Entry) { e.Apply(tracker) })
	if err != nil {
		return nil, err
	}
	if f.Simulate == SimulateNone {
		return &Trace{Changes: tracker}, nil
	}
	t, err := readTrace(rest)
	if err == nil {
		t.Changes = tracker
	}
	return t, err
}
