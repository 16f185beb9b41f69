package replay

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

const (
	// followDelay is the most that stretching delays an event of a running program. The rest of ten seconds is for the
	// event's way to the viewer.
	followDelay = 8 * time.Second
	// lostTrack is how far behind a player jumps ahead, for example after its tab was hidden.
	lostTrack = followDelay + 2*time.Second
	// longestHurry is how long a player samples in real time. It then skips ahead, and has time for whole trips again.
	longestHurry = 3 * time.Second
	// recent is how much of the past a player shows when it starts to follow.
	recent = 2 * time.Second
)

// Follow plays the newest events of a growing recording.
func (p *Player) Follow() {
	p.isLive = true
	p.startFollowing()
	p.seeks, p.news = p.seeks+1, 0
	p.catchUp(0)
}

func (p *Player) startFollowing() {
	p.mode = following
	if p.speed != 1 {
		p.speed = Auto
	}
}

// catchUp jumps to the recent events, but not to a time before the earliest.
func (p *Player) catchUp(earliest time.Duration) {
	from, end := p.Span()
	at := max(from, earliest, end-recent)
	if p.motion == running.None {
		at = end
	}
	p.load(p.seqAt(at), at)
	p.playUntil(p.played)
}

// skipTo continues with an event, and says that the graph shows only a sample.
func (p *Player) skipTo(seq analysis.Seq) {
	p.load(seq-1, p.timeOf(seq))
	p.hurriedUntil = p.played + noticeTime
}

// IsFollowing reports whether the player keeps up with a growing recording.
func (p *Player) IsFollowing() bool { return p.mode == following }

// Grow takes the events that the analysis has read since the last call. isLive says that more can come: a player that
// reaches the end then follows. It also updates Source.IsCutOff. Draw one frame afterwards.
func (p *Player) Grow(isLive, isCutOff bool) {
	before := p.facts.last
	p.isLive, p.src.IsCutOff = isLive, isCutOff
	p.facts.update(p.src.Analysis)
	if !isLive {
		p.mode = min(p.mode, playing)
	}
	if p.facts.last == before {
		return
	}
	if p.cast.update() {
		p.graph.Describe(p.cast.describe(p.opened))
	}
	p.handOver, p.isPlanned = p.cast.handOver(), false
	p.clock.floor = p.played
	if p.mode != following {
		return
	}
	_, end := p.Span()
	wasWaiting := len(p.marks) == 0
	if wasWaiting {
		p.clock.resume(p.played)
	}
	p.clock.follow(p.played, end)
	p.plan(p.played)
	if wasWaiting && len(p.marks) > 0 { // the user has sat through the time before the first event
		p.passed = mark{played: p.played, at: max(p.now, p.marks[0].at)}
		p.windows = nil
	}
	if p.played >= p.paceUntil {
		p.measurePace(p.passed)
	}
	p.skipToNews(before)
	if end-p.now < followDelay/2 {
		p.hurriedSince = 0
	} else if p.hurriedSince != 0 && p.played-p.hurriedSince > longestHurry {
		p.skipTo(before + 1)
	}
	isLost := len(p.marks) > 0 && end-p.marks[0].at > lostTrack
	if isLost || p.motion == running.None {
		p.catchUp(p.now)
		return
	}
	p.playUntil(p.played)
}
