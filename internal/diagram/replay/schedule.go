package replay

import (
	"cmp"
	"math"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Pace describes the clock at one moment.
type Pace struct {
	Slowdown float64       // playing time for each unit of recorded time, rounded; 1 is real time, and 0 is paused or unknown
	Skipped  time.Duration // the idle time that is being skipped, or was skipped a moment ago
	Sampled  bool          // some events have no token
	Behind   time.Duration // the end of a recording that is being followed
}

// mark is a point of the map from playing time to recorded time.
type mark struct {
	played, at time.Duration
	seq        analysis.Seq
	isAfterGap bool
	isHurried  bool
}

// schedule is the part of a recording that has been given to the graph.
type schedule struct {
	clock     *clock
	next      analysis.Seq // the first event that is not planned
	handOver  analysis.Seq // after this event, the controller's next instance is shown
	isPlanned bool         // up to the end
	marks     []mark       // that have not been reached
	passed    mark         // the last one that has

	paceUntil    time.Duration // the playing time up to which the slowdown holds
	windows      []mark        // where the last measurements of it started
	slowdown     float64
	hurriedSince time.Duration // 0 if every cue has had its time
	hurriedUntil time.Duration
	notice       Condition // a gap or a restart that has just passed
	noticeUntil  time.Duration
	framesUntil  time.Duration // for a sentence that has to wait for the current one
}

const (
	lookahead  = running.WatchTime + running.ReturnTime
	maxPlanned = 4096 // cues; it limits the lookahead at high speeds
	// closing is the time from the last event to the end, in which its trips finish.
	closing = running.WriteTime + running.NoteTime/2
)

func (p *Player) startSchedule() {
	start := mark{played: p.played, at: p.now}
	p.schedule = schedule{next: p.seq + 1, handOver: p.cast.handOver(), passed: start}
	p.clock = newClock(p.speed, unlimited, p.played, p.now)
	switch _, end := p.Span(); {
	case p.clip != nil:
		p.clock.allowance = p.clip.allowance
	case p.mode == following:
		p.clock.resume(p.played)
		p.clock.follow(p.played, end)
	}
}

// end returns where the schedule ends.
func (p *Player) end() (analysis.Seq, time.Duration) {
	seq, at := p.facts.last, time.Duration(p.src.Analysis.End())
	if p.clip != nil {
		seq, at = p.clip.last, p.clip.To
	}
	if p.handOver <= seq {
		return p.handOver, p.timeOf(p.handOver)
	}
	return seq, at
}

// plan gives the graph the cues that it needs to show a playing time.
func (p *Player) plan(played time.Duration) {
	last, end := p.end()
	for ; p.next <= last; p.next++ {
		if p.clock.played > played+lookahead || len(p.marks) >= maxPlanned {
			return
		}
		if c, ok := p.cast.cueOf(p.next); ok {
			isHurried := p.clock.time(&c)
			p.graph.Cue(&c.Cue)
			p.marks = append(p.marks, mark{c.Shown, p.clock.at, p.next, c.Reloads, isHurried})
		}
	}
	if !p.isPlanned && p.mode != following {
		p.marks = append(p.marks, mark{played: p.clock.reach(end), at: end, seq: last})
	}
	p.isPlanned = true
}

// playUntil moves to a playing time.
func (p *Player) playUntil(played time.Duration) {
	for {
		p.plan(played)
		for len(p.marks) > 0 && p.marks[0].played <= played {
			p.pass(p.marks[0])
			p.marks = p.marks[1:]
		}
		last, end := p.end()
		if len(p.marks) > 0 || p.isPlanned && last != p.handOver {
			break
		}
		p.played = max(p.played, p.passed.played)
		if p.isPlanned {
			p.load(last, max(p.now, end))
			p.notice, p.noticeUntil = Restarted, p.played+noticeTime
		} else {
			p.graph.Show(p.played, p.passed.at)
		}
	}
	p.played = played
	if len(p.marks) > 0 {
		next := p.marks[0]
		done := float64(played-p.passed.played) / float64(next.played-p.passed.played)
		p.now = max(p.now, p.passed.at+time.Duration(done*float64(next.at-p.passed.at)))
	} else {
		p.reachEnd()
	}
	p.graph.Show(p.played, p.now)
}

func (p *Player) reachEnd() {
	p.seq, p.now = p.end()
	switch {
	case p.mode == following:
	case p.isLive:
		p.startFollowing()
		p.clock.speed = p.speed
	case p.played >= p.passed.played+closing && p.clip == nil:
		p.Pause()
	case p.played >= p.passed.played+closing:
		p.mode = paused
	}
}

// isLull reports whether the time between two marks has its own pace. An average that included it would call a burst
// "real time" while it plays hundreds of times slower.
func isLull(from, to mark) bool {
	const shortest = time.Second / 2
	wait := to.at - from.at
	return wait > longestWait || min(wait, to.played-from.played) >= shortest
}

func (p *Player) pass(m mark) {
	if isLull(p.passed, m) {
		p.windows = nil
	}
	if m.played >= p.paceUntil {
		p.measurePace(m)
	}
	if c := p.conditionAfter(m.seq); c == Gap || c == Restarted {
		p.notice, p.noticeUntil = c, m.played+noticeTime
	}
	if m.isHurried {
		p.hurriedSince = cmp.Or(p.hurriedSince, m.played)
		p.hurriedUntil = m.played + running.NoteTime
	}
	p.passed, p.seq = m, m.seq
}

// measurePace finds the slowdown of the last few seconds and the next two. It leaves out lulls.
func (p *Player) measurePace(from mark) {
	const window, pastWindows = 2 * time.Second, 1
	to := from
	for _, m := range p.marks {
		if to.played-from.played >= window || isLull(to, m) {
			break
		}
		to = m
	}
	p.windows = append(p.windows[max(0, len(p.windows)-pastWindows):], from)
	p.paceUntil, p.slowdown = to.played, slowdownOf(p.windows[0], to)
}

// slowdownOf returns the slowdown between two marks, to one significant digit. It is 0 if no recorded time passes.
func slowdownOf(from, to mark) float64 {
	if to.at <= from.at || to.played <= from.played {
		return 0
	}
	rounded := func(x float64) float64 {
		unit := math.Pow(10, math.Floor(math.Log10(x)))
		return math.Round(x/unit) * unit
	}
	ratio := float64(to.played-from.played) / float64(to.at-from.at)
	if ratio < 1 {
		return 1 / rounded(1/ratio)
	}
	return rounded(ratio)
}

// Pace describes the clock.
func (p *Player) Pace() (pace Pace) {
	if !p.IsPlaying() {
		return pace
	}
	counts := p.graph.Counts()
	pace.Sampled = counts.Sampled || p.played < p.hurriedUntil
	if _, end := p.Span(); p.mode == following {
		pace.Behind = end - p.now
	}
	if p.speed != Auto {
		pace.Slowdown = 1 / float64(p.speed)
		return pace
	}
	if len(p.marks) == 0 {
		return pace
	}
	next := p.marks[0]
	isIdle := counts.Processing+counts.Queued == 0 && !next.isAfterGap && p.Condition() == Exact
	switch wait := next.at - p.passed.at; {
	case wait > longestWait && isIdle:
		pace.Skipped = wait
	case isLull(p.passed, next):
		pace.Slowdown = slowdownOf(p.passed, next)
	default:
		pace.Slowdown = p.slowdown
	}
	return pace
}
