// Package live is the Live view: an informer and a workqueue that run on the events of a real API server,
// with simulated workers.
//
// The package does no I/O. [Page] passes messages to [Live.Update], carries out the effects, and displays
// the nodes that the view methods return.
package live

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/live/activity"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/feed"
	"github.com/informerscope/informerscope/wasm/model"
	"github.com/informerscope/informerscope/wasm/tell"
	"github.com/informerscope/informerscope/wasm/text"
)

// Bounds of live mode.
const (
	liveEvents   = 200_000                // events kept at most
	liveSpan     = 5 * time.Minute        // and for how long
	playbackSpan = 30 * time.Minute       // for how long while the history plays
	tickMoving   = 150 * time.Millisecond // how often what came, and what moves, is shown
	tickAtRest   = time.Second            // how often time is shown
	sampleMax    = 300                    // queue lengths kept, one a second
	retryEvery   = 2 * time.Second        // asks the server again while it does not answer
	infoEvery    = 5 * time.Second        // asks it whether the cluster answers
)

// The backoff of the simulated workers. With controller-runtime's 5 ms, a key would leave the delay heap within a frame.
const firstBackoff, longestBackoff = time.Second, time.Minute

// Env is what the model asks of its host. Every field is needed.
type Env struct {
	Now     func() time.Time // of the message that is being handled
	Hidden  func() bool      // nobody sees the page
	Teller  func() tell.Teller
	Web     string      // the folder of the page's files
	Still   func() bool // nothing is to move
	NextRun func() int  // returns a number that no earlier request has used
}

// Link is the part of the URL that belongs to the view. Messages can change it.
type Link struct {
	Resource, Namespace, Selector, Index string
	Token                                string // the key in the inspector
}

// Live is the model. It drives a simulation's reflector with real LIST and WATCH requests.
//
// The playhead holds the simulation and the moment that is shown. Each of the other parts adds one subject to it.
type Live struct {
	playhead
	client
	picker
	canvas
	narrator
	sidePanel

	Link       Link
	Info       Info
	Res        feed.Resource
	Ready      bool // the server has answered
	Namespaces []string

	Workers int
	Seconds float64 // that a reconcile takes
	Failing float64 // the share of reconciles that fail
	Find    string
	TooMany int

	down   tell.Saying // why the server does not answer
	downAt time.Time
	away   tell.Saying // why the cluster does not, though the server does
	awayAt time.Time   // when that was noticed
	spoke  time.Time   // when the cluster last spoke of what is shown; zero is never

	scope    serverScope
	indexes  liveindex.Tracker
	acted    tell.Saying // the result of the last demo action
	skipping bool        // see Skip
	isBehind bool        // the last advance stopped at maxActions
	swept    uint64      // the last event before history was dropped
}

// shared is what every part of [Live] can use.
type shared struct {
	*playhead
	live *Live
}

// bookmark is a BOOKMARK event and when it arrived.
type bookmark struct {
	at int64
	rv string
}

// maxBookmarks is the number of bookmarks kept for a paused view.
const maxBookmarks = 300

type sample struct {
	queue, adds, gets int
}

// New returns the model for a link. Send it [Open] to start.
func New(env Env, link Link) *Live {
	l := &Live{Link: link, Workers: 2, Seconds: 0.5, Failing: 0.1}
	l.playhead = playhead{outbox: outbox{env: env, life: env.NextRun()}, frozen: -1}
	l.connectParts()
	return l
}

func (l *Live) connectParts() {
	for _, part := range []*shared{&l.client.shared, &l.picker.shared, &l.canvas.shared, &l.narrator.shared, &l.sidePanel.shared} {
		*part = shared{&l.playhead, l}
	}
}

func (m Open) apply(l *Live) {
	r, err := feed.ParseResource(cmp.Or(l.Link.Resource, "pods"))
	if err != nil {
		l.say(refusal(err), true)
		r = feed.Resource{Version: "v1", Name: "pods"}
	}
	if r.Namespace = l.Link.Namespace; r.Namespace != "" && !feed.IsName(r.Namespace) {
		l.say(tell.Message("live.badNamespace", "ns", text.Visible(r.Namespace)), true)
		r.Namespace, l.Link.Namespace = "", ""
	}
	l.Res = r
	l.setIndexes(l.Link.Index)
	l.details = m.Details || l.Link.Index != ""
	l.hello()
}

func (Close) apply(l *Live) {
	StopSaving{}.apply(l)
	l.end()
	l.untimer(TickTimer)
	l.untimer(RetryTimer)
}

// begin starts the World's informer on the chosen resource.
func (l *Live) begin() {
	if l.listing {
		l.start("list", 0)
	} else {
		l.start("stream", 0)
	}
}

