package input

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/flate"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

// loss is what could not be read of a file.
type loss struct {
	cut       bool  // the file ends early
	lacksPage bool  // the last list says that another page follows
	skipped   int   // lines and entries
	firstLine int   // of those
	hasGap    bool  // a notice names a line at which data can be missing
	failed    bool  // kubectl printed an error
	passed    bool  // the watch has a notice about it
	cause     error // of the first damage; it explains a file in which nothing can be read
}

func (l *loss) skip(line, n int) {
	if l.skipped == 0 || line < l.firstLine {
		l.firstLine = line
	}
	l.skipped += n
}

// isInterrupted reports whether something is missing before the end of the file.
func (l *loss) isInterrupted() bool { return l.skipped > 0 || l.hasGap }

func (l *loss) skippedNotice() *Message {
	return message("input.damaged", "n", strconv.Itoa(l.skipped), "line", strconv.Itoa(l.firstLine))
}

func (l *loss) blame(err error) {
	if l.cause == nil {
		l.cause = err
	}
}

// lineFilter empties the logs of a dump, and the stray lines of a trace. It ends where compressed
// data is damaged.
type lineFilter struct {
	in      *bufio.Reader
	isTrace bool
	loss    *loss
	cutErr  error // ends damaged data in place of io.EOF, unless it is nil

	pending          []byte
	line             int
	inside, dropping bool // the last piece did not end its line, and that line is stray
	inLogs           bool
	err              error
}

// kubectl cluster-info dump prints the log of each container between these lines.
const logsStart, logsEnd = "==== START logs for ", "==== END logs for "

func (f *lineFilter) Read(p []byte) (n int, _ error) {
	for n < len(p) && (len(f.pending) > 0 || f.err == nil) {
		if len(f.pending) == 0 {
			f.next()
		}
		copied := copy(p[n:], f.pending)
		f.pending, n = f.pending[copied:], n+copied
	}
	if n > 0 {
		return n, nil
	}
	return 0, f.err
}

// next reads a line, or a piece of a long one.
func (f *lineFilter) next() {
	piece, err := f.in.ReadSlice('\n')
	if !f.inside {
		f.line++
		piece = charset.TrimMark(piece) // files can be joined
		f.inLogs = f.inLogs || bytes.HasPrefix(piece, []byte(logsStart))
		f.dropping = f.inLogs || f.isTrace && isNotJSON(piece)
		if f.dropping && !f.inLogs && !isDecoration(piece) {
			f.loss.skip(f.line, 1)
		}
	}
	if f.inLogs {
		f.inLogs = !bytes.Contains(piece, []byte(logsEnd)) // a log need not end with a line break
		f.loss.cut = f.loss.cut || f.inLogs && err == io.EOF
	}
	f.pending, f.inside = piece, err == bufio.ErrBufferFull
	if f.dropping {
		f.pending = piece[len(bytes.TrimSuffix(piece, []byte("\n"))):]
	}
	switch {
	case IsCorrupt(err):
		f.loss.cut, f.err = true, cmp.Or(f.cutErr, io.EOF)
	case !f.inside:
		f.err = err
	}
}

// IsCorrupt reports whether an error means that gzip data is damaged or ends early.
func IsCorrupt(err error) bool {
	if err == nil {
		return false
	}
	_, corrupt := errors.AsType[flate.CorruptInputError](err)
	return corrupt || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, gzip.ErrChecksum) || errors.Is(err, gzip.ErrHeader)
}

// isNotJSON reports whether a line cannot be part of a trace. A recorder pads its file with zero bytes.
func isNotJSON(line []byte) bool {
	return !bytes.HasPrefix(line, []byte("{")) && !pasted.CanBeJSON(string(bytes.TrimRight(line, "\x00")))
}

// isDecoration reports whether a line is a comment or a Markdown fence, which never held any data.
func isDecoration(line []byte) bool {
	return bytes.HasPrefix(line, []byte("#")) || bytes.HasPrefix(line, []byte("//")) || pasted.StartsWithFence(string(line))
}

