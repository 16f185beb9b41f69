package live

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/feed"
	"github.com/informerscope/informerscope/wasm/tell"
)

// What the server says, and what the World asks it.

// Info is what the server says of itself.
type Info struct {
	Source    string     `json:"source"` // "demo", "cluster" or "replay"
	Context   string     `json:"context"`
	Version   string     `json:"kubernetesVersion"`
	Insecure  bool       `json:"insecure"`
	Resources []Resource `json:"resources"`
	Upstream  struct {
		State  string `json:"state"` // "up" or "down"
		Reason string `json:"reason"`
	} `json:"upstream"`
	Feeds []Feed    `json:"feeds"`
	Time  time.Time `json:"time"` // by the server's clock, as all of its times
}

// Feed is how the server follows a resource in the cluster.
type Feed struct {
	Resource  string    `json:"resource"` // as kubectl names it: "deployments.apps"
	Namespace string    `json:"namespace"`
	Heard     time.Time `json:"heard"`   // when the cluster last said something of it
	Trouble   string    `json:"trouble"` // by what name the reason is known for which it is not followed
	State     string    `json:"state"`   // "loading", "current", "stale" or "failed"
	Message   string    `json:"message"` // describes Trouble in English
}

// Resource is one that the server serves.
type Resource struct {
	Group      string `json:"group"`
	Version    string `json:"version"`
	Resource   string `json:"resource"`
	Namespaced bool   `json:"namespaced"`
}

func (r Resource) String() string {
	return feed.Resource{Group: r.Group, Version: r.Version, Name: r.Resource}.String()
}

func (l *Live) hello() { l.emit(effect.Get{Run: l.life, What: "info", URL: "informerscope/v1/info"}) }

func (l *Live) got(m effect.Got) {
	l.quiet = true
	switch {
	case m.What == "info" && m.Run == l.life:
		l.quiet = false
		l.greeted(m)
	case m.What == "namespaces" && m.Run == l.run:
		l.quiet = false
		l.spaces(m)
	case m.What == objectWhat+l.object.key && m.Run == l.run:
		l.quiet = false
		l.object.fetched(m)
	case m.What == actionWhat && m.Run == l.life:
		l.quiet = false
		l.actedOn(m)
	case m.What == assetsWhat && m.Run == l.life:
		l.quiet = false
		l.saveHTML(m)
	case m.Run != l.run || l.TooMany > 0:
	case m.What == sampleWhat && m.Code == 200:
		l.indexes.Correct(m.Body)
	case m.What == "count":
		l.counted(m)
	case m.What == "list":
		l.answer(l.listed(m))
	case m.What == "probe" && m.Code == 200 && !l.passed: // one that opened before means that the server was away
		l.chunked, l.passed = true, true
		l.say(tell.Message("live.noSocket"), false)
		l.quiet = false
		l.emit(l.watch(m.Gen, l.watched))
	case m.What == "probe":
		l.answer(l.probed(m))
	}
}

// greeted takes what the server says of itself, or that it does not.
func (l *Live) greeted(m effect.Got) {
	var info Info // both start empty, so that omitted fields are reset
	var scope serverScope
	switch {
	case m.Code == 200 && json.Unmarshal(m.Body, &info) == nil && json.Unmarshal(m.Body, &scope) == nil:
		l.Info, l.scope, l.down = info, scope, nil
		if !l.Ready {
			l.Ready = true
			l.offer(l.scope.Start.Namespace)
			l.applyDefaults()
			l.unspace()
			l.begin()
		}
		l.heed()
		l.askAgain(infoEvery)
		return
	case m.Code == 0:
		l.lost(m.Reason)
	case m.Code == 401:
		l.fail(tell.Message("live.token"))
	case m.Code == 404:
		l.fail(tell.Message("live.static"))
	default:
		l.fail(tell.Verbatim(feed.Status(m.Code, m.Body)))
	}
	l.voice.Hear(l.facts(), l.env.Now())
	l.askAgain(retryEvery)
}

// feed is how the server follows a resource: the namespace that is looked at alone, if it does that, or all.
func (l *Live) feed(r feed.Resource) (of Feed) {
	name := r.Name
	if r.Group != "" {
		name += "." + r.Group
	}
	for _, f := range l.Info.Feeds {
		if f.Resource == name && (f.Namespace == r.Namespace || f.Namespace == "" && of.Resource == "") {
			of = f
		}
	}
	return of
}

// Trouble is the name of the reason for which the server does not follow a resource, "" where it does or has not
// tried.
func (l *Live) Trouble(r feed.Resource) string { return l.feed(r).Trouble }

// explain describes a problem with the selected resource, given the server's ID and English text.
func (l *Live) explain(id, english string) tell.Saying {
	if id == "UpstreamGroupUnavailable" {
		return tell.Message("live.groupUnavailable", "group", l.Res.Group+"/"+l.Res.Version)
	}
	return tell.Trouble(id, english)
}

// heed takes what the server says of the cluster: whether it answers, and when it last spoke of what is shown.
// Times are told by the reader's clock.
func (l *Live) heed() {
	f, was := l.feed(l.Res), l.away
	l.away, l.spoke = nil, time.Time{}
	if !f.Heard.IsZero() {
		l.spoke = l.env.Now().Add(-max(l.Info.Time.Sub(f.Heard), 0))
	}
	why := f.Trouble
	if !l.hasViews() { // an older server reports some errors only for the whole cluster
		why = cmp.Or(why, l.Info.Upstream.Reason)
	}
	synced := l.world != nil && l.line.Head().FIFO.Synced
	switch {
	case f.State == "current":
	case why != "":
		l.away = l.explain(why, f.Message)
	case f.State == "stale" || f.State != "" && synced:
		l.away = tell.Message("live.reloading")
	}
	if was == nil && l.away != nil {
		l.awayAt = l.env.Now()
	}
}