// start is begin with a given way to get the initial list: "list" or "stream". count is the number of objects, if known.
func (l *Live) start(how string, count int) {
	l.end()
	l.run = l.env.NextRun()
	l.loading = count
	l.indexes = liveindex.Tracker{List: l.indexes.List}
	l.afterCount, l.skipping, l.object, l.down = nil, false, inspected{}, nil
	w, err := sim.New(sim.Config{Engine: sim.Newest(), Start: how, Workers: names(l.Workers), Handlers: []string{history.Handler + "=enqueue"},
		Base: firstBackoff, Max: longestBackoff,
		Indexes: l.indexes.Specs(l.Res, !l.ClusterWide(l.Res), l.scope.MetadataOnly), Seed: uint64(l.env.Now().UnixNano()), MaxEvents: l.ring(count)})
	if err == nil {
		for _, c := range []sim.Command{{Verb: "auto", Text: "on"}, l.knob("duration"), l.knob("failure")} {
			if err == nil {
				err = w.Do(c)
			}
		}
	}
	if err != nil {
		l.say(refusal(err), true)
		return
	}
	l.world, l.began, l.frozen, l.TooMany = w, l.env.Now(), -1, 0
	l.samples, l.sampled, l.swept, l.meter = nil, 0, 0, model.Meter{}
	l.changes, l.bookmarks, l.streaming = activity.Log{}, nil, time.Time{}
	l.now, l.before = nil, nil
	l.graph, l.paused, l.motion = running.New(w.Recorder()), nil, running.Full
	l.keepReplayColours()
	l.noteWorkers()
	l.log, l.news, l.list = history.NewLog(w.Recorder()), news{}, changeList{}
	l.stopFollowing()
	// What was set before the start is no stop of the history.
	l.line = model.New(w.Recorder(), w.Recorder().Len(), func(s *state.State) {
		for _, n := range names(l.Workers) {
			s.AddWorker(n)
		}
	})
	l.line.World = w
	l.do(sim.Command{Verb: "start"})
	l.pump()
	l.tickIn(tickMoving)
	listed := slices.ContainsFunc(l.Info.Resources, func(r Resource) bool { return r.Group == "" && r.Resource == "namespaces" })
	if listed && len(l.scope.Namespaces) == 0 && (l.Res.Namespace == "" || len(l.Namespaces) <= 1) { // else the server refuses it
		l.emit(effect.Get{Run: l.run, What: "namespaces", URL: "api/v1/namespaces"})
	}
}

func names(n int) []string {
	out := make([]string, n)
	for i := range out {
		out[i] = "W" + strconv.Itoa(i+1)
	}
	return out
}

func (l *Live) knob(name string) sim.Command {
	if l.skipping && name != "workers" {
		return sim.Command{Verb: "set", Text: name}
	}
	switch name {
	case "duration":
		return sim.Command{Verb: "set", Text: "duration", After: time.Duration(l.Seconds * 1e9)}
	case "failure":
		return sim.Command{Verb: "set", Text: "failure", Value: l.Failing}
	}
	return sim.Command{Verb: "set", Text: "workers", Value: float64(l.Workers)}
}

func (m Knob) apply(l *Live) {
	switch m.Name {
	case "workers":
		l.Workers = int(m.V)
	case "duration":
		l.Seconds = m.V
	case "failure":
		l.Failing = m.V
	}
	if l.world != nil {
		l.advance()
		l.do(l.knob(m.Name))
		l.noteWorkers()
		l.tickIn(tickMoving)
	}
}

func (m Find) apply(l *Live) { l.Find = m.Text }

func (m Choose) apply(l *Live) {
	r, err := feed.ParseResource(m.Resource)
	if err != nil {
		l.say(refusal(err), true)
		return
	}
	if m.Namespace != "" && !feed.IsName(m.Namespace) {
		l.say(tell.Message("live.badNamespace", "ns", text.Visible(m.Namespace)), true)
		return
	}
	l.say(nil, false)
	r.Namespace = m.Namespace
	if r.String() != l.Res.String() && l.Find != "" { // what was looked for is not among these
		l.Find = ""
		l.emit(effect.Clear{Act: "find"})
	}
	if r.String() != l.Res.String() { // an index belongs to the informer of one resource
		l.setIndexes("")
	}
	l.Res = r
	l.Link.Resource, l.Link.Namespace, l.Link.Token = r.String(), m.Namespace, ""
	if !l.Ready { // greeted starts the informer
		return
	}
	l.unspace()
	l.begin()
	l.heed()
}

// ClusterWide reports whether a resource belongs to no namespace, as the server says.
func (l *Live) ClusterWide(r feed.Resource) bool {
	for _, known := range l.Info.Resources {
		if known.String() == r.String() {
			return !known.Namespaced
		}
	}
	return false
}
