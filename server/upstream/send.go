package upstream

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"sync"
	"time"
)

// do sends req, and gives up when its context ends. The client itself would wait for an exec credential plugin.
// If the plugin is the cause of the failure, the error is an *execplugin.Error.
func (c *credentials) do(req *http.Request) (*http.Response, error) {
	if c.plugin == nil {
		return c.send(req)
	}
	type result struct {
		resp *http.Response
		err  error
	}
	began, t := time.Now(), &trip{}
	results := make(chan result, 1)
	go func() {
		resp, err := c.send(req.WithContext(context.WithValue(req.Context(), tripKey{}, t)))
		results <- result{resp, err}
	}()
	select {
	case r := <-results:
		if r.err == nil || req.Context().Err() == nil {
			return c.blamePlugin(t, r.resp, r.err)
		}
	case <-req.Context().Done():
		go func() {
			if r := <-results; r.err == nil {
				r.resp.Body.Close()
			}
		}()
	}
	if onNetwork, started := t.duration(); !started || onNetwork < time.Since(began)/2 {
		return nil, c.plugin.Running()
	}
	return nil, req.Context().Err()
}

// blamePlugin replaces a request's result if the plugin is the cause of its failure.
func (c *credentials) blamePlugin(t *trip, resp *http.Response, err error) (*http.Response, error) {
	_, started := t.duration()
	if failure, ok := errors.AsType[*url.Error](err); ok && !started {
		return nil, c.plugin.Explain(failure.Err)
	}
	if err == nil && resp.StatusCode == http.StatusUnauthorized && c.plugin.AlwaysPrompts() {
		resp.Body.Close()
		return nil, c.plugin.Rejected()
	}
	return resp, err
}

func (c *credentials) send(req *http.Request) (*http.Response, error) {
	resp, err := c.client.Do(req)
	if err == nil && req.Context().Err() != nil {
		// A stalled server can react to the cancellation with an empty 200, which says nothing about the request.
		resp.Body.Close()
		return nil, req.Context().Err()
	}
	return resp, err
}

// trip is the part of a request that is spent on the network. The plugin can run before it, and after a 401.
type trip struct {
	mu         sync.Mutex
	start, end time.Time
}

type tripKey struct{}

func (t *trip) mark(moment *time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	*moment = time.Now()
}

// duration returns how long the trip has lasted, and whether it has started.
func (t *trip) duration() (_ time.Duration, started bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case t.start.IsZero():
		return 0, false
	case t.end.IsZero():
		return time.Since(t.start), true
	}
	return t.end.Sub(t.start), true
}

// tripTimer is the transport below the plugin's. It times the trip in a request's context.
type tripTimer struct{ http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (r tripTimer) RoundTrip(req *http.Request) (*http.Response, error) {
	if t, ok := req.Context().Value(tripKey{}).(*trip); ok {
		t.mark(&t.start)
		defer t.mark(&t.end)
	}
	return r.RoundTripper.RoundTrip(req)
}

// WrappedRoundTripper lets client-go reach the transport, to close its connections.
func (r tripTimer) WrappedRoundTripper() http.RoundTripper { return r.RoundTripper }
