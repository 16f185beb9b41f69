package live

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Time in live mode: ticks, what they fold and note, and when nothing moves.

func (l *Live) hidden(m effect.Hidden) {
	l.untimer(TickTimer)
	l.untimer(RetryTimer)
	l.tick = time.Time{}
	if !m.On {
		l.hello()
		l.ticked()
	}
}

func (l *Live) rang(m effect.Rang) {
	switch m.Name {
	case RetryTimer:
		l.quiet = true
		l.hello()
	case TickTimer:
		l.tick = time.Time{}
		l.ticked()
	}
}

// ticked lets time pass, shows it, and asks for the next tick: soon while something moves.
func (l *Live) ticked() {
	if l.world == nil {
		return
	}
	l.advance()
	for _, c := range l.clients {
		c.unended()
	}
	l.show()
	l.playOn()
	l.continuePlayback()
	l.fetchObject()
	for _, key := range l.indexes.Samples(l.line.Head()) {
		l.getObject(sampleWhat, l.clients[0].res, key)
	}
	d := tickAtRest
	if l.TooMany > 0 && !l.playbackMoves() {
		return
	}
	if l.graphMoves() || l.Moving() && !l.Frozen() {
		d = tickMoving
	}
	for _, c := range l.clients {
		if next, ok := c.world.Next(); ok {
			d = min(d, max(time.Duration(next-l.clock()), tickMoving))
		}
	}
	l.tickIn(d)
}

// Moving reports whether the stepped diagram depends on the time: a worker is busy, or a key is delayed.
func (p *playhead) Moving() bool {
	s := p.State()
	if s == nil || p.Following() {
		return false
	}
	return len(s.Heap) > 0 || slices.ContainsFunc(s.Workers, func(w state.Worker) bool { return w.Busy })
}

// show folds what happened, unless the playhead is frozen.
func (l *Live) show() {
	l.apply()
	l.line.Head().Retire(names(l.Workers))
	l.sample()
	l.forget()
	l.stopClockIfStale()
	if l.Frozen() {
		return
	}
	l.voice.Hear(l.facts(), l.env.Now())
	l.updateNews()
	l.updateList()
}

// sweepRatio is the minimum number of events between two sweeps, per stored object. A sweep visits
// every object, so this keeps its cost per event independent of the store's size.
const sweepRatio = 10

// forget updates everything that reads new events, and then drops old history.
func (l *Live) forget() {
	l.readEvents()
	l.meter.Second(l.line, l.world.Now(), sampleMax)
	span := liveSpan
	if l.hasPlayback() { // the tables need what the player can show
		span = playbackSpan
	}
	for _, c := range l.clients {
		s := c.line.Head()
		if l.catchingUp() || s.Seq-c.swept < uint64(sweepRatio*len(s.Store.Items)) {
			continue
		}
		c.swept = s.Seq
		oldest := s.Recorder().Oldest()
		c.line.Forget(liveEvents, span, l.heldStates(&c.informer)...)
		if s.Recorder().Oldest() != oldest {
			c.notes.Sweep()
		}
	}
}

// sample notes the length of the queue once a second.
func (p *playhead) sample() {
	second := int(p.clock() / 1e9)
	if second == p.sampled {
		return
	}
	h := p.line.Head()
	s := sample{queue: len(h.Queue), adds: h.Past.Adds, gets: h.Past.Passes}
	for i := range h.Keys {
		k := &h.Keys[i]
		s.adds += k.Adds
		s.gets += k.Passes
	}
	for ; p.sampled < second; p.sampled++ {
		p.samples = append(p.samples, s)
	}
	if n := len(p.samples) - sampleMax; n > 0 {
		p.samples = slices.Delete(p.samples, 0, n)
	}
}

// noted are the samples up to the moment that is shown.
func (p *playhead) noted() []sample {
	later := 0
	if p.Frozen() {
		later = p.sampled - int(p.Moment()/1e9)
	}
	return p.samples[:len(p.samples)-min(max(later, 0), len(p.samples))]
}
