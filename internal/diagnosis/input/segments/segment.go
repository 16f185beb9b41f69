package segments

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"math"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
)

// Segment is a run of events that starts with a header.
type Segment struct {
	File    File
	Process trace.Process
	From    uint64 // the number of the first event
	Size    int64  // about the number of bytes that Open returns
	// Encoded is false if Open returns the bytes of File unchanged.
	Encoded bool

	isRecording bool  // in format 2
	skip        int64 // bytes of text before the header
	part        func() (io.ReadCloser, error)
	parts       []*Segment // the result of split
	lines       int64      // the result of length
}

// headerStart is how every header that Informerscope writes begins.
const headerStart = `{"format":"` + trace.Format + `"`

// IsHeader reports whether a line of a segment is a header.
func IsHeader(line []byte) bool { return bytes.HasPrefix(line, []byte(headerStart)) }

// parseHeader returns the segment whose header is in head, or nil. Text before the header, such as a
// warning from kubectl exec, is skipped.
func parseHeader(head []byte) (*Segment, error) {
	at := bytes.Index(head, []byte(`"`+trace.Format+`"`))
	if at < 0 {
		return nil, nil
	}
	start := bytes.LastIndexByte(head[:at], '\n') + 1
	line, _, _ := bytes.Cut(head[start:], []byte("\n"))
	var h struct {
		Format  string
		Version int
	}
	if json.Unmarshal(line, &h) != nil || h.Format != trace.Format {
		return nil, nil
	}
	d := trace.NewDecoder()
	_, _ = d.Write(line) // Close returns the error
	if err := d.Close(); err != nil {
		return nil, err
	}
	return &Segment{Process: d.File().Recorder.Process, From: d.File().Skipped + 1, isRecording: h.Version > trace.Version, skip: int64(start)}, nil
}

// IsRecording reports whether the segment is in format 2, which can hold several controllers.
func (s *Segment) IsRecording() bool { return s.isRecording }

// Reader returns the text of a segment. If compressed data is damaged, the text ends there with an
// incomplete line.
type Reader struct {
	// Cut reports whether the text has ended early.
	Cut bool

	r    io.Reader
	file File
	io.Closer
}

func (r *Reader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	if isCorrupt(err) {
		r.Cut, r.r, err = true, bytes.NewReader([]byte("[")), nil
	}
	if err != io.EOF {
		err = inFile(r.file, err)
	}
	return n, err
}

// Damaged returns the notice for lines that could not be read. First describes the first of them.
func Damaged(process string, places int, first string) *input.Message {
	return notice("damaged", "process", process, "n", strconv.Itoa(places), "why", first)
}

// Open returns the segment as uncompressed UTF-8.
func (s *Segment) Open() (*Reader, error) {
	open := s.part
	if open == nil {
		open = s.openFile
	}
	r, err := open()
	if err != nil {
		return nil, inFile(s.File, err)
	}
	return &Reader{r: r, Closer: r, file: s.File}, nil
}

func (s *Segment) openFile() (io.ReadCloser, error) {
	c, err := openContent(s.File)
	if err != nil {
		return nil, err
	}
	if c.Reader, err = c.text(); err == nil {
		_, err = io.CopyN(io.Discard, c, s.skip)
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// scan calls each with every line and its offset. It passes a long line in pieces.
func (s *Segment) scan(each func(line []byte, offset int64) error) error {
	r, err := s.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	b := bufio.NewReaderSize(r, int(min(max(s.Size, 256<<10), trace.MaxLine)))
	for offset := int64(0); ; {
		line, err := b.ReadSlice('\n')
		if failed := each(line, offset); failed != nil {
			return failed
		}
		offset += int64(len(line))
		if err == io.EOF {
			return nil
		} else if err != nil && err != bufio.ErrBufferFull {
			return err
		}
	}
}

// length counts the lines of a segment. The size cannot tell, because of padding and compression.
func (s *Segment) length() (int64, error) {
	if s.lines > 0 {
		return s.lines, nil
	}
	err := s.scan(func([]byte, int64) error {
		s.lines++
		return nil
	})
	return s.lines, err
}

// split returns the segments that a file holds one after another.
func (f *Finder) split(whole *Segment) ([]*Segment, error) {
	if whole.parts != nil {
		return whole.parts, nil
	}
	parts, starts, end := []*Segment{{Process: whole.Process, From: whole.From, isRecording: whole.isRecording}}, []int64{0}, int64(0)
	dividers, divides := []*divider{newDivider(0, f.PieceBytes)}, f.PieceBytes > 0 && whole.isRecording
	err := whole.scan(func(line []byte, offset int64) error {
		if end = offset + int64(len(line)); offset == 0 || !IsHeader(line) {
			if divides {
				dividers[len(dividers)-1].take(line, end)
			}
			return nil
		}
		s, err := parseHeader(line)
		if s != nil {
			parts, starts = append(parts, s), append(starts, offset)
			dividers = append(dividers, newDivider(offset, f.PieceBytes))
			err = f.count(1)
		}
		return err
	})
	if err != nil {
		return nil, inFile(whole.File, err)
	}
	if len(parts) == 1 {
		whole.parts = dividers[0].divide(whole, whole, end, true)
		return whole.parts, nil
	}
	text := f.newSequence(whole.openFile)
	for i, s := range parts {
		limit := int64(math.MaxInt64) // the last part reports any damage at the end
		if s.Size = end - starts[i]; i+1 < len(parts) {
			s.Size = starts[i+1] - starts[i]
			limit = s.Size
		}
		s.File, s.Encoded = whole.File, true
		s.part = func() (io.ReadCloser, error) { return text.section(starts[i], limit) }
		whole.parts = append(whole.parts, dividers[i].divide(whole, s, starts[i]+s.Size, i+1 == len(parts))...)
	}
	return whole.parts, nil
}
