package live

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/feed"
	"github.com/informerscope/informerscope/wasm/tell"
)

// This file decides which objects live mode loads, and counts them before it does.

// maxStreamed is the largest list that is streamed. A larger one is fetched with a single LIST,
// which is much cheaper in a browser than one message per object.
const maxStreamed = 500

// serverScope is the part of the server's info that says where to start and what is allowed.
type serverScope struct {
	Start struct {
		Resource  string `json:"resource"`
		Namespace string `json:"namespace"`
	} `json:"start"`
	Namespaces   []string `json:"namespaces"` // empty allows all
	Warnings     int      `json:"warnings"`   // of the "Who changes what" screen
	Actions      []string `json:"actions"`    // that this client can perform on the demo cluster
	MetadataOnly bool     `json:"metadataOnly"`
	// Resources has the kinds, which [Resource] lacks.
	Resources []trace.Source `json:"resources"`
}

// hasViews reports whether the server supports view=summary and view=count. Older servers, which
// do not, also send no starting point.
func (l *Live) hasViews() bool { return l.scope.Start.Resource != "" }

// limit returns the largest number of objects that the store may hold.
func (l *Live) limit() int {
	if l.hasViews() {
		return feed.MaxSummaries
	}
	return feed.MaxObjects
}

// scoped adds the label selector, the view and the indexes' fields to the URL of a list or a watch.
func (l *Live) scoped(request, view string) string {
	query := url.Values{}
	if selector := l.Link.Selector; selector != "" {
		query.Set("labelSelector", selector)
	}
	if l.hasViews() {
		query.Set("view", view)
	}
	if fields := l.indexes.Fields(); fields != "" && query.Get("view") == "summary" {
		query.Set("fields", fields)
	}
	switch {
	case len(query) == 0:
		return request
	case strings.Contains(request, "?"):
		return request + "&" + query.Encode()
	}
	return request + "?" + query.Encode()
}

// applyDefaults uses the server's starting point if the link names no resource.
func (l *Live) applyDefaults() {
	start, err := feed.ParseResource(l.scope.Start.Resource)
	if err != nil || l.Link.Resource != "" {
		return
	}
	start.Namespace = l.Res.Namespace
	l.Res = start
	l.defaultNamespace(l.scope.Start.Namespace)
}

// defaultNamespace narrows all namespaces to ns, and reports whether it did.
func (l *Live) defaultNamespace(ns string) bool {
	if l.Res.Namespace != "" || !feed.IsName(ns) || l.ClusterWide(l.Res) {
		return false
	}
	l.Res.Namespace, l.Link.Namespace = ns, ns
	return true
}

// offer adds namespaces to the picker, unless the server restricts the choice.
func (l *Live) offer(namespaces ...string) {
	all := slices.Clone(l.scope.Namespaces)
	if len(all) == 0 {
		all = slices.Concat(l.Namespaces, namespaces)
	}
	slices.Sort(all)
	l.Namespaces = slices.DeleteFunc(slices.Compact(all), func(ns string) bool { return ns == "" })
}

func (m Select) apply(l *Live) {
	l.Link.Selector = strings.TrimSpace(m.Selector)
	Choose{l.Res.String(), l.Res.Namespace}.apply(l)
}

// load sends a request that returns every object, once a count has shown that they fit.
func (l *Live) load(gen uint32, request effect.Effect) {
	l.indexes.Relist()
	if l.line.Head().FIFO.Synced {
		l.log.Relisted(time.Duration(l.clock()))
	}
	if !l.hasViews() {
		l.emit(request)
		return
	}
	l.afterCount = request
	l.emit(effect.Get{Run: l.run, Gen: gen, What: "count", URL: l.scoped(l.Res.Path(), "count")})
}

func (l *Live) counted(m effect.Got) {
	request := l.afterCount
	if request == nil {
		return
	}
	l.afterCount = nil
	_, streams := request.(effect.Watch)
	if m.Code != 200 {
		l.countFailed(m, streams)
		return
	}
	var count struct {
		Count      int            `json:"count"`
		Namespaces map[string]int `json:"namespaces"`
	}
	_ = json.Unmarshal(m.Body, &count) // if this is no count, the request itself reports the error
	l.offer(slices.Collect(maps.Keys(count.Namespaces))...)
	l.loading = count.Count
	switch {
	case count.Count > l.limit():
		l.stopAt(count.Count)
	case count.Count > maxStreamed && streams, l.ring(count.Count) > l.world.Config().MaxEvents:
		l.start("list", count.Count)
		l.quiet = false
	default:
		l.emit(request)
		l.hello() // a list can come from a stale cache, and only the info says so
	}
}

// countFailed passes the error to the reflector, which retries. If all namespaces are forbidden,
// it tries the one that the server suggests instead.
func (l *Live) countFailed(m effect.Got, streams bool) {
	cause := feed.Cause(m.Body)
	fallback := cmp.Or(l.scope.Start.Namespace, cmp.Or(l.scope.Namespaces...))
	switch {
	case (cause == "UpstreamForbidden" || cause == "NamespaceNotAllowed") && l.defaultNamespace(fallback):
		l.say(tell.Message("live.narrowed", "res", l.Res.Name, "ns", fallback), false)
		l.quiet = false
		l.begin()
		l.heed()
	case streams:
		l.answer(l.probed(m))
	default:
		l.answer(l.listed(m))
	}
}

// Source describes the watched resource. Summaries have no object bodies.
func (l *Live) Source() trace.Source {
	for _, s := range l.scope.Resources {
		if s.Group == l.Res.Group && s.Version == l.Res.Version && s.Resource == l.Res.Name {
			s.Namespace, s.MetadataOnly = l.Res.Namespace, l.hasViews()
			return s
		}
	}
	return trace.Source{}
}

// Warnings returns the number of warnings that the server has found in the resources that it follows.
func (l *Live) Warnings() int { return l.scope.Warnings }
