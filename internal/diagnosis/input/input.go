// Package input reads the files that users bring, for both the command line and the web app. It undoes
// compression and text encodings, identifies the file by its content, and converts kubectl output to a
// trace.
package input

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/charset"
)

const (
	// MaxCLI is the size of the largest file that the command line reads, in uncompressed bytes.
	MaxCLI = 1 << 30
	// sniffBytes is how much of a file is used to identify it.
	sniffBytes = 16 << 10
	// maxProse is how much of a paste is searched for its first object.
	maxProse = 1 << 20
)

// Message is an error or a notice that can be shown in the user's language.
type Message struct {
	Key  string
	Args []string // name, value pairs
}

func message(key string, args ...string) *Message { return &Message{key, args} }

// In returns the message in a language.
func (m *Message) In(lang string) string { return text.Visible(text.For(lang).Text(m.Key, m.Args...)) }

func (m *Message) Error() string { return m.In("en") }

// File is an opened input. Read it once, with Text or Trace.
type File struct {
	// Encoding is "gzip" or "UTF-16" if the file had to be converted, and "" otherwise.
	Encoding string
	// BOM reports whether a byte order mark was removed.
	BOM bool
	// Simulate can be set before Trace is called.
	Simulate Simulation
	// Notices are set by Watch; see Trace.Notices.
	Notices []*Message
	// LacksText is set by Watch and Objects if text is absent from the file, rather than present but unreadable.
	LacksText bool

	kind      kind
	recording bool
	carrier   bool // a trace that carries a watch
	text      *bufio.Reader
}

// Open identifies a file. Reading more than limit bytes after decompression fails.
func Open(r io.Reader, limit int) (*File, error) {
	if err := checkSize(r, limit); err != nil {
		return nil, err
	}
	f := &File{}
	// Errors from Peek are ignored here because limited repeats them when the content is read.
	buffer := func(r io.Reader) []byte {
		f.text = bufio.NewReaderSize(&limited{r: r, limit: limit}, sniffBytes)
		head, _ := f.text.Peek(sniffBytes)
		return head
	}
	head := buffer(r)
	for layers := 0; layers < 2 && bytes.HasPrefix(head, []byte("\x1f\x8b")); layers++ { // a server can compress a .gz file again
		zip, err := gzip.NewReader(f.text)
		if err != nil {
			return nil, message("input.gzip")
		}
		head, f.Encoding = buffer(zip), "gzip"
	}
	if key := binaryFormat(string(head)); key != "" {
		return nil, message(key)
	}
	if f.BOM = charset.HasMark(head); f.BOM { // most large files have none, and need no further copy
		if !bytes.HasPrefix(head, []byte(charset.Mark)) {
			f.Encoding = "UTF-16"
		}
		head = buffer(charset.NewReader(f.text))
	}
	start := string(head)
	if startsWithZeros(start) {
		return nil, message("input.encoding")
	}
	f.kind = identify(start)
	if len(head) == sniffBytes && f.kind.canPrecedeObjects(start) && isTranscript(start) {
		f.text = bufio.NewReaderSize(f.text, maxProse)
		f.kind = identify(string(f.head()))
	}
	f.recording = f.kind == traceLines && formatVersion(start) > trace.Version
	f.carrier = f.kind == traceLines && !f.recording && carriesWatch(start)
	return f, nil
}

// head returns the start of a file that has not been read.
func (f *File) head() []byte {
	head, _ := f.text.Peek(f.text.Size()) // a shorter file is returned whole
	return head
}

// startsWithZeros reports whether the first characters are mixed with zero bytes, which no text in UTF-8 is. Zero bytes
// further on are damage or a recorder's padding, and the readers skip them.
func startsWithZeros(head string) bool {
	const firstBytes = 8
	start := head[:min(len(head), firstBytes)]
	isMixed := strings.Contains(strings.TrimRight(start, "\x00"), "\x00")
	return isMixed && strings.Count(start, "\x00") > 1 // a single one is a stray character, which a parser can locate
}

