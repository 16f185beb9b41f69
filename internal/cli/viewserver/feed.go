package viewserver

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"sync"
	"time"
)

const (
	// stateHeader describes a response to web/viewer/source.js, in the form of a query string.
	stateHeader = "Informerscope-Recording"
	// pollInterval is how often a waiting request looks for data. Writes through mmap cause no file events.
	pollInterval = 250 * time.Millisecond
	// maxWait ends a request before the browser's own timeout does.
	maxWait = 4 * time.Minute
)

// feed serves a recording in chunks. Unless it has wait=0, a request waits for news, and nothing runs
// between requests, so a slow browser delays only itself.
type feed struct {
	source  *source
	closing chan struct{} // closed when the recording can no longer grow
	finish  func()
	// transient means that the server stops with a command, so a hidden tab cannot catch up later.
	transient bool

	mu       sync.Mutex
	active   int       // requests
	expected time.Time // until when a browser is likely to ask for more
}

func newFeed(path string) *feed {
	f := &feed{source: newSource(path), closing: make(chan struct{})}
	f.finish = sync.OnceFunc(func() { close(f.closing) })
	return f
}

func (f *feed) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	more := true // a tab that is being hidden cancels its request, and may send another
	f.track(1, more)
	defer func() { f.track(-1, more) }()
	query, patience := r.URL.Query(), maxWait
	if query.Get("wait") == "0" {
		patience = 0
	}
	c, final, err := f.wait(r.Context(), parseCursor(query), patience)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	more = !final && !c.complete || c.remaining > 0
	state := url.Values{"cursor": {c.next.String()}, "process": c.processes, "remaining": {strconv.FormatInt(c.remaining, 10)}}
	for name, set := range map[string]bool{"skipped": c.skipped, "replaced": c.replaced, "final": !more, "transient": f.transient} {
		if set {
			state.Set(name, "1")
		}
	}
	if len(c.notices) > 0 {
		notices, _ := json.Marshal(c.notices) // strings always encode
		state.Set("notices", string(notices))
	}
	h := w.Header()
	h.Set(stateHeader, state.Encode())
	h.Set("Content-Type", "application/octet-stream")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store")
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(maxWait))
	h.Set("Content-Length", strconv.Itoa(len(c.data)))
	_, _ = w.Write(c.data) // the browser notices a short body
}

// wait returns the next chunk that has news, or an empty one after patience.
func (f *feed) wait(ctx context.Context, at cursor, patience time.Duration) (c chunk, final bool, err error) {
	for deadline := time.Now().Add(patience); ; {
		select {
		case <-f.closing:
			final = true
		default:
		}
		c, err = f.source.read(at)
		hasNews := final || c.complete || c.next != at || c.replaced
		if err != nil || hasNews || !time.Now().Before(deadline) {
			return c, final, err
		}
		select {
		case <-ctx.Done():
			return chunk{}, false, ctx.Err()
		case <-f.closing:
		case <-time.After(pollInterval):
		}
	}
}

func (f *feed) track(requests int, more bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.active += requests
	if f.expected = (time.Time{}); more {
		f.expected = time.Now().Add(drainTimeout)
	}
}

// drain ends the recording, and waits until the browser has fetched the rest or ctx ends.
func (f *feed) drain(ctx context.Context) {
	for f.finish(); ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
		f.mu.Lock()
		done := f.active == 0 && time.Now().After(f.expected)
		f.mu.Unlock()
		if done {
			return
		}
	}
}
