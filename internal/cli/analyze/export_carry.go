package analyze

import (
	"bufio"
	"bytes"
	"io"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchcut"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// watchToCarry returns the watch in the input, or nil if it has no changes and no findings. The input can
// still be read, and reading it reports any error.
func watchToCarry(in *recordings.Input) entries {
	if in.Once && !in.Buffer(input.MaxCLI) {
		return nil
	}
	whole, notices := watchcut.New(), in.Notices
	defer func() { in.Notices = notices }() // reading the input again repeats them
	if in.Watch(whole.Add) != nil {
		return nil
	}
	if s := whole.Tracker.Summary(0); s.Changes == 0 && len(s.Findings) == 0 {
		return nil
	}
	return listed(whole.Entries)
}

// writeCarrier writes a trace that also carries a watch.
func (e *export) writeCarrier(w io.Writer, files []*trace.File, watch entries) error {
	var simulated bytes.Buffer
	if err := writeTraces(&simulated, files, e.keepCredentials); err != nil {
		return err
	}
	header, _ := simulated.ReadBytes('\n') // a trace always has one
	out := bufio.NewWriter(w)
	out.Write(header) // Flush returns any error
	if _, err := writeWatch(carrier{out}, watch, nil, e.keepCredentials); err != nil {
		return err
	}
	out.Write(simulated.Bytes())
	return out.Flush()
}

// carrier turns whole lines of a watch into lines of a trace. It leaves out objects that are too large for one.
type carrier struct{ io.Writer }

func (c carrier) Write(lines []byte) (int, error) {
	for line := range bytes.Lines(lines) {
		if line = watchfile.Carry(nil, line); len(line) > trace.MaxLine {
			continue
		}
		if _, err := c.Writer.Write(line); err != nil {
			return 0, err
		}
	}
	return len(lines), nil
}
