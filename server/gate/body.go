package gate

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"sync"
	"time"
)

// gzipFrom is the size from which an answer is worth compressing.
const gzipFrom = 16 << 10

// Body is an answer that many clients may get: its JSON, packed when the first asks for that. Make one with
// NewBody; its methods may be called concurrently.
type Body struct {
	plain  []byte
	heard  time.Time
	once   sync.Once
	packed []byte
	stream func(io.Writer) error // if set, plain is unused
}

// NewBody returns a Body of compact JSON, which is the Body's from now on. heard is when the cluster last
// said that this is so.
func NewBody(json []byte, heard time.Time) *Body { return &Body{plain: json, heard: heard} }

// NewStreamedBody returns a Body that is not held in memory. write produces the JSON for each
// client. It may be called concurrently, and fails only if its writer does.
func NewStreamedBody(write func(io.Writer) error, heard time.Time) *Body {
	return &Body{stream: write, heard: heard}
}

// JSON returns the whole response.
func (b *Body) JSON() []byte {
	if b.stream == nil {
		return b.plain
	}
	var whole bytes.Buffer
	_ = b.stream(&whole) // a Buffer does not fail
	return whole.Bytes()
}

// send writes the response. It fails only if the client disconnects or stalls.
func (b *Body) send(w http.ResponseWriter, compress bool) error {
	out := b.plain
	switch {
	case b.stream != nil && compress:
		w.Header().Set("Content-Encoding", "gzip")
		z, _ := gzip.NewWriterLevel(w, gzip.BestSpeed) // the level is valid
		if err := b.stream(z); err != nil {
			return err
		}
		return z.Close()
	case b.stream != nil:
		return b.stream(w)
	case compress && b.gzip() != nil:
		w.Header().Set("Content-Encoding", "gzip")
		out = b.gzip()
	}
	_, err := w.Write(out)
	return err
}

// gzip is the answer packed; nil where that is not worth it.
func (b *Body) gzip() []byte {
	if len(b.plain) < gzipFrom {
		return nil
	}
	b.once.Do(func() {
		var packed bytes.Buffer
		z, err := gzip.NewWriterLevel(&packed, gzip.BestSpeed)
		if err != nil {
			panic("gate: BestSpeed is a level: " + err.Error())
		}
		_, _ = z.Write(b.plain) // into memory
		_ = z.Close()
		b.packed = packed.Bytes()
	})
	return b.packed
}