// recheck does not wait for the next poll if objects arrive from a cluster that was unreachable. They would travel
// along a watch that is drawn as cut.
func (l *Live) recheck(a feed.Answer) {
	hasObjects := a.Obj != nil || len(a.List) > 0
	if hasObjects && l.away != nil && l.env.Now().Sub(l.recheckedAt) > retryEvery {
		l.recheckedAt = l.env.Now()
		l.hello()
	}
}

// askAgain says hello after a while; nobody looks at a hidden page.
func (l *Live) askAgain(d time.Duration) {
	if !l.env.Hidden() {
		l.timer(RetryTimer, d)
	}
}

// spaces fills the picker; an account that may not list them types one instead.
func (l *Live) spaces(m effect.Got) {
	items, _, err := feed.DecodeList(m.Body)
	if m.Code != 200 || err != nil {
		return
	}
	var namespaces []string
	for _, o := range items {
		namespaces = append(namespaces, o.Name)
	}
	l.offer(namespaces...)
}

// pump carries the World's questions out.
func (l *Live) pump() {
	for _, e := range l.world.Effects() {
		if l.TooMany > 0 {
			return
		}
		switch e.Kind {
		case "cancel":
			l.emit(effect.Cancel{Run: l.run, Gen: e.Gen})
		case "list":
			l.load(e.Gen, effect.Get{Run: l.run, Gen: e.Gen, What: "list", URL: l.scoped(l.Res.ListURL(e.RV), "summary")})
		case "watch":
			l.seen, l.initial = 0, e.Initial
			if watch := l.watch(e.Gen, l.scoped(l.Res.WatchURL(e.RV, e.Initial), "summary")); e.Initial {
				l.load(e.Gen, watch)
			} else {
				l.emit(watch)
			}
		}
	}
}

// watch returns the request for a watch, over the transport that works.
func (l *Live) watch(gen uint32, url string) effect.Watch {
	l.watched = url
	return effect.Watch{Run: l.run, Gen: gen, URL: url, Initial: l.initial, Chunked: l.chunked}
}

// patience is how long a list that streams may bring no object before its end.
const patience = 10 * time.Second

// unended gives up a list that streams and says no end, which some servers and what stands before
// them never send: the reader is told, and a plain LIST is asked for.
func (l *Live) unended() {
	if l.streaming.IsZero() || l.env.Now().Sub(l.streaming) < patience {
		return
	}
	l.streaming, l.listing = time.Time{}, true
	l.say(tell.Message("live.noEnd", "res", l.Res.String()), false)
	l.begin()
}

// answer brings something from the server into the World at the moment it came. A thousand
// events a second are shown together, at the next tick.
func (l *Live) answer(a feed.Answer) {
	if !l.indexes.Observe(a) {
		l.dropIndex()
		return
	}
	l.advance()
	l.indexOwners(a)
	l.noteOwners(a)
	l.recheck(a)
	l.awaitsWatch = false
	if err := l.world.Answer(a); err != nil {
		l.say(refusal(err), true)
		l.quiet = false
	}
	l.pump()
	if l.env.Hidden() { // no tick will do it
		l.forget()
	}
	l.tickIn(tickMoving)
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
	if a.Obj != nil && l.hasViews() {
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
		if l.seen++; l.seen > l.limit() {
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
func (l *Live) probed(m effect.Got) feed.Answer {
	a := feed.Refused(m.Gen, m.Code, m.Body)
	switch {
	case m.Code == 0:
		l.lost(m.Reason)
	case m.Code != 200:
		l.fail(l.explain(feed.Cause(m.Body), a.Fault.Text))
	default:
		l.lost("refused")
	}
	return a
}

func (l *Live) listed(m effect.Got) (a feed.Answer) {
	var err error
	if m.Code == 200 && l.hasViews() {
		a, err = feed.ListedSummaries(m.Gen, m.Body)
	} else {
		a, err = feed.Listed(m.Gen, m.Code, m.Body, m.Reason)
	}
	switch {
	case m.Code == 0:
		l.lost(m.Reason)
	case m.Code != 200:
		l.fail(l.explain(feed.Cause(m.Body), a.Fault.Text))
	case err != nil:
		if many, ok := err.(feed.TooMany); ok {
			l.stopAt(many.Count)
		}
		l.say(refusal(err), true)
	case len(a.List) > l.limit():
		l.stopAt(len(a.List))
	default:
		l.down = nil
		l.log.Listed(a.List...)
	}
	return a
}

// stopAt ends a run that has more objects than the page takes.
func (l *Live) stopAt(n int) {
	l.TooMany, l.streaming = n, time.Time{}
	l.end()
	l.quiet = false
}

// fail says what is in the way, and since when: the first time it was noticed.
func (l *Live) fail(why tell.Saying) {
	if l.down == nil {
		l.downAt = l.env.Now()
	}
	l.down = why
}

// lost says that nothing answers.
func (l *Live) lost(reason string) {
	l.fail(func(t tell.Teller) string { return t.Say("live.down."+reason, "time", tell.TimeOfDay(l.downAt)) })
}
