package live

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
)

const (
	// liveRing is the recorder's capacity. Replacing a full store emits up to eventsPerObject events per object
	// in one action, and none may be overwritten before the timeline has applied it.
	liveRing        = 1 << 19
	eventsPerObject = 8
	// maxUnapplied is the number of events by which the timeline may lag behind the recorder.
	maxUnapplied = 1 << 14
	// maxActions limits the work done for one message, so that the app responds and shows progress.
	maxActions = 20_000
	// minBacklog is the queue length from which the app offers to skip the backlog.
	minBacklog = 20
)

// advance runs the simulations up to the present. If that takes more than maxActions, the rest
// waits for the next tick.
func (l *Live) advance() {
	now := l.clock()
	defer l.pump()
	if now <= l.world.Now() || l.TooMany > 0 {
		return
	}
	budget := maxActions
	for _, child := range l.clients[1:] {
		if l.isBehind = !l.runUntil(&child.informer, now, &budget); l.isBehind {
			return
		}
	}
	if l.isChain() { // the handlers of the children add their keys before the workqueue's time passes
		l.log.Scan()
	}
	l.isBehind = !l.runUntil(&l.clients[0].informer, now, &budget)
}

func (l *Live) pump() {
	for _, c := range l.clients {
		c.pump()
	}
}

// runUntil spends a budget of actions on a simulation, and reports whether it has reached a time.
func (l *Live) runUntil(n *informer, now int64, budget *int) bool {
	w := n.world
	for ; *budget > 0; *budget-- {
		if next, ok := w.Next(); !ok || next > now {
			w.AdvanceTo(now)
			return true
		}
		w.StepActor("")
		if w.Recorder().Len()-n.line.Head().Seq > maxUnapplied {
			l.apply()
		}
	}
	return false
}

// apply brings the timelines up to date and enforces the object limit.
func (l *Live) apply() {
	l.log.Scan()
	for _, c := range l.clients {
		c.line.CutSteps()
		// A child without a top owner adds no key, and a pause must still be able to show its change.
		if at := c.line.Step(c.line.Last()).At; at > l.line.Step(l.line.Last()).At {
			l.line.Cut("", at)
		}
	}
	l.readEvents()
	for _, c := range l.clients {
		if n := len(c.line.Head().Store.Items); n > feed.MaxSummaries && l.TooMany == 0 {
			c.stopAt(n)
		}
	}
	if l.skipping && backlog(l.line.Head()) == 0 {
		l.setSkipping(false)
	}
}

// readEvents notes how far the changes have come.
func (p *playhead) readEvents() {
	p.log.Scan()
	p.advanceGraph()
	if p.Following() {
		p.following.replay.Extend()
	}
}

// catchingUp reports whether advance left work for the next tick.
func (l *Live) catchingUp() bool { return l.TooMany == 0 && l.world.Now() < l.clock() }

// backlog returns the number of keys that are in the queue or on their way to it.
func backlog(s *state.State) int {
	n := len(s.Queue)
	for i := range s.Listeners {
		n += len(s.Listeners[i].Pending)
	}
	return n
}

// Skip makes the simulated workers succeed instantly until the queue is empty.
type Skip struct{}

func (Skip) apply(l *Live) {
	if l.CanSkip() {
		l.setSkipping(true)
		l.tickIn(tickMoving)
	}
}

// CanSkip reports whether there is a backlog for [Skip] to skip.
func (l *Live) CanSkip() bool {
	awaitsWorker := l.Following() && !l.following.replay.Ended()
	if l.world == nil || l.Frozen() && !awaitsWorker {
		return false
	}
	return !l.skipping && l.TooMany == 0 && backlog(l.line.Head()) >= minBacklog
}

func (l *Live) setSkipping(on bool) {
	l.skipping = on
	l.noteWorkers()
	for _, name := range []string{"duration", "failure"} {
		l.do(l.knob(name))
	}
}
