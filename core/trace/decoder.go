package trace

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"unicode/utf8"
)

// defaultMaxEvents is about 3 GB of events.
const defaultMaxEvents = 50_000_000

// Decoder reads a trace of either format in chunks, which can be split anywhere. After an error it
// keeps what it has read and returns the same error from every call.
type Decoder struct {
	// MaxEvents limits the events of each process in format 2.
	MaxEvents uint64
	// Repair makes the Decoder read on after damage in format 2; see File.Damaged. It also skips events
	// that it has already read, and accepts the segments of several processes in turns.
	Repair bool

	repairState
	files   []*File
	reader  *reader // of the last file
	partial []byte  // the start of a line
	line    int     // complete lines since the last EndSegment
	open    bool    // a header has been read, and its segment has not ended
	padded  bool    // a NUL byte has ended the segment
	cut     error   // a malformed line, which is tolerated only at the end of a segment
	err     error
}

// NewDecoder returns a Decoder that expects a header.
func NewDecoder() *Decoder {
	d := &Decoder{MaxEvents: defaultMaxEvents}
	d.addFile()
	return d
}

func (d *Decoder) addFile() {
	f := &File{Recorder: New(0)}
	d.files, d.reader = append(d.files, f), &reader{file: f, r: f.Recorder, lists: map[int64][2]int64{}}
}

// File returns the first process's trace. It always returns the same File, which grows with each Write.
func (d *Decoder) File() *File { return d.files[0] }

// Files returns one trace per process, in input order.
func (d *Decoder) Files() []*File { return d.files }

// Write reads the next uncompressed bytes. It does not keep p.
func (d *Decoder) Write(p []byte) (int, error) {
	rest := p
	for len(rest) > 0 && d.err == nil {
		if d.open && d.reader.version == version2 && len(d.partial) == 0 && d.cut == nil {
			if rest = d.compactLines(rest); d.err != nil {
				break
			}
		}
		line, after, whole := bytes.Cut(rest, []byte{'\n'})
		nul := -1
		if d.reader.version != Version {
			if nul = bytes.IndexByte(line, 0); nul >= 0 {
				line, after = line[:nul], bytes.TrimLeft(rest[nul:], "\x00")
			}
		}
		if len(d.partial)+len(line) > MaxLine {
			d.err = fmt.Errorf("trace: line %d is longer than the limit of %d bytes", d.line+1, MaxLine)
			break
		}
		if nul >= 0 {
			d.cutBytes += len(rest) - len(after) + len(d.partial)
		}
		d.partial, rest = append(d.partial, line...), after
		switch {
		case nul >= 0:
			d.flush()
			d.open, d.padded, d.cut = false, d.open || d.padded || !d.Repair, nil
		case whole:
			d.flush()
			d.line++
		}
	}
	return len(p) - len(rest), d.err
}

// compactLines reads the array and diff lines at the start of p in place, and returns the rest.
func (d *Decoder) compactLines(p []byte) []byte {
	r := d.reader
	for {
		n := r.scan(p)
		if n == 0 || n >= len(p) || n > MaxLine || p[n] != '\n' {
			id, diff, size := scanDiff(p)
			if size == 0 {
				return p
			}
			r.addDiff(id, diff)
			d.line++
			p = p[size:]
			continue
		}
		if err := d.takeRow(p); err != nil {
			if d.reject(err, n); d.err != nil {
				return p
			}
		}
		d.line++
		p = p[n+1:]
	}
}

func (d *Decoder) fail(err error) {
	if err != nil {
		d.err = fmt.Errorf("trace: line %d: %w", d.line+1, err)
	}
}

