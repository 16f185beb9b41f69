// Package live is the Live view: an informer and a workqueue that run on the events of a real API server,
// with simulated workers. For a chain of kinds, each kind has its own informer, whose handler enqueues the top owner.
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
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/live/activity"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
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

// Env is what the model asks of its host. Every field but the last is needed.
type Env struct {
	Now     func() time.Time // of the message that is being handled
	Hidden  func() bool      // nobody sees the page
	Teller  func() tell.Teller
	Web     string      // the folder of the page's files
	Still   func() bool // nothing is to move
	IsTerse func() bool // the sentence is on a projector or an attendee's phone, which has no room for a command
	NextRun func() int  // returns a number that no earlier request has used

	// HeadlineRoom returns the width of all lines of the headline together, in em. If it is nil, there is no limit.
	HeadlineRoom func() float64
}

// Link is the part of the URL that belongs to the view. Messages can change it.
type Link struct {
	Resource, Namespace, Selector, Index string
	Token                                string // the key in the inspector
	Workload                             string // the key of the only row of a chain that is shown
}

// Live is the model. It drives a simulation's reflector with real LIST and WATCH requests.
//
// The playhead holds the simulation and the moment that is shown. Each of the other parts adds one subject to it.
type Live struct {
	playhead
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

	children []feed.Resource // the kinds below Res in a chain
	retries  bool            // a reconcile fails while its object is not ready

	down             tell.Saying // why the server does not answer
	downAt           time.Time
	needsToken       bool // the server has refused the tab's access token, or the tab has none
	missingNamespace string
	transport

	scope       serverScope
	access      access
	foundChains []string // of custom resources, as a link writes them

	indexes  liveindex.Tracker
	acted    tell.Saying // the result of the last demo action
	skipping bool        // see Skip
	isBehind bool        // the last advance stopped at maxActions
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
	l := &Live{Link: link, Workers: 2, Seconds: 0.5}
	l.playhead = playhead{outbox: outbox{env: env, life: env.NextRun()}, frozen: -1}
	l.connectParts()
	return l
}

func (l *Live) connectParts() {
	for _, part := range []*shared{&l.picker.shared, &l.canvas.shared, &l.narrator.shared, &l.sidePanel.shared} {
		*part = shared{&l.playhead, l}
	}
	l.clients = slices.Clone(l.clients) // l can be a copy
	for i, c := range l.clients {
		l.clients[i] = new(*c)
		l.clients[i].shared = shared{&l.playhead, l}
	}
}

func (m Open) apply(l *Live) {
	kinds, problem := l.parseKinds(cmp.Or(l.Link.Resource, "pods"))
	if problem != nil {
		l.say(problem, true)
		kinds = []feed.Resource{{Version: "v1", Name: "pods"}}
	}
	if namespace := l.Link.Namespace; namespace != "" && !feed.IsName(namespace) {
		l.say(tell.Message("live.badNamespace", "ns", text.Visible(namespace)), true)
		l.Link.Namespace = ""
	}
	l.Res.Namespace = l.Link.Namespace
	l.setKinds(kinds)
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

// listPlan is how an informer gets its initial list.
type listPlan struct {
	lists bool // with a LIST, not as a stream
	count int  // the number of objects, if it is known
}

// begin starts the informers of the chosen kinds.
func (l *Live) begin() {
	plans := make([]listPlan, 1+len(l.children))
	for i := range plans {
		plans[i].lists = l.listing
	}
	l.start(plans)
}

// start is begin with a plan for each kind.
func (l *Live) start(plans []listPlan) {
	l.end()
	l.indexes = liveindex.Tracker{List: l.indexes.List}
	l.skipping, l.object, l.down, l.missingNamespace = false, inspected{}, nil, ""
	kinds, worlds := l.kinds(), make([]*sim.World, len(plans))
	for i, r := range kinds {
		var err error
		if worlds[i], err = l.newWorld(i, r, plans[i]); err != nil {
			l.say(refusal(err), true)
			return
		}
	}
	l.stopFollowing()
	l.log, l.clients = history.NewLog(), nil
	l.log.Enqueue = l.enqueue
	var feeds []running.Feed
	for i, r := range kinds {
		c := &client{shared: shared{&l.playhead, l}, informer: l.newInformer(r, worlds[i]), plan: plans[i]}
		l.clients, feeds = append(l.clients, c), append(feeds, c.feed())
	}
	l.awaitCounts()
	first := l.clients[0]
	l.run, l.world, l.line = first.run, first.world, first.line
	l.world.FailIf(l.isUnready)
	l.began, l.frozen, l.TooMany = l.env.Now(), -1, 0
	l.samples, l.sampled, l.meter = nil, 0, timeline.Meter{}
	l.changes, l.bookmarks = activity.Log{}, nil
	l.now, l.before, l.frozenStates = nil, nil, nil
	l.graph, l.paused, l.motion = running.NewLive(feeds...), nil, running.Full
	l.keepReplayColours()
	l.noteWorkers()
	l.news, l.list = news{}, changeList{}
	for _, c := range l.clients {
		if err := c.world.Do(sim.Command{Verb: "start"}); err != nil {
			l.say(refusal(err), true)
		}
		c.pump()
	}
	l.tickIn(tickMoving)
	if l.mayReadNamespaces() && (l.Res.Namespace == "" || len(l.Namespaces) <= 1) {
		l.emit(effect.Get{Run: l.run, What: "namespaces", URL: "api/v1/namespaces"})
	}
	l.checkNamespace()
}

// end cancels the requests of the informers.
func (p *playhead) end() {
	for _, c := range p.clients {
		p.emit(effect.Cancel{Run: c.run})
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

// whileUnready is the value of the Knob "failure" with which a reconcile fails while its object is not ready.
const whileUnready = -1

func (m Knob) apply(l *Live) {
	switch m.Name {
	case "workers":
		l.Workers = int(m.V)
	case "duration":
		l.Seconds = m.V
	case "failure":
		l.Failing, l.retries = max(m.V, 0), m.V == whileUnready
	}
	if l.world != nil {
		l.advance()
		l.do(l.knob(m.Name))
		l.noteWorkers()
		l.tickIn(tickMoving)
	}
	if l.world != nil && m == (Knob{"failure", whileUnready}) {
		l.enqueueUnready()
	}
}

func (m Find) apply(l *Live) { l.Find = m.Text }

func (m Choose) apply(l *Live) {
	kinds, problem := l.parseKinds(m.Resource)
	if problem != nil {
		l.say(problem, true)
		return
	}
	if m.Namespace != "" && !feed.IsName(m.Namespace) {
		l.say(tell.Message("live.badNamespace", "ns", text.Visible(m.Namespace)), true)
		return
	}
	l.say(nil, false)
	if listOf(kinds) != l.resources() && l.Find != "" { // what was looked for is not among these
		l.Find = ""
		l.emit(effect.Clear{Act: "find"})
	}
	if kinds[0].String() != l.Res.String() { // an index belongs to the informer of one resource
		l.setIndexes("")
	}
	l.access = access{}
	l.Res.Namespace = m.Namespace
	l.setKinds(kinds)
	l.Link.Resource, l.Link.Namespace, l.Link.Token = l.resources(), m.Namespace, ""
	l.Link.Workload = ""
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
