package live

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/history"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// informer is the simulation of one kind. That of the first kind also has the workqueue and the workers.
type informer struct {
	res   feed.Resource
	run   int
	world *sim.World
	line  *timeline.Timeline
	notes *history.Informer
	swept uint64 // the last event before history was dropped
}

// newWorld returns the simulation of the kind at an index. It has not started.
func (l *Live) newWorld(index int, r feed.Resource, plan listPlan) (*sim.World, error) {
	config := sim.Config{
		Engine: sim.Newest(), Start: "stream", Workers: []string{}, Handlers: []string{history.Handler + "=observe"},
		Seed: uint64(l.env.Now().UnixNano()) + uint64(index), MaxEvents: liveRing,
	}
	if plan.lists {
		config.Start = "list"
	}
	if index > 0 { // the log runs its handler, which needs the other informers
		return sim.New(config)
	}
	config.Workers, config.Handlers = names(l.Workers), []string{history.Handler + "=enqueue"}
	config.Base, config.Max, config.MaxEvents = firstBackoff, longestBackoff, l.ring(plan.count)
	config.Indexes = l.indexes.Specs(r, !l.ClusterWide(r), l.scope.MetadataOnly)
	w, err := sim.New(config)
	for _, c := range []sim.Command{{Verb: "auto", Text: "on"}, l.knob("duration"), l.knob("failure")} {
		if err == nil {
			err = w.Do(c)
		}
	}
	return w, err
}

// newInformer adds a simulation to the log, and gives it a history.
func (l *Live) newInformer(r feed.Resource, w *sim.World) informer {
	n := informer{res: r, run: l.env.NextRun(), world: w, notes: l.log.Watch(w.Recorder(), l.kindOf(r))}
	// What was set before the start is no stop of the history.
	n.line = timeline.New(w.Recorder(), w.Recorder().Len(), func(s *state.State) {
		for _, name := range w.Workers() {
			s.AddWorker(name)
		}
	})
	n.line.World = w
	return n
}

func (n *informer) feed() running.Feed {
	f := running.Feed{Rec: n.world.Recorder(), Prefix: n.notes.Prefix(), Facts: n.notes.Facts}
	f.Kind = cmp.Or(n.notes.Kind.Name, n.res.Name)
	if n.notes.Index > 0 {
		f.Added = n.notes.Added
	}
	return f
}

// enqueue is what the handler of a child calls. It returns the event of the Add.
func (p *playhead) enqueue(key string) (add uint64) {
	p.do(sim.Command{Verb: "Add", Key: key})
	return p.world.Recorder().Len()
}

// isUnready is the result of a reconcile with "retry while not ready".
func (l *Live) isUnready(key string) bool {
	if !l.retries || l.skipping {
		return false
	}
	f := l.log.Informers[0].Stored(key)
	return f != nil && f.NeedsRetry()
}

// enqueueUnready starts the retries. A Pod in a long backoff would otherwise send no event for minutes.
func (l *Live) enqueueUnready() {
	l.apply()
	s := l.line.Head()
	for _, item := range s.Store.Items {
		if l.log.Informers[0].Facts(item.Object).NeedsRetry() {
			l.enqueue(s.Text(item.Key))
		}
	}
}

// stepAt returns the last step of a timeline up to a time.
func stepAt(line *timeline.Timeline, at int64) int {
	first := line.First()
	return first + sort.Search(line.Last()-first, func(i int) bool { return line.Step(first+i+1).At > at })
}

// states returns the state of each informer at the moment that is shown.
func (p *playhead) states() []*state.State {
	if !p.Frozen() {
		all := make([]*state.State, len(p.clients))
		for i, c := range p.clients {
			all[i] = c.line.Head()
		}
		return all
	}
	if p.frozenStates == nil {
		p.frozenStates = p.statesAt(p.frozenAt)
		if p.now.Recorder() == p.world.Recorder() {
			p.frozenStates[0] = p.now
		}
	}
	return p.frozenStates
}

func (p *playhead) statesAt(at int64) (all []*state.State) {
	for _, c := range p.clients {
		all = append(all, c.line.At(stepAt(c.line, at)))
	}
	return all
}

// firstStep returns the oldest step for which every informer still has its history.
func (p *playhead) firstStep() int {
	first := p.line.First()
	for _, c := range p.clients[1:] {
		if oldest := c.line.First(); oldest > 0 {
			first = max(first, stepAt(p.line, c.line.Step(oldest).At)+1)
		}
	}
	return min(first, p.line.Last())
}

// heldStates returns the states that an informer's timeline must keep readable.
func (p *playhead) heldStates(n *informer) []*state.State {
	rec := n.world.Recorder()
	held := slices.Concat([]*state.State{p.now, p.before}, p.frozenStates)
	held = slices.DeleteFunc(held, func(s *state.State) bool { return s == nil || s.Recorder() != rec })
	if p.Following() {
		held = append(held, p.following.replay.States(rec)...)
	}
	return held
}

// cachedCount returns the number of objects in all caches at the moment that is shown.
func (p *playhead) cachedCount() (n int) {
	for _, s := range p.states() {
		n += len(s.Store.Items)
	}
	return n
}
