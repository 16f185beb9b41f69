package live

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/live/activity"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// playhead is the simulation, its history, and the moment of it that is shown.
type playhead struct {
	outbox

	clients []*client
	world   *sim.World         // of the first client
	line    *timeline.Timeline // likewise
	began   time.Time
	graph   *running.Graph // nil until the informer starts
	motion  running.Motion // of graph
	sparse  bool           // see Animate
	sizer   pipeline.Sizer

	clusterClock clusterClock

	log       *history.Log
	changes   activity.Log
	bookmarks []bookmark
	meter     timeline.Meter
	samples   []sample
	sampled   int // seconds noted

	frozen       int            // the step at which the view is paused, or -1
	frozenAt     int64          // the time of that step, which stays known after the history has dropped it
	now, before  *state.State   // at that step and the one before it
	frozenStates []*state.State // see states
	list         changeList
	following    following
	playback     playback
	saving       saving
}

// World returns the simulation, and Line its history. Both are nil until the informer starts.
func (p *playhead) World() *sim.World        { return p.world }
func (p *playhead) Line() *timeline.Timeline { return p.line }

// do gives the simulation a command, and shows a notice if it refuses.
func (p *playhead) do(c sim.Command) {
	if err := p.world.Do(c); err != nil {
		p.say(refusal(err), true)
	}
}

// Sizer keeps the diagram's layout from tick to tick.
func (p *playhead) Sizer() *pipeline.Sizer {
	if p.Following() {
		return p.following.replay.Sizer()
	}
	return &p.sizer
}

// Legend returns the colours and tags of the keys. They last for the whole watch, and a replay shares them.
// It is nil until the informer starts.
func (p *playhead) Legend() *diagram.Legend {
	if p.graph == nil {
		return nil
	}
	return p.graph.Legend()
}

// Before returns the state before the step that is shown, or nil if the view is not paused.
func (p *playhead) Before() *state.State {
	if !p.Frozen() {
		return nil
	}
	return p.before
}

// Detail adds to a view of the stepped diagram what the state does not hold.
func (l *Live) Detail(v *scene.View) {
	if l.world == nil {
		return
	}
	v.Detail.Base, v.Detail.Cap = l.world.Ladder()
	hasSlots := v.Layout == scene.Wide
	if f := l.following; f.replay != nil {
		f.replay.Detail(v, f.step, l.look())
		v.Options.Live.HasSlots = hasSlots
		return
	}
	v.Now = max(v.Now, l.Moment())
	v.Detail.Recent = true
	v.Options.Live = follow.Additions(l.log.Informers[0], l.list.latest(), l.look())
	v.Options.Live.HasSlots = hasSlots
	v.Prev = l.Before()
	if all := l.noted(); len(all) > 5 {
		a, b := all[len(all)-6], all[len(all)-1]
		v.Detail.Adds, v.Detail.Gets = float64(b.adds-a.adds)/5, float64(b.gets-a.gets)/5
	}
	if v.Layout == scene.Wide && v.Plan == pipeline.Workqueue {
		v.Layout = scene.Live
	}
	if s := l.State(); s != nil && l.Link.Token != "" {
		v.Detail.Pin, _ = s.Find(l.Link.Token)
	}
}

// State returns the state that is shown, or nil until the informer starts.
func (p *playhead) State() *state.State {
	switch {
	case p.world == nil:
		return nil
	case p.Frozen():
		return p.now
	}
	return p.line.Head()
}

// Moment returns the time that is shown, in ns since the informer started.
func (p *playhead) Moment() int64 {
	switch {
	case p.world == nil:
		return 0
	case p.Frozen():
		return p.frozenAt
	}
	return p.clock()
}

// Frozen reports whether the playhead stands while the World goes on, and AtFirst whether there
// is nothing before it.
func (p *playhead) Frozen() bool { return p.frozen >= 0 }
func (p *playhead) AtFirst() bool {
	first, _, at := p.Span()
	return p.line == nil || p.Frozen() && at <= first
}

// Step returns the step of the timeline that is shown, or at which a replay began.
func (p *playhead) Step() int {
	if p.Frozen() {
		return p.frozen
	}
	return p.line.Last()
}

// Span returns the first step, the last step and the step that is shown.
func (p *playhead) Span() (first, last, at int) {
	if p.line == nil {
		return 0, 0, 0
	}
	if f := p.following; f.replay != nil {
		return 1, len(f.replay.Steps), f.step + 1
	}
	return p.firstStep(), p.line.Last(), p.Step()
}

func (Next) apply(l *Live) {
	_, _, at := l.Span()
	Seek{at + 1}.apply(l)
}

func (Back) apply(l *Live) {
	_, _, at := l.Span()
	Seek{at - 1}.apply(l)
}

func (m Seek) apply(l *Live) {
	if l.Following() {
		l.following.playing = false
		l.showStep(m.Step - 1)
		return
	}
	l.seek(m.Step)
}

func (Toggle) apply(l *Live) {
	switch {
	case l.line == nil:
	case l.Following():
		l.togglePlay()
	case l.Frozen():
		l.togglePlayback()
	default:
		l.seek(l.line.Last())
	}
}

func (Resume) apply(l *Live) {
	if !l.Frozen() {
		return
	}
	l.frozen, l.now, l.before = -1, nil, nil
	l.paused, l.frozenStates = nil, nil
	l.stopFollowing()
	l.news, l.list = news{}, changeList{}
	l.ticked()
}

