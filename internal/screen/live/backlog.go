package live

import "github.com/informerscope/informerscope/core/state"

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

// advance runs the simulation up to the present. If that takes more than maxActions, the rest
// waits for the next tick.
func (l *Live) advance() {
	w, now := l.world, l.clock()
	defer l.pump()
	if now <= w.Now() || l.TooMany > 0 {
		return
	}
	for range maxActions {
		if next, ok := w.Next(); !ok || next > now {
			w.AdvanceTo(now)
			l.isBehind = false
			return
		}
		w.StepActor("")
		if w.Recorder().Len()-l.line.Head().Seq > maxUnapplied {
			l.apply()
		}
	}
	l.isBehind = true
}

// apply brings the timeline up to date and enforces the object limit.
func (l *Live) apply() {
	line := l.line
	line.CutSteps()
	l.readEvents()
	s := line.Head()
	if n := len(s.Store.Items); n > l.scope.limit() && l.TooMany == 0 {
		l.stopAt(n)
	}
	if l.skipping && backlog(s) == 0 {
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