// flush reads the buffered line.
func (d *Decoder) flush() {
	line := bytes.TrimSpace(d.partial)
	d.partial = d.partial[:0]
	if len(line) == 0 || d.err != nil {
		return
	}
	r := d.reader
	// Concatenating segments can put a header directly behind a truncated line.
	if at := bytes.Index(line, []byte(`{"format":"`+Format+`"`)); at > 0 && r.version == version2 && !json.Valid(line) {
		r.file.TruncatedAt, line = d.line+1, line[at:]
	}
	var h header
	var invalid error
	if bytes.Contains(line, []byte(Format)) {
		invalid = json.Unmarshal(line, &h)
	}
	switch {
	case h.Format == Format && (invalid == nil || h.Version > version2): // a newer header can have other types
		d.begin(&h)
	case d.repairs():
		d.takeAfterDamage(line)
	case d.cut != nil:
		d.err = d.cut
	case d.open:
		d.takeLine(line)
	case r.version == version2 && d.padded:
		if r.file.TruncatedAt == 0 {
			r.file.TruncatedAt = d.line + 1
		}
	case r.version == version2 && line[0] == '{' && !json.Valid(line):
		d.truncated(errors.New("invalid header"))
	case invalid != nil:
		d.fail(fmt.Errorf("invalid header: %w", invalid))
	default:
		d.fail(fmt.Errorf("expected a header {%q:%q,…}", "format", Format))
	}
}

func (d *Decoder) truncated(why error) {
	d.reader.file.TruncatedAt = d.line + 1
	d.cut = fmt.Errorf("trace: line %d: %w", d.line+1, why)
}

func (d *Decoder) takeLine(line []byte) {
	r := d.reader
	var x entry
	var row bytes.Buffer
	var err error
	isRow := line[0] == '[' && r.version == version2
	switch {
	case isRow && r.scan(line) == len(line):
		row.Write(line)
	case isRow:
		err = json.Compact(&row, line)
	default:
		err = json.Unmarshal(line, &x)
	}
	switch {
	case err != nil && !json.Valid(line):
		d.truncated(err)
		d.cutBytes += len(line)
		d.open = !d.repairs() || !isDamagedHeader(line)
		return
	case !utf8.Valid(line) && r.version == Version:
		err = errors.New("the text is not UTF-8: save the file as UTF-8")
	case err != nil:
	case isRow && r.scan(row.Bytes()) != row.Len():
		err = errors.New("expected an array of 64-bit integers and strings")
	case isRow:
		err = d.takeRow(row.Bytes())
	case r.version == version2:
		err = r.define(x, line)
	default:
		err = r.take(x)
	}
	d.reject(err, len(line))
}

// MaxProcesses limits the processes in one input.
const MaxProcesses = 10_000

// begin starts a segment.
func (d *Decoder) begin(h *header) {
	if h.Version != Version && h.Version != version2 {
		d.err = fmt.Errorf("trace: unsupported format version %d; this release reads versions %d and %d", h.Version, Version, version2)
		return
	}
	from := max(h.From, 1)
	if d.Repair {
		from = d.resume(h, from)
	}
	r, now := d.reader, h.Process
	switch other := r.r.Process.Identity() != now.Identity(); {
	case from > 1<<62:
		d.fail(fmt.Errorf("invalid header: from is %d", from))
	case r.version == 0:
	case h.Version == Version, !other && from == 1 && r.next > 1 && now.Start == "":
		d.fail(errors.New("a second trace starts here: keep each trace in its own file"))
	case other && len(d.files) >= MaxProcesses:
		d.fail(fmt.Errorf("more than %d processes", MaxProcesses))
	case other && r.version == version2:
		d.addFile()
	case from < r.next:
		d.fail(fmt.Errorf("a segment that starts at event %d follows event %d: pass each segment once, oldest first", from, r.next-1))
	}
	if d.err == nil {
		d.reader.begin(h, from)
		d.open, d.padded, d.cut = true, false, nil
	}
}

// EndSegment says that a file has ended. It drops a truncated last line; see File.TruncatedAt. The next
// Write must start with a header, and line numbers start again.
func (d *Decoder) EndSegment() error {
	d.flush()
	d.open, d.padded, d.cut, d.line = false, false, nil, 0
	return d.err
}

// Close says that the input has ended. It fails if there was no header.
func (d *Decoder) Close() error {
	if d.EndSegment() == nil && d.reader.version == 0 {
		d.err = fmt.Errorf("trace: the file is empty: expected a header {%q:%q,…}", "format", Format)
	}
	for _, f := range d.files {
		f.Recorder.GroupQueues()
	}
	return d.err
}
