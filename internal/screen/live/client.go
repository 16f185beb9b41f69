package live

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// client sends the LIST and WATCH requests of one reflector, and gives it the responses.
type client struct {
	shared
	informer
	plan       listPlan
	afterCount Effect    // the request that waits for a count
	seen       int       // objects that the watch began with
	initial    bool      // it begins with all there are
	streaming  time.Time // when the list that streams brought something last; zero is none under way
	watched    string    // the address of the watch that was opened last
	wasChunked bool      // it was not a WebSocket
	rv         string    // of that watch's last event
	isResuming bool      // see resume

	refused     tell.Saying // why the server has refused the last request
	refusedAs   string      // its name for that
	refusedAt   time.Time
	away        tell.Saying // why the cluster does not answer, though the server does
	awayAt      time.Time   // when that was noticed
	spoke       time.Time   // when the cluster last spoke of the kind; zero is never
	recheckedAt time.Time   // see recheck
}

// transport is what has been found out about the way to the server.
type transport struct {
	chunked bool // WebSockets do not get through
	passed  bool // a watch has opened, or the way for it is settled
	listing bool // a list that streams has no end here: a plain LIST is asked for
}

// clientOf returns the client that has sent a request, or nil if the response is no longer wanted.
func (l *Live) clientOf(run int) *client {
	at := slices.IndexFunc(l.clients, func(c *client) bool { return c.run == run })
	if at < 0 || l.TooMany > 0 {
		return nil
	}
	return l.clients[at]
}

func (c *client) isFirst() bool { return c.notes.Index == 0 }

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
			c.load(e.Gen, effect.Get{Run: c.run, Gen: e.Gen, What: "list", URL: c.scoped(c.res.ListURL(e.RV), "summary")})
		case "watch":
			c.seen, c.initial, c.rv, c.isResuming = 0, e.Initial, e.RV, false
			if watch := c.watch(e.Gen, c.scoped(c.res.WatchURL(e.RV, e.Initial), "summary")); e.Initial {
				c.load(e.Gen, watch)
			} else {
				c.emit(watch)
			}
		}
	}
}

// watch returns the request for a watch, over the transport that works.
func (c *client) watch(gen uint32, url string) effect.Watch {
	c.watched, c.wasChunked = url, c.live.chunked
	if c.takesTurns() {
		url += "&timeoutSeconds=" + strconv.Itoa(turnSeconds)
	}
	return effect.Watch{Run: c.run, Gen: gen, URL: url, Initial: c.initial, Chunked: c.live.chunked}
}

// turnSeconds is how long a watch that takes turns stays open.
const turnSeconds = 2

// takesTurns reports whether the watch must free its connection now and then. Without WebSockets, a browser has only
// six connections to the server for all of its tabs, and two chains would use them up.
func (c *client) takesTurns() bool { return c.live.chunked && c.live.isChain() }

// resume continues a watch whose turn has ended. To the reflector, it is the same watch.
func (c *client) resume(gen uint32) {
	c.initial, c.isResuming = false, true
	c.emit(c.watch(gen, c.scoped(c.res.WatchURL(c.rv, false), "summary")))
}

// patience is how long a list that streams may bring no object before its end.
const patience = 10 * time.Second

// unended gives up a list that streams and says no end, which some servers and what stands before
// them never send: the reader is told, and a plain LIST is asked for.
func (c *client) unended() {
	if c.streaming.IsZero() || c.env.Now().Sub(c.streaming) < patience || c.live.listing {
		return
	}
	c.streaming, c.live.listing = time.Time{}, true
	c.say(tell.Message("live.noEnd", "res", c.res.String()), false)
	c.live.begin()
}

// answer brings something from the server into the World at the moment it came. A thousand
// events a second are shown together, at the next tick.
func (c *client) answer(a feed.Answer) {
	if c.isFirst() && !c.live.indexes.Observe(a) {
		c.live.dropIndex()
		return
	}
	c.live.advance()
	if !c.live.isChain() {
		c.live.indexOwners(a)
		c.noteOwners(a)
	}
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
	c := l.clientOf(m.Run)
	if c == nil || c.isResuming {
		return
	}
	l.quiet = c.refused == nil
	l.down, c.refused, l.passed = nil, nil, true
	if c.initial {
		c.streaming = l.env.Now()
	}
	c.answer(feed.Opened(m.Gen))
}

