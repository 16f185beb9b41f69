package recordings

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/text/commandline"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// Copied describes the result of Copy.
type Copied struct {
	Events int  // as a reader of the copy counts them, with one gap for each place where events are lost
	Values bool // some process has field values
}

// Copy writes the segments of a recording one after another, which is a valid file. It holds two lines
// in memory. It keeps damaged and incomplete lines, so that a reader of the copy reports the same loss.
// Unless keepCredentials is set, it masks the credentials that an older recorder stored.
func (in *Input) Copy(w io.Writer, keepCredentials bool) (Copied, error) {
	c := &copier{w: w, lines: bufio.NewReaderSize(nil, trace.MaxLine), next: map[trace.Process]*uint64{}, current: new(uint64)}
	if !keepCredentials {
		c.mask = new(redact.Masker)
	}
	err := in.each(func(s *segments.Segment, text io.Reader) error {
		if err := c.segment(text); err != nil {
			return &segments.FileError{Path: s.File.Path, Err: err}
		}
		if c.damaged > 0 {
			in.Notices = append(in.Notices, segments.Damaged(s.File.Path, c.damaged, fmt.Sprintf("line %d", c.firstDamage)))
		}
		return nil
	})
	return c.Copied, err
}

type copier struct {
	Copied
	w       io.Writer
	lines   *bufio.Reader
	mask    *redact.Masker            // nil keeps credentials
	next    map[trace.Process]*uint64 // the number of each process's next event, or 0 after damage
	current *uint64
	text    []byte // the definition of a text, which is held until the next line shows its use

	mayHideValues bool // an older recorder's first header did not say that it recorded values

	damaged, firstDamage int // in the current segment
}

func (c *copier) segment(text io.Reader) error {
	c.lines.Reset(text)
	c.damaged = 0
	invalid := 0 // the number of the previous line if it is invalid, which is damage unless a segment ends there
	for number := 1; ; number++ {
		line, err := c.lines.ReadSlice('\n')
		if err == bufio.ErrBufferFull && line[len(line)-1] != 0 {
			return fmt.Errorf("line %d is longer than the limit of %d bytes", number, trace.MaxLine)
		} else if err != nil && err != io.EOF && err != bufio.ErrBufferFull {
			return err
		}
		if line = bytes.Trim(bytes.TrimRight(line, "\x00"), " \t\r\n"); len(line) > 0 && !isExcerpt(line) {
			isHeader := segments.IsHeader(line) || number == 1
			events := segments.RowEvents(line)
			valid := events > 0
			if valid {
				c.count(events)
			} else if valid = json.Valid(line); valid && isHeader {
				if err := c.header(line); err != nil {
					return err
				}
			}
			c.Values = c.Values || c.mayHideValues && hasValue(line)
			if invalid != 0 && valid && !isHeader {
				c.Events, *c.current = c.Events+1, 0
				if c.damaged++; c.damaged == 1 {
					c.firstDamage = invalid
				}
			}
			if invalid = number; valid {
				invalid = 0
			}
			if events == 0 { // an event has only numbers
				line = maskLine(c.mask, line, valid)
			}
			if err := c.write(line); err != nil {
				return err
			}
		}
		if err == io.EOF {
			return c.releaseText()
		}
	}
}

func (c *copier) count(events int) {
	c.Events += events
	if *c.current > 0 {
		*c.current += uint64(events)
	}
}

var newline = []byte("\n")

// planRow starts a trace.FaultPlan event.
var planRow = fmt.Appendf(nil, "[%d,", uint8(trace.FaultPlan))

func (c *copier) write(line []byte) error {
	if bytes.HasPrefix(line, planRow) {
		c.hideValues(line)
	}
	if err := c.releaseText(); err != nil {
		return err
	}
	if bytes.HasPrefix(line, []byte(`["t",`)) {
		c.text = append(c.text, line...)
		return nil
	}
	return c.writeLine(line)
}

// hideValues removes the values that older releases stored with a provoked command, as a decoder does.
func (c *copier) hideValues(plan []byte) {
	var row [11]int64
	var id int64
	var command string
	if json.Unmarshal(plan, &row) != nil || json.Unmarshal(c.text, &[]any{nil, &id, &command}) != nil {
		return
	}
	if val, item := row[9], row[10]; val == id && item == 1 {
		c.text, _ = json.Marshal([]any{"t", id, commandline.WithoutValues(command)}) // strings and numbers
	}
}

func (c *copier) releaseText() error {
	text := c.text
	if len(text) == 0 {
		return nil
	}
	c.text = text[:0]
	return c.writeLine(text)
}

func (c *copier) writeLine(line []byte) error {
	if _, err := c.w.Write(line); err != nil {
		return err
	}
	_, err := c.w.Write(newline)
	return err
}

// header refuses what a reader of the copy would refuse.
func (c *copier) header(line []byte) error {
	d := trace.NewDecoder()
	_, _ = d.Write(line) // Close returns the error
	p := d.File().Recorder
	if err := d.Close(); err != nil {
		return err
	}
	c.Values = c.Values || p.Process.Values
	c.mayHideValues = p.Process.PID != 0 && !d.File().Source.Anonymised
	id, from := p.Process.Identity(), d.File().Skipped+1
	if c.next[id] == nil {
		c.next[id] = new(uint64(1))
	}
	if c.current = c.next[id]; *c.current > 0 && from > *c.current {
		c.Events++
	}
	*c.current = from
	if len(c.next) > trace.MaxProcesses {
		return segments.ErrProcesses
	}
	return nil
}

// hasValue reports whether a line is a recorder's diff with the value of a field.
func hasValue(line []byte) bool {
	return bytes.HasPrefix(line, []byte(`{"def":"diff"`)) && bytes.Contains(line, []byte(`"new":`)) && bytes.Contains(line, []byte(`"newHash":`))
}

// isExcerpt reports whether a line carries source code, which is exported only on request.
func isExcerpt(line []byte) bool {
	return line[0] == '{' && bytes.Contains(line, []byte(`"excerpt":`)) && bytes.Contains(line, []byte(`"frame":`))
}
