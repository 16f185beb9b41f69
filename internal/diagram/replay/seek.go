package replay

import (
	"sort"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// load shows the state after an event, and plans from there if the player is playing.
func (p *Player) load(seq analysis.Seq, now time.Duration) {
	if p.mode == stepping {
		p.mode = paused
	}
	p.seq, p.now = seq, now
	if instance := p.cast.instanceAt(seq); instance != p.cast.controller {
		p.cast.become(instance)
		p.opened = 0
	}
	p.graph.Load(p.cast.describe(p.opened), uint64(seq))
	for _, c := range p.cast.writesInFlight(seq) {
		c.Shown = p.played
		p.graph.Cue(&c.Cue)
	}
	p.startSchedule()
	if p.IsPlaying() {
		p.plan(p.played)
		p.measurePace(p.passed)
	}
	p.graph.Show(p.played, now)
}

// seqAt returns the last event up to a time.
func (p *Player) seqAt(at time.Duration) analysis.Seq {
	return analysis.Seq(sort.Search(int(p.facts.last), func(i int) bool { return p.timeOf(analysis.Seq(i+1)) > at }))
}

// Seek shows a recorded time. It ends Follow, and keeps IsPlaying.
func (p *Player) Seek(at time.Duration) {
	from, to := p.Span()
	at = max(from, min(at, to))
	p.jump(p.seqAt(at), at)
}

// SeekEvent is like Seek, but shows the state after an event.
func (p *Player) SeekEvent(seq analysis.Seq) {
	from, _ := p.Span()
	seq = min(seq, p.facts.last)
	if p.src.From > 0 { // a state that is half rebuilt has never existed
		seq = max(seq, p.seqAt(from))
	}
	p.jump(seq, max(from, p.timeOf(seq)))
}

func (p *Player) jump(seq analysis.Seq, now time.Duration) {
	if now != p.now {
		p.graph.ForgetChanges()
	}
	p.seeks, p.news = p.seeks+1, 0
	p.mode = min(p.mode, playing)
	p.load(seq, now)
}

// Step pauses at the next change of the picture, or at the previous one for -1. A step forward is animated.
func (p *Player) Step(direction int) {
	p.mode = paused
	if direction < 0 {
		p.SeekEvent(p.previousStep())
		return
	}
	p.jump(p.seq, p.now)
	last := min(p.facts.last, p.handOver)
	for seq := p.seq + 1; seq <= last; seq++ {
		if p.cast.isStep(seq) {
			p.animateStep(seq)
			return
		}
	}
	p.SeekEvent(last)
}

func (p *Player) previousStep() analysis.Seq {
	for seq := max(1, p.seq) - 1; seq > 0; seq-- {
		if seq < p.cast.begins || p.cast.isStep(seq) {
			return seq
		}
	}
	return 0
}

// animateStep plays the events up to one, as if they had happened at once.
func (p *Player) animateStep(to analysis.Seq) {
	if p.motion == running.None || to == p.handOver {
		p.SeekEvent(to)
		return
	}
	p.now = max(p.now, p.timeOf(to))
	instant := newClock(Auto, unlimited, p.played, p.now)
	for seq := p.seq + 1; seq <= to; seq++ {
		if c, ok := p.cast.cueOf(seq); ok {
			instant.time(&c)
			p.graph.Cue(&c.Cue)
		}
	}
	p.seq, p.mode = to, stepping
	p.graph.Show(p.played, p.now)
}
