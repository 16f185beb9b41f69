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

// client sends the reflector's LIST and WATCH requests, and gives it the responses.
type client struct {
	shared
	afterCount  Effect    // the request that waits for a count
	loading     int       // the result of the last count
	seen        int       // objects that the watch began with
	initial     bool      // it begins with all there are
	streaming   time.Time // when the list that streams brought something last; zero is none under way
	watched     string    // the address of the watch that was opened last
	chunked     bool      // WebSockets do not get through
	passed      bool      // a watch has opened, or the way for it is settled
	listing     bool      // a list that streams has no end here: a plain LIST is asked for
	recheckedAt time.Time // see recheck
}

// pump carries the World's questions out.
func (c *client) pump() {
	for _, e := range c.world.Effects() {
		if c.live.TooMany > 0 {
			return
		}
		switch e.Kind {
		case "cancel":
			c.emit(effect.Cancel{Run: c.run, Gen: e.Gen})
		case "list":
			c.load(e.Gen, effect.Get{Run: c.run, Gen: e.Gen, What: "list", URL: c.scoped(c.live.Res.ListURL(e.RV), "summary")})
		case "watch":
			c.seen, c.initial = 0, e.Initial
			if watch := c.watch(e.Gen, c.scoped(c.live.Res.WatchURL(e.RV, e.Initial), "summary")); e.Initial {
				c.load(e.Gen, watch)
			} else {
				c.emit(watch)
			}
		}
	}
}

// watch returns the request for a watch, over the transport that works.
func (c *client) watch(gen uint32, url string) effect.Watch {
	c.watched = url
	return effect.Watch{Run: c.run, Gen: gen, URL: url, Initial: c.initial, Chunked: c.chunked}
}

// patience is how long a list that streams may bring no object before its end.
const patience = 10 * time.Second

// unended gives up a list that streams and says no end, which some servers and what stands before
// them never send: the reader is told, and a plain LIST is asked for.
func (c *client) unended() {
	if c.streaming.IsZero() || c.env.Now().Sub(c.streaming) < patience {
		return
	}
	c.streaming, c.listing = time.Time{}, true
	c.say(tell.Message("live.noEnd", "res", c.live.Res.String()), false)
	c.live.begin()
}

// answer brings something from the server into the World at the moment it came. A thousand
// events a second are shown together, at the next tick.
func (c *client) answer(a feed.Answer) {
	if !c.live.indexes.Observe(a) {
		c.live.dropIndex()
		return
	}
	c.live.advance()
	c.live.indexOwners(a)
	c.noteOwners(a)
	c.recheck(a)
	c.live.awaitsWatch = false
	if err := c.world.Answer(a); err != nil {
		c.say(refusal(err), true)
		c.quiet = false
	}
	c.pump()
	if c.env.Hidden() { // no tick will do it
		c.live.forget()
	}
	c.tickIn(tickMoving)
}

func (m WatchOpened) apply(l *Live) {
	l.quiet = true
	if m.Run == l.run && l.TooMany == 0 {
		l.down, l.passed = nil, true
		if l.initial {
			l.streaming = l.env.Now()
		}
		l.answer(feed.Opened(m.Gen))
	}
}

func (m WatchFrame) apply(l *Live) {
	l.quiet = true
	if m.Run != l.run || l.TooMany > 0 {
		return
	}
	a, changed, ok, err := feed.DecodeChange(m.Frame)
	if err != nil {
		l.say(refusal(err), true)
		l.quiet = false
	}
	if !ok || err != nil {
		return
	}
	a.Gen = m.Gen
	if a.End {
		l.streaming = time.Time{}
	}
	if a.Obj != nil && l.scope.hasViews() {
		a.Obj.Body = "" // a summary is not the object; see fetchObject
	}
	switch {
	case a.Type == trace.WatchBookmark: // the server also sends these while the cluster is unreachable
		l.bookmarks = append(l.bookmarks[max(len(l.bookmarks)+1-maxBookmarks, 0):], bookmark{l.clock(), a.RV})
	case a.Type == trace.WatchError:
	case l.streaming.IsZero():
		l.changes.Add(time.Duration(l.clock()), a.Obj.Key(), changed)
		l.log.Add(time.Duration(l.clock()), a.Type, a.Obj, changed, m.Frame)
	case a.Type == trace.WatchDeleted:
		l.seen--
	case a.Type == trace.WatchAdded:
		l.log.Listed(a.Obj)
		l.streaming = l.env.Now()
		if l.seen++; l.seen > l.scope.limit() {
			l.stopAt(l.seen)
			return
		}
	}
	l.answer(a)
}

func (m WatchClosed) apply(l *Live) {
	l.quiet = true
	if m.Run != l.run || l.TooMany > 0 {
		return
	}
	// A browser does not tell a refusal from silence, so the list is asked for: its answer has the
	// reason.
	if m.Reason == "refused" {
		l.emit(effect.Get{Run: l.run, Gen: m.Gen, What: "probe", URL: l.scoped(l.Res.ProbeURL(), "count")})
		return
	}
	l.streaming = time.Time{}
	if m.Reason != "closed" {
		l.lost("broken")
	}
	l.advance()
	l.advanceGraph()
	wasIdle := !l.graph.Moving()
	l.answer(feed.Closed(m.Gen))
	l.awaitsWatch = wasIdle
}