// IsText reports whether the file can be a scenario or a translation. If not, Trace reads it or says
// why it cannot.
func (f *File) IsText() bool { return f.kind == plainText }

// IsTrace reports whether Trace can read the file.
func (f *File) IsTrace() bool {
	return f.kind == traceLines || f.kind == apiObjects
}

// IsRecording reports whether the file is a trace in format 2 or later, which can have several
// informers and controllers.
func (f *File) IsRecording() bool { return f.recording }

// Reader returns the decompressed UTF-8 content, for a trace.Decoder. Use it instead of Text or Trace.
func (f *File) Reader() io.Reader { return f.text }

// formatVersion returns the version in a trace's header, or 0 if the header is invalid.
func formatVersion(head string) int {
	var header struct{ Version int }
	line, _, _ := strings.Cut(strings.TrimSpace(head), "\n")
	if json.Unmarshal([]byte(line), &header) != nil {
		return 0
	}
	return header.Version
}

// Text returns at most n bytes of a scenario or a translation.
func (f *File) Text(n int) (string, error) {
	switch f.kind {
	case plainText:
		data, err := io.ReadAll(io.LimitReader(f.text, int64(n)))
		if errors.Is(err, io.ErrUnexpectedEOF) {
			err = message("input.gzip")
		}
		return string(data), err
	case traceLines, apiObjects:
		return "", message("input.notScenario")
	}
	return "", message(string(f.kind))
}

// Trace is a trace that was read or imported.
type Trace struct {
	Recorder *trace.Recorder
	Source   trace.Source
	// Notices say what is missing from the file or had to be assumed. Show them to the user.
	Notices []*Message
	// Changes holds the diagnosis of kubectl output or of a saved watch, and is nil for a trace that carries none.
	Changes *changes.Tracker
	// Saved reports whether "informerscope watch" wrote the file.
	Saved bool
}

// Trace reads a trace file, or converts kubectl output to a trace.
func (f *File) Trace() (*Trace, error) {
	switch f.kind {
	case traceLines:
		if f.carrier {
			return f.readCarrier()
		}
		return readTrace(f.text)
	case apiObjects:
		return f.importObjects()
	case plainText:
		return nil, message("input.notTrace")
	}
	return nil, message(string(f.kind))
}

func readTrace(r io.Reader) (*Trace, error) {
	var lost loss
	file, err := trace.ReadFile(&lineFilter{in: bufio.NewReader(r), isTrace: true, loss: &lost, cutErr: io.ErrUnexpectedEOF})
	if err != nil {
		return nil, err
	}
	t := &Trace{Recorder: file.Recorder, Source: file.Source}
	if file.Skipped > 0 {
		t.Notices = append(t.Notices, message("input.skipped", "event", strconv.FormatUint(file.Skipped+1, 10)))
	}
	for e := range file.Recorder.Range(min(file.Skipped, 1)+1, file.Recorder.Len()) { // a missing start has its own notice
		if e.Op == trace.Gap {
			t.Notices = append(t.Notices, message("input.gap", "event", strconv.FormatUint(e.Seq, 10)))
			break
		}
	}
	if file.TruncatedAt > 0 {
		t.Notices = append(t.Notices, message("input.truncated", "line", strconv.Itoa(file.TruncatedAt)))
	}
	if lost.skipped > 0 {
		t.Notices = append(t.Notices, lost.skippedNotice())
	}
	return t, nil
}

// limited fails after limit bytes. Once it has failed, it keeps returning the same error.
type limited struct {
	r           io.Reader
	limit, read int
	err         error
}

func (l *limited) Read(p []byte) (n int, _ error) {
	if l.err == nil {
		n, l.err = l.r.Read(p)
		if l.read += n; l.read > l.limit {
			n, l.err = 0, tooLarge(l.limit)
		}
	}
	return n, l.err
}
