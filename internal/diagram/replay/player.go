// Package replay plays a recording or a trace in the running graph.
//
// The cast names the parts of one controller, and turns its events into cues (cast.go, cues.go). The clock gives each
// cue a playing time (clock.go). The schedule keeps the graph a few seconds ahead of what it shows (schedule.go), so
// the cost of a frame or a seek does not grow with the length of the recording.
package replay

import (
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Source is what a player plays. The recorder can grow, but must not drop events.
type Source struct {
	Analysis *analysis.Analysis
	System   *state.System
	IsCutOff bool     // the file ends early, or only its start was read
	Findings Findings // optional

	// These are for a trace of one informer, and optional.
	Owner func(key string) string // the name of an object's owner, which decides its colour; the default is Owners
	Like  *running.Graph          // whose colours to use
	Label string                  // below the API server's title

	// These are for the history of the Live view.
	Facts    map[trace.ID]*running.Facts // by object
	IsChain  bool                        // the informers are the first components, and own each other in that order
	Start    time.Time                   // the cluster's time at the recorded time 0
	From     time.Duration               // the first moment; the events up to it rebuild the state, and are not played
	Workers  int
	Selected string         // the key of the only workload that is shown, or ""
	Colours  map[string]int // see running.Graph.Colours
	// Headline returns the Live view's headline at a recorded time, with markup, or "" if it is not known.
	Headline func(at time.Duration, lang string) string
}

// IsFromLive reports whether the source is the history of the Live view, or a trace that was saved from it.
func (s Source) IsFromLive() bool { return s.Headline != nil }

// Player plays one controller. It does no I/O, and is not safe for concurrent use.
type Player struct {
	src   Source
	facts *facts
	cast  *cast
	graph *running.Graph
	frame diagram.Frame // the last one

	mode   mode
	speed  Speed
	motion running.Motion
	opened trace.ComponentID
	isLive bool
	clip   *Clip // that limits what it plays
	focus  Example

	moments []findingMoment // see findingMoments

	played time.Duration
	seeks  int
	now    time.Duration
	seq    analysis.Seq
	news   analysis.CauseID // see news.go
	schedule
}

type mode int

const (
	paused   mode = iota
	stepping      // the trips of one step are still underway
	playing
	following
)

// New returns a player that is paused at the start. The controller can be 0 if no queue was recorded.
func New(src Source, controller analysis.ControllerID) *Player {
	p := newPlayer(src, controller)
	if p.cast.begins > 0 {
		p.SeekEvent(p.cast.begins)
	} else {
		p.Seek(0)
	}
	return p
}

func newPlayer(src Source, controller analysis.ControllerID) *Player {
	if src.Owner == nil && len(src.Analysis.Rec.Components()) == 1 {
		src.Owner = Owners(src.Analysis.Rec)
	}
	f := &facts{}
	f.update(src.Analysis)
	p := &Player{src: src, facts: f, cast: newCast(src, f, controller)}
	p.graph = running.NewRecorded(p.cast, src.Like)
	p.graph.UseColours(src.Colours)
	p.makeRoom()
	return p
}

// makeRoom measures the first keys of the controller, so that the boxes do not move when those keys appear.
func (p *Player) makeRoom() {
	const measured = 128 // keys
	if !p.cast.hasQueue() {
		return
	}
	a := p.src.Analysis
	keys := a.Controllers[p.cast.controller].Keys
	for _, key := range keys[:min(len(keys), measured)] {
		p.graph.MakeRoom(p.cast.Key(a.Keys[key].Name).Name)
	}
}

// Source returns what the player plays.
func (p *Player) Source() Source { return p.src }

// Controller returns the controller that is shown. It changes if a new instance replaces the controller.
func (p *Player) Controller() analysis.ControllerID { return p.cast.controller }

// Span returns the recorded times of the start and the end.
func (p *Player) Span() (from, to time.Duration) {
	a := p.src.Analysis
	first := analysis.Seq(1)
	if a.Event(first).Op == trace.Gap { // it stands for the segments that were not read
		first++
	}
	to = time.Duration(a.End())
	return max(p.timeOf(first), min(p.src.From, to)), to
}

func (p *Player) timeOf(seq analysis.Seq) time.Duration { return time.Duration(p.src.Analysis.At(seq)) }

// Now returns the recorded time that is shown.
func (p *Player) Now() time.Duration { return p.now }

// Seq returns the last event that is shown. The workqueue holds the state after it, and while the player is paused,
// so do the caches.
func (p *Player) Seq() analysis.Seq { return p.seq }

// Played returns the playing time. It never decreases, and Seek and Step advance it by at least a minute.
func (p *Player) Played() time.Duration { return p.played + time.Duration(p.seeks)*time.Minute }

// Play continues, or starts again at the end.
func (p *Player) Play() {
	if p.IsPlaying() {
		return
	}
	p.mode = playing
	if _, end := p.Span(); p.now >= end && p.seq >= p.facts.last && !p.isLive {
		p.Seek(0)
	} else {
		p.load(p.seq, p.now)
	}
}

// Pause shows the exact state, with no token in transit. It ends Follow.
func (p *Player) Pause() {
	p.mode = paused
	p.load(p.seq, p.now)
}

// IsPlaying reports whether the player plays or follows. It pauses itself at the end, unless it follows.
func (p *Player) IsPlaying() bool { return p.mode >= playing }

// Speed returns the speed.
func (p *Player) Speed() Speed { return p.speed }

// SetSpeed changes the speed. Only Auto and 1 can follow a recording.
func (p *Player) SetSpeed(s Speed) {
	if s == p.speed {
		return
	}
	p.speed = s
	p.mode = min(p.mode, playing)
	p.load(p.seq, p.now)
}

// SetMotion sets the amount of motion.
func (p *Player) SetMotion(m running.Motion) {
	if m != p.motion {
		p.motion = m
		p.graph.SetMotion(m)
		p.load(p.seq, p.now)
	}
}

// NeedsFrames reports whether Tick would change the picture.
func (p *Player) NeedsFrames() bool {
	return p.mode == playing || p.mode != paused && p.played < max(p.graph.RestsAt(), p.noticeUntil, p.framesUntil)
}

// Tick lets playing time pass.
func (p *Player) Tick(elapsed time.Duration) {
	if !p.NeedsFrames() {
		return
	}
	if p.mode == stepping {
		p.played += elapsed
		p.graph.Show(p.played, p.now)
		return
	}
	p.playUntil(p.played + elapsed)
}