func (l *Live) seek(n int) {
	if l.line == nil {
		return
	}
	l.stopFollowing()
	l.showHistory(n)
}

// showHistory pauses the view at a step.
func (l *Live) showHistory(n int) {
	l.frozen = min(max(n, l.firstStep()), l.line.Last())
	l.now = l.line.At(l.frozen)
	l.paused, l.frozenStates = nil, nil
	l.before = l.line.At(l.frozen - 1)
	l.frozenAt = l.line.Step(l.frozen).At
	l.news, l.list = news{}, changeList{}
	l.updateNews()
	l.updateList()
}

// Readings are the metrics of the last minutes, one a second, and where the playhead is.
func (p *playhead) Readings() (all []state.Metrics, at, span int) {
	first, kept := p.meter.Readings()
	if len(kept) == 0 {
		return nil, 0, 0
	}
	all = append(slices.Clone(kept), p.meter.Now())
	at = len(all) - 1
	if p.Frozen() {
		at = min(max(int(p.Moment()/1e9)-first, 0), at)
	}
	return all, at, max(len(all), 60)
}

// Filter leaves the keys that the reader searches for.
func (l *Live) Filter(s *state.State, all []trace.ID) []trace.ID {
	if l.Find == "" {
		return all
	}
	var out []trace.ID
	for _, id := range all {
		if strings.Contains(s.Name(id), l.Find) {
			out = append(out, id)
		}
	}
	return out
}

// Spoke returns the last known contact with the cluster (zero if there was none), its age at the
// instant that is shown, and whether the data is stale.
func (l *Live) Spoke() (at time.Time, ago time.Duration, away bool) {
	return l.leadClient().lastContact()
}

// leadClient returns the client whose connection the headline describes. Until the informers start, it has no kind.
func (l *Live) leadClient() *client {
	if len(l.clients) == 0 {
		return &client{shared: shared{&l.playhead, l}}
	}
	return l.clients[l.lead()]
}

func (c *client) lastContact() (at time.Time, ago time.Duration, away bool) {
	l := c.live
	now := l.env.Now()
	if l.Frozen() {
		now = l.began.Add(time.Duration(l.Moment()))
	}
	if !c.spoke.After(now) {
		at = c.spoke
	}
	down, downAt := c.failure()
	isClusterAway := c.away != nil && !c.awayAt.After(now)
	isServerAway := down != nil && !downAt.After(now)
	away = isClusterAway || isServerAway
	// The server's info is polled, so an event may be more recent.
	event, hasEvent := l.changes.Last(time.Duration(l.Moment()))
	eventsProveContact := c.away == nil || !away
	if hasEvent && eventsProveContact && l.began.Add(event).After(at) {
		at = l.began.Add(event)
	}
	return at, now.Sub(at), away
}

// failure returns why the server does not answer the client, and since when.
func (c *client) failure() (tell.Saying, time.Time) {
	if c.live.down != nil {
		return c.live.down, c.live.downAt
	}
	return c.refused, c.refusedAt
}

// Fresh returns the ages of the last event and the last bookmark at the instant that is shown.
// Negative means never. The initial list does not count as an event.
func (p *playhead) Fresh() (event, mark time.Duration, markRV string) {
	now := time.Duration(p.Moment())
	event = -1
	if at, ok := p.changes.Last(now); ok {
		event = now - at
	}
	for _, b := range slices.Backward(p.bookmarks) {
		if age := now - time.Duration(b.at); age >= 0 {
			return event, age, b.rv
		}
	}
	return event, -1, ""
}

// Busiest returns the objects that changed most often in the period before the instant that is shown.
func (p *playhead) Busiest() (ranking []activity.Object, period time.Duration) {
	return p.changes.Busiest(time.Duration(p.Moment()))
}

// facts are what is told of the session; frozen, nothing that came later.
func (l *Live) facts() tell.Live {
	c := l.leadClient()
	down, noticed := c.failure()
	known := noticed
	if c.away != nil { // losing the server as well does not make the data any newer
		noticed, known = c.awayAt, c.spoke
		if known.IsZero() {
			known = noticed
		}
		if down == nil {
			down = c.away
		}
	}
	shown, resource := l.State(), l.Res
	if c.notes != nil && !c.isFirst() {
		shown, resource = l.states()[c.notes.Index], c.res
	}
	if l.Frozen() && int64(noticed.Sub(l.began)) > l.Moment() {
		down = nil
	}
	if since := l.staleSince(); l.Frozen() && down == nil && !since.IsZero() { // an earlier outage, whose reason is gone
		down, known = tell.Verbatim(""), since
	}
	return tell.Live{State: shown, Now: l.Moment(), Ready: l.Ready, Down: down, DownAt: known, Context: l.Info.Context, Version: l.Info.Version,
		Resource: resource.String(), Name: resource.Name, Namespace: l.Res.Namespace, Wide: l.hasNoNamespace(), TooMany: l.TooMany, Most: feed.MaxSummaries,
		Loading: c.plan.count, Workers: l.Workers}
}

// Where is what the header says of the server.
func (l *Live) Where() string { return l.env.Teller().Where(l.facts()) }

// clock is the moment of the World, ns since it began.
func (p *playhead) clock() int64 { return int64(p.env.Now().Sub(p.began)) }

func (p *playhead) timeOfDay(at time.Duration) string { return tell.TimeOfDay(p.began.Add(at)) }