// jsonStream feeds a decoder. It keeps the text since the last complete entry, so that decoding can start again
// on a later line after damage, even if the decoder took that line for a part of the damaged entry.
type jsonStream struct {
	*json.Decoder
	in   io.Reader
	kept []byte
	line int   // of kept[0]
	base int64 // the decoder's offset of kept[0]
	fed  int   // the bytes of kept that the decoder has read

	fresh, fedTotal int64 // bytes read from in, and bytes passed to all decoders
}

func newJSONStream(in io.Reader, line int) *jsonStream {
	s := &jsonStream{in: in, line: line}
	s.Decoder = json.NewDecoder(s)
	return s
}

func (s *jsonStream) Read(p []byte) (int, error) {
	if s.fed >= maxValue {
		return 0, message("input.value", "max", strconv.Itoa(maxValue>>20))
	}
	p = p[:min(len(p), maxValue-s.fed)]
	if s.fed == len(s.kept) {
		if err := s.fill(p); err != nil {
			return 0, err
		}
	}
	n := copy(p, s.kept[s.fed:])
	s.fed, s.fedTotal = s.fed+n, s.fedTotal+int64(n)
	return n, nil
}

// fill adds to kept. It uses p as its buffer.
func (s *jsonStream) fill(p []byte) error {
	n, err := s.in.Read(p)
	s.kept, s.fresh = append(s.kept, p[:n]...), s.fresh+int64(n)
	if n > 0 {
		return nil
	}
	return err
}

// peek returns the first byte of the next value, or 0 if there is none. The decoder then reports why.
func (s *jsonStream) peek() byte {
	for at := int(s.InputOffset() - s.base); at < maxValue; at++ {
		for at == len(s.kept) {
			if s.fill(make([]byte, 512)) != nil {
				return 0
			}
		}
		if strings.IndexByte(" \t\r\n:,", s.kept[at]) < 0 {
			return s.kept[at]
		}
	}
	return 0
}

// since returns the text that was decoded from an offset on. The offset must not be before the last commit.
func (s *jsonStream) since(offset int64) []byte {
	return s.kept[offset-s.base : s.InputOffset()-s.base]
}

// advance drops the first n bytes of kept.
func (s *jsonStream) advance(n int) {
	s.line += bytes.Count(s.kept[:n], []byte("\n"))
	s.kept = s.kept[n:]
}

// commit says that everything decoded so far has been used.
func (s *jsonStream) commit() {
	n := int(s.InputOffset() - s.base)
	s.advance(n)
	s.fed, s.base = s.fed-n, s.base+int64(n)
}

// entryLine returns the line of the first text after the last commit.
func (s *jsonStream) entryLine() int {
	blank := len(s.kept) - len(bytes.TrimLeft(s.kept, " \t\r\n,"))
	return s.line + bytes.Count(s.kept[:blank], []byte("\n"))
}

// isThrashing reports whether so much text was decoded twice that the file is not worth reading on.
func (s *jsonStream) isThrashing() bool { return s.fedTotal > 2*maxValue+16*s.fresh }

// resume starts a new decoder at the next line that starts with "{", as kubectl's documents do. It returns
// the number of lines with content that it skipped, and io.EOF if there is no such line.
func (s *jsonStream) resume() (skipped int, err error) {
	s.advance(len(s.kept) - len(bytes.TrimLeft(s.kept, " \t\r\n")))
	var buffer [512]byte
	hasContent, atStart := false, false
	for {
		if len(s.kept) == 0 {
			if err = s.fill(buffer[:]); err != nil {
				return skipped, err
			}
			continue
		}
		if atStart && s.kept[0] == '{' {
			s.Decoder, s.fed, s.base = json.NewDecoder(s), 0, 0
			return skipped, nil
		}
		var piece []byte
		piece, _, atStart = bytes.Cut(s.kept, []byte("\n"))
		if !hasContent && len(bytes.Trim(piece, " \t\r,]}")) > 0 {
			hasContent = true
			skipped++
		}
		hasContent = hasContent && !atStart
		s.advance(min(len(piece)+1, len(s.kept)))
	}
}
