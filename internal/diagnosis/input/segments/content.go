package segments

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"io"
	"math"
	"regexp"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/text/pasted"
)

const (
	headBytes = 16 << 10
	maxHeader = 4 << 10
	// typicalRatio is about how much gzip shrinks a recording.
	typicalRatio = 8
	// Compressed data may grow to freeBytes plus maxRatio times its size, so a bomb is refused early.
	freeBytes, maxRatio = 16 << 20, 200
	// maxBytes limits the uncompressed size of one file.
	maxBytes = min(16<<30, math.MaxInt)
)

var (
	errGzip  error = &input.Message{Key: "input.gzip"}
	errRatio error = notice("ratio", "max", strconv.Itoa(maxRatio))
	gzipped        = []byte("\x1f\x8b")
)

// content is a file without its gzip compression.
type content struct {
	io.Reader
	io.Closer
	head                []byte // the first bytes; valid until the first Read
	compressed, encoded bool
}

func openContent(file File) (*content, error) {
	raw, err := file.Open()
	if err != nil {
		return nil, err
	}
	c, in := &content{Closer: raw}, &counter{r: raw}
	err = c.buffer(in)
	for layers := 0; err == nil && layers < 2 && bytes.HasPrefix(c.head, gzipped); layers++ { // a server can compress a .gz file again
		zip, invalid := gzip.NewReader(c.Reader)
		if invalid != nil {
			err = errGzip
			break
		}
		c.compressed, c.encoded = true, true
		err = c.buffer(&ratioLimit{counter{r: zip}, in})
	}
	if err != nil {
		raw.Close()
		return nil, err
	}
	return c, nil
}

// buffer makes r the content. An error after the first bytes is returned by a later Read.
func (c *content) buffer(r io.Reader) error {
	b := bufio.NewReaderSize(&counter{r: r}, headBytes)
	head, err := b.Peek(headBytes)
	c.Reader, c.head = b, head
	if len(head) > 0 || err == io.EOF {
		return nil
	}
	if c.compressed && isCorrupt(err) {
		return errGzip
	}
	return err
}

// text returns the content as UTF-8 without a byte order mark.
func (c *content) text() (io.Reader, error) {
	f, err := input.Open(c.Reader, maxBytes)
	if err != nil {
		return nil, err
	}
	c.encoded = c.encoded || f.Encoding != "" || f.BOM
	return f.Reader(), nil
}

// isWatch reports whether a text that starts with head is a saved watch or kubectl's output. A manifest is
// neither, and has no resourceVersion.
func isWatch(head []byte) bool {
	f, err := input.Open(bytes.NewReader(head), maxBytes)
	return err == nil && f.IsWatch() && (f.IsSavedWatch() || input.HasWatchEvents(head) || versionField.MatchString(pasted.Uncolour(string(head))))
}

// versionField matches a resourceVersion with a value. A CRD's schema or a dashboard can mention the name alone.
var versionField = regexp.MustCompile(`resourceVersion["']?\s*:[ \t]*["'\d]`)

// textHead returns the start of text, or nothing if the content is binary.
func (c *content) textHead() []byte {
	r, err := c.text()
	if err != nil {
		return nil
	}
	head, _ := io.ReadAll(io.LimitReader(r, headBytes)) // reading the segment reports the error
	return head
}

func isCorrupt(err error) bool {
	return input.IsCorrupt(err) || isCorruptZip(err)
}

// counter counts the bytes of a reader, and keeps returning its first error.
type counter struct {
	r   io.Reader
	n   int64
	err error
}

func (c *counter) Read(p []byte) (n int, _ error) {
	if c.err == nil {
		n, c.err = c.r.Read(p)
		c.n += int64(n)
	}
	return n, c.err
}

// ratioLimit fails if out grows much faster than in.
type ratioLimit struct {
	out counter
	in  *counter
}

func (l *ratioLimit) Read(p []byte) (int, error) {
	if l.out.n > freeBytes+maxRatio*l.in.n {
		return 0, errRatio
	}
	return l.out.Read(p)
}

// sequence gives access to parts of a stream that cannot seek. It opens the stream again only to go back.
type sequence struct {
	open func() (io.ReadCloser, error)
	idle *section // the part that was closed last; its stream is still open
}

type section struct {
	io.Reader
	of     *sequence
	stream *counter
	closer io.Closer
}

func (f *Finder) newSequence(open func() (io.ReadCloser, error)) *sequence {
	s := &sequence{open: open}
	f.sequences = append(f.sequences, s)
	return s
}

func (s *sequence) section(offset, size int64) (io.ReadCloser, error) {
	part := &section{of: s}
	if s.idle != nil && s.idle.stream.n <= offset && s.idle.stream.err == nil {
		part.stream, part.closer, s.idle = s.idle.stream, s.idle.closer, nil
	} else {
		r, err := s.open()
		if err != nil {
			return nil, err
		}
		part.stream, part.closer = &counter{r: r}, r
	}
	if _, err := io.CopyN(io.Discard, part.stream, offset-part.stream.n); err != nil {
		part.closer.Close()
		return nil, err
	}
	part.Reader = io.LimitReader(part.stream, size)
	return part, nil
}

func (p *section) Close() error {
	p.of.close()
	p.of.idle = p
	return nil
}

func (s *sequence) close() {
	if s.idle != nil {
		s.idle.closer.Close()
		s.idle = nil
	}
}
