package replay

import (
	"maps"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	// MaxClip is the longest playing time of a clip.
	MaxClip = time.Minute
	// usualClip is the playing time beyond which a clip at the speed Auto hurries.
	usualClip = 30 * time.Second
)

// Clip is a stretch of a recording.
type Clip struct {
	From, To  time.Duration // recorded times
	Length    time.Duration // playing time
	EndsEarly bool          // the wanted stretch ran past the end

	src         Source
	controller  analysis.ControllerID
	opened      trace.ComponentID
	inks        map[string]draw.Ink
	focus       Example
	speed       Speed
	allowance   time.Duration // see clock
	after, last analysis.Seq
}

// TooLongError says that a clip would play for longer than MaxClip.
type TooLongError struct {
	Fits time.Duration // the longest recorded length that fits, from the same start
}

func (e *TooLongError) Error() string { return "the clip is too long; " + e.Fits.String() + " fits" }

// allowances are tried in turn, until a clip is short enough.
var allowances = []time.Duration{unlimited, 24 * time.Second, 20 * time.Second, 16 * time.Second, 12 * time.Second, 8 * time.Second}

// Clip plans a stretch with the player's controller, speed and opened informer. It draws nothing, and leaves the player
// as it is. At the speed Auto, a busy stretch starts slowly and then samples, so that it plays for about half a minute.
// The stretch must start before the end. The only error is a *TooLongError.
func (p *Player) Clip(from, to time.Duration) (*Clip, error) {
	start, end := p.Span()
	c := &Clip{EndsEarly: to > end, src: p.src, controller: p.cast.controller, opened: p.opened, focus: p.focus, speed: p.speed}
	c.inks = maps.Clone(p.cast.inks)
	c.From = max(start, min(from, end))
	c.To = max(c.From, min(to, end))
	c.after, c.last = p.seqAt(c.From), p.seqAt(c.To)
	s := newCast(c.src, p.facts, c.controller)
	var fits time.Duration
	for _, c.allowance = range allowances {
		if c.Length, fits = c.measure(s); c.Length <= usualClip || c.speed != Auto {
			break
		}
	}
	if c.Length > MaxClip {
		return nil, &TooLongError{Fits: (c.From - from).Truncate(time.Millisecond) + roundedDown(fits-c.From)}
	}
	return c, nil
}

// measure runs the clock as a player would. It stops after MaxClip, and then also returns the latest end that fits.
func (c *Clip) measure(s *cast) (length, fits time.Duration) {
	const most = MaxClip - closing
	var handOver analysis.Seq
	k := &clock{at: c.From}
	startAfter := func(seq analysis.Seq) {
		if instance := s.instanceAt(seq); instance != s.controller {
			s.become(instance)
		}
		k, handOver = newClock(c.speed, c.allowance, k.played, k.at), s.handOver()
	}
	// note keeps the latest end before a recorded time that would fit.
	note := func(next time.Duration) {
		spare := most - k.played
		if c.speed != Auto {
			spare = time.Duration(float64(spare) * float64(c.speed))
		}
		if spare >= 0 {
			fits = max(c.From, min(next-1, k.at+spare))
		}
	}
	startAfter(c.after)
	for seq := c.after + 1; seq <= c.last && k.played <= most; seq++ {
		if next, ok := s.cueOf(seq); ok {
			note(time.Duration(next.At))
			k.time(&next)
		}
		if seq == handOver {
			k.reach(time.Duration(s.a.At(seq)))
			startAfter(seq)
		}
	}
	note(c.To)
	return k.reach(c.To) + closing, fits
}

// roundedDown keeps two significant digits of a duration.
func roundedDown(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d >= 100*unit {
		unit *= 10
	}
	return d.Truncate(unit)
}

// Start returns a new player that plays the clip in Length.
func (c *Clip) Start() *Player {
	p := newPlayer(c.src, c.controller)
	p.clip, p.opened, p.speed, p.mode = c, c.opened, c.speed, playing
	p.focus, p.cast.inks = c.focus, maps.Clone(c.inks)
	p.load(c.after, c.From)
	return p
}