func (m WatchFrame) apply(l *Live) {
	l.quiet = true
	c := l.clientOf(m.Run)
	if c == nil {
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
	a.Gen, c.rv = m.Gen, a.RV
	if a.End {
		c.streaming = time.Time{}
	}
	if a.Obj != nil {
		a.Obj.Body = "" // a summary is not the object; see fetchObject
	}
	switch {
	case a.Type == trace.WatchBookmark: // the server also sends these while the cluster is unreachable
		if c.isFirst() {
			l.bookmarks = append(l.bookmarks[max(len(l.bookmarks)+1-maxBookmarks, 0):], bookmark{l.clock(), a.RV})
		}
	case a.Type == trace.WatchError:
		c.rv = ""
	case c.streaming.IsZero():
		l.changes.Add(time.Duration(l.clock()), c.notes.Prefix()+a.Obj.Key(), changed)
		c.notes.Add(time.Duration(l.clock()), a.Type, a.Obj, changed, m.Frame)
	case a.Type == trace.WatchDeleted:
		c.seen--
	case a.Type == trace.WatchAdded:
		c.notes.Listed(a.Obj)
		c.streaming = l.env.Now()
		if c.seen++; c.seen > feed.MaxSummaries {
			c.stopAt(c.seen)
			return
		}
	}
	c.answer(a)
}

func (m WatchClosed) apply(l *Live) {
	l.quiet = true
	c := l.clientOf(m.Run)
	if c == nil {
		return
	}
	canResume := c.takesTurns() && c.streaming.IsZero() && c.rv != ""
	switch {
	case m.Reason == "closed" && canResume:
		c.resume(m.Gen)
		return
	case m.Reason == "refused" && !c.isResuming:
		// A browser does not tell a refusal from silence, so the list is asked for: its answer has the reason.
		l.emit(effect.Get{Run: c.run, Gen: m.Gen, What: "probe", URL: c.scoped(c.res.ProbeURL(), "count")})
		return
	case m.Reason != "closed":
		l.lost("broken")
	}
	c.streaming = time.Time{}
	l.advance()
	l.advanceGraph()
	wasIdle := !l.graph.Moving()
	c.answer(feed.Closed(m.Gen))
	l.awaitsWatch = wasIdle
}

// got takes the response to one of the reflector's requests.
func (c *client) got(m effect.Got) {
	l := c.live
	// A watch that opened before means that the server was away. The kinds of a chain find out one after another.
	needsChunks := !l.passed || l.chunked && !c.wasChunked
	switch {
	case m.What == "count":
		c.counted(m)
	case m.What == "list":
		c.answer(c.listed(m))
	case m.What == "probe" && m.Code == 200 && needsChunks:
		l.chunked, l.passed = true, true
		l.say(tell.Message("live.noSocket"), false)
		l.quiet = false
		l.emit(c.watch(m.Gen, c.watched))
	case m.What == "probe":
		c.answer(c.probed(m))
	}
}

// probed answers a watch that did not open.
func (c *client) probed(m effect.Got) feed.Answer {
	a := feed.Refused(m.Gen, m.Code, m.Body)
	switch {
	case m.Code == 0:
		c.live.lost(m.Reason)
	case m.Code != 200:
		c.refuse(feed.Cause(m.Body), a.Fault.Text)
	default:
		c.live.lost("refused")
	}
	return a
}

func (c *client) listed(m effect.Got) feed.Answer {
	a, err := feed.Listed(m.Gen, m.Code, m.Body, m.Reason)
	switch {
	case m.Code == 0:
		c.live.lost(m.Reason)
	case m.Code != 200:
		c.refuse(feed.Cause(m.Body), a.Fault.Text)
	case err != nil:
		c.say(refusal(err), true)
	case len(a.List) > feed.MaxSummaries:
		c.stopAt(len(a.List))
	default:
		c.live.down, c.refused = nil, nil
		c.notes.Listed(a.List...)
	}
	return a
}

// scoped adds the label selector, the view and the indexes' fields to the URL of a list or a watch.
func (c *client) scoped(request, view string) string {
	query := url.Values{"view": {view}}
	if selector := c.live.Link.Selector; selector != "" {
		query.Set("labelSelector", selector)
	}
	if fields := c.live.indexes.Fields(); fields != "" && view == "summary" && c.isFirst() {
		query.Set("fields", fields)
	}
	if strings.Contains(request, "?") {
		return request + "&" + query.Encode()
	}
	return request + "?" + query.Encode()
}

// recheck does not wait for the next poll if objects arrive from a cluster that was unreachable. They would travel
// along a watch that is drawn as cut.
func (c *client) recheck(a feed.Answer) {
	hasObjects := a.Obj != nil || len(a.List) > 0
	if hasObjects && c.away != nil && c.env.Now().Sub(c.recheckedAt) > retryEvery {
		c.recheckedAt = c.env.Now()
		c.hello()
	}
}
