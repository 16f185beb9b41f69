// Package watchdelay delays watch events, as a busy API server does. It makes stale cache reads
// reproducible in the examples and trials.
package watchdelay

import (
	"bytes"
	"io"
	"net/http"
	"path"
	"time"
)

// maxChunks limits the reads that wait for delivery. Beyond it, the delay grows.
const maxChunks = 1024

// Transport delays the watches of one resource and passes other requests through.
type Transport struct {
	Next     http.RoundTripper
	Resource string // the plural, such as "pods"
	Delay    time.Duration
}

// RoundTrip implements http.RoundTripper.
func (t Transport) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := t.Next.RoundTrip(req)
	if err == nil && req.URL.Query().Get("watch") == "true" && path.Base(req.URL.Path) == t.Resource {
		resp.Body = delay(resp.Body, t.Delay)
	}
	return resp, err
}

type delayedBody struct {
	*io.PipeReader
	source io.Closer
}

func (b delayedBody) Close() error {
	b.PipeReader.Close()
	return b.source.Close()
}

func delay(source io.ReadCloser, by time.Duration) io.ReadCloser {
	type chunk struct {
		data []byte
		due  time.Time
	}
	chunks := make(chan chunk, maxChunks)
	var err error // final once chunks is closed
	go func() {
		defer close(chunks)
		for buf := make([]byte, 32<<10); err == nil; {
			var n int
			if n, err = source.Read(buf); n > 0 {
				chunks <- chunk{bytes.Clone(buf[:n]), time.Now().Add(by)}
			}
		}
	}()
	r, w := io.Pipe()
	go func() {
		for c := range chunks {
			time.Sleep(time.Until(c.due))
			_, _ = w.Write(c.data) // after Close, the remaining chunks are discarded
		}
		w.CloseWithError(err)
	}()
	return delayedBody{r, source}
}
