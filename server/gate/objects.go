package gate

import (
	"net/http"
	"strconv"
	"strings"
	"time"
)

// request turns a match into what the Source is asked, if it is allowed.
func (g *Gate) request(r *http.Request, m match) (Request, *Problem) {
	res, ok := g.allowed[[3]string{m.group, m.version, m.resource}]
	namespaced := g.describe(res).Namespaced
	switch {
	case !ok:
		return Request{}, ErrResource
	case m.namespace != "" && !namespaced, m.namespace == "" && m.name != "" && namespaced:
		return Request{}, ErrNotServed
	case !acceptsJSON(r):
		return Request{}, ErrAccept
	}
	if m.query.View == "" && wantsTyped(r) {
		m.query.View = ViewTyped
	}
	return Request{Resource: res, Namespace: m.namespace, Name: m.name, Query: m.query}, nil
}

// wantsTyped reports whether the client prints objects by kind: kubectl, or any client that prefers a Table.
func wantsTyped(r *http.Request) bool {
	return strings.HasPrefix(r.UserAgent(), "kubectl") || strings.Contains(r.Header.Get("Accept"), "as=Table")
}

// serveCollection answers a LIST, or a WATCH.
func (g *Gate) serveCollection(w http.ResponseWriter, r *http.Request, m match) {
	req, p := g.request(r, m)
	switch {
	case p != nil:
		g.refuse(w, r, p)
	case req.Query.Watch && isWebSocket(r):
		g.watchSocket(w, r, req)
	case r.Header.Get("Upgrade") != "":
		g.refuse(w, r, ErrUpgrade)
	case req.Query.Watch:
		g.watchStream(w, r, req)
	default:
		g.answer(w, r, req, g.source.List)
	}
}

// serveObject answers a GET of one object.
func (g *Gate) serveObject(w http.ResponseWriter, r *http.Request, m match) {
	req, p := g.request(r, m)
	q := m.query
	switch {
	case p != nil:
		g.refuse(w, r, p)
	case r.Header.Get("Upgrade") != "":
		g.refuse(w, r, ErrUpgrade)
	case q != (Query{ResourceVersion: q.ResourceVersion}):
		g.refuse(w, r, ErrParameter.seen("a request for one object accepts only resourceVersion, got %s", quoted(r.URL.RawQuery)))
	default:
		g.answer(w, r, req, g.source.Get)
	}
}

// answer makes an answer in its turn; a slow reader of one keeps nobody else from theirs.
func (g *Gate) answer(w http.ResponseWriter, r *http.Request, req Request, ask asker) {
	if !g.awaitCache(w, r, req) {
		return
	}
	patience := time.NewTimer(listPatience)
	defer patience.Stop()
	select {
	case g.lists <- struct{}{}:
	case <-patience.C:
		g.refuse(w, r, ErrTooManyLists)
		return
	case <-r.Context().Done():
		return
	}
	body, err := ask(r.Context(), req)
	<-g.lists
	if r.Context().Err() != nil {
		return
	}
	if err != nil {
		g.problem(err, req).write(w, req.Resource.Resource, req.Name)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Vary", "Accept-Encoding")
	h.Set(stalenessHeader, strconv.Itoa(int(max(0, time.Since(body.heard)).Seconds())))
	_ = body.send(w, acceptsEncoding(r, "gzip")) // there is no client left to tell
}

// awaitCache waits until the source can serve req, before the request takes one of the maxLists
// slots. If it returns false, the request is finished.
func (g *Gate) awaitCache(w http.ResponseWriter, r *http.Request, req Request) bool {
	source, ok := g.source.(cachingSource)
	if !ok {
		return true
	}
	stale, err := source.Ready(r.Context(), req)
	if err != nil && r.Context().Err() == nil {
		g.problem(err, req).write(w, req.Resource.Resource, req.Name)
	}
	if stale != nil { // kubectl and client-go print this header
		w.Header().Set("Warning", "299 - "+strconv.Quote("this data may be out of date: "+stale.Text))
	}
	return err == nil
}

// stalenessHeader says how many seconds ago the cluster last said that an answer is so.
const stalenessHeader = "X-Informerscope-Staleness"