// probed answers a watch that did not open.
func (c *client) probed(m effect.Got) feed.Answer {
	a := feed.Refused(m.Gen, m.Code, m.Body)
	switch {
	case m.Code == 0:
		c.live.lost(m.Reason)
	case m.Code != 200:
		c.live.fail(c.live.explain(feed.Cause(m.Body), a.Fault.Text))
	default:
		c.live.lost("refused")
	}
	return a
}

func (c *client) listed(m effect.Got) (a feed.Answer) {
	var err error
	if m.Code == 200 && c.live.scope.hasViews() {
		a, err = feed.ListedSummaries(m.Gen, m.Body)
	} else {
		a, err = feed.Listed(m.Gen, m.Code, m.Body, m.Reason)
	}
	switch {
	case m.Code == 0:
		c.live.lost(m.Reason)
	case m.Code != 200:
		c.live.fail(c.live.explain(feed.Cause(m.Body), a.Fault.Text))
	case err != nil:
		if many, ok := err.(feed.TooMany); ok {
			c.stopAt(many.Count)
		}
		c.say(refusal(err), true)
	case len(a.List) > c.live.scope.limit():
		c.stopAt(len(a.List))
	default:
		c.live.down = nil
		c.log.Listed(a.List...)
	}
	return a
}

// stopAt ends a run that has more objects than the page takes.
func (c *client) stopAt(n int) {
	c.live.TooMany, c.streaming = n, time.Time{}
	c.end()
	c.quiet = false
}

// maxStreamed is the largest list that is streamed. A larger one is fetched with a single LIST,
// which is much cheaper in a browser than one message per object.
const maxStreamed = 500

// load sends a request that returns every object, once a count has shown that they fit.
func (c *client) load(gen uint32, request Effect) {
	c.live.indexes.Relist()
	if c.line.Head().FIFO.Synced {
		c.log.Relisted(time.Duration(c.clock()))
	}
	if !c.live.scope.hasViews() {
		c.emit(request)
		return
	}
	c.afterCount = request
	c.emit(effect.Get{Run: c.run, Gen: gen, What: "count", URL: c.scoped(c.live.Res.Path(), "count")})
}

func (c *client) counted(m effect.Got) {
	request := c.afterCount
	if request == nil {
		return
	}
	c.afterCount = nil
	_, streams := request.(effect.Watch)
	if m.Code != 200 {
		c.countFailed(m, streams)
		return
	}
	var count struct {
		Count      int            `json:"count"`
		Namespaces map[string]int `json:"namespaces"`
	}
	_ = json.Unmarshal(m.Body, &count) // if this is no count, the request itself reports the error
	c.live.offer(slices.Collect(maps.Keys(count.Namespaces))...)
	c.loading = count.Count
	switch {
	case count.Count > c.live.scope.limit():
		c.stopAt(count.Count)
	case count.Count > maxStreamed && streams, c.live.ring(count.Count) > c.world.Config().MaxEvents:
		c.live.start("list", count.Count)
		c.quiet = false
	default:
		c.emit(request)
		c.hello() // a list can come from a stale cache, and only the info says so
	}
}

// countFailed passes the error to the reflector, which retries. If all namespaces are forbidden,
// it tries the one that the server suggests instead.
func (c *client) countFailed(m effect.Got, streams bool) {
	cause := feed.Cause(m.Body)
	fallback := cmp.Or(c.live.scope.Start.Namespace, cmp.Or(c.live.scope.Namespaces...))
	switch {
	case (cause == "UpstreamForbidden" || cause == "NamespaceNotAllowed") && c.live.defaultNamespace(fallback):
		c.say(tell.Message("live.narrowed", "res", c.live.Res.Name, "ns", fallback), false)
		c.quiet = false
		c.live.begin()
		c.live.heed()
	case streams:
		c.answer(c.probed(m))
	default:
		c.answer(c.listed(m))
	}
}

// scoped adds the label selector, the view and the indexes' fields to the URL of a list or a watch.
func (c *client) scoped(request, view string) string {
	query := url.Values{}
	if selector := c.live.Link.Selector; selector != "" {
		query.Set("labelSelector", selector)
	}
	if c.live.scope.hasViews() {
		query.Set("view", view)
	}
	if fields := c.live.indexes.Fields(); fields != "" && query.Get("view") == "summary" {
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

// recheck does not wait for the next poll if objects arrive from a cluster that was unreachable. They would travel
// along a watch that is drawn as cut.
func (c *client) recheck(a feed.Answer) {
	hasObjects := a.Obj != nil || len(a.List) > 0
	if hasObjects && c.live.away != nil && c.env.Now().Sub(c.recheckedAt) > retryEvery {
		c.recheckedAt = c.env.Now()
		c.hello()
	}
}
