// Package replay plays a recording or a trace in the running graph.
package replay

import (
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Source is what a player plays. The recorder can grow, but must not drop events.
type Source struct {
	Analysis *analysis.Analysis
	System   *state.System
	IsCutOff bool // the file ends early, or only its start was read

	// These are for a trace of one informer, and optional.
	Owner func(key string) string // the name of an object's owner, which decides its colour
	Like  *running.Graph          // whose colours and number of workers to use
	Label string                  // below the API server's title
}

// Speed is the recorded time that one second plays.
type Speed float64

// Auto stretches busy moments until their trips can be seen, and skips idle time.
const Auto Speed = 0

// Speeds are the speeds that a menu offers.
var Speeds = []Speed{Auto, 0.01, 0.1, 1, 10, 60}

// Pace describes the clock at one moment.
type Pace struct {
	Slowdown float64       // playing time for each unit of recorded time, rounded; 1 is real time, and 0 is paused or unknown
	Skipped  time.Duration // the idle time that is being skipped, or was skipped a moment ago
	Sampled  bool          // some events have no token
	Behind   time.Duration // the end of a recording that is being followed
}

// View is the size and the language of a frame.
type View struct {
	W, H   float64
	Lang   string
	Marked string // a key that is ringed
}

// Target is what a click selects. The zero Target is nothing.
type Target struct {
	Key      analysis.KeyID
	Informer trace.ComponentID // pass it to Open
	Closes   bool              // the link that closes an opened informer: call Open(0)
	More     bool              // the count of the informers that have no row
}

// Player plays one controller. It does no I/O, and is not safe for concurrent use.
type Player struct {
	src        Source
	controller analysis.ControllerID
}

// New returns a player that is paused at the start. The controller can be 0 if no queue was recorded.
func New(src Source, controller analysis.ControllerID) *Player { return &Player{src, controller} }

// Source returns what the player plays.
func (p *Player) Source() Source { return p.src }

// Controller returns the controller that is shown. It changes if a new instance replaces the controller.
func (p *Player) Controller() analysis.ControllerID { return p.controller }

// Span returns the recorded times of the start and the end.
func (p *Player) Span() (from, to time.Duration) { return 0, time.Duration(p.src.Analysis.End()) }

// Now returns the recorded time that is shown.
func (p *Player) Now() time.Duration { return 0 }

// Seq returns the last event that is shown. The graph holds the state after it.
func (p *Player) Seq() analysis.Seq { return 0 }

// Played returns the playing time. It never decreases, and Seek and Step advance it by at least a minute.
func (p *Player) Played() time.Duration { return 0 }

// Play continues, or starts again at the end.
func (p *Player) Play() {}

// Pause shows the exact state, with no token in transit. It ends Follow.
func (p *Player) Pause() {}

// IsPlaying reports whether the player plays or follows. It pauses itself at the end, unless it follows.
func (p *Player) IsPlaying() bool { return false }

// Step pauses at the next change of the picture, or at the previous one for -1. A step forward is animated.
func (p *Player) Step(direction int) {}

// Seek shows a recorded time, and SeekEvent the state after an event. Both end Follow, and keep IsPlaying.
func (p *Player) Seek(at time.Duration)      {}
func (p *Player) SeekEvent(seq analysis.Seq) {}

// Speed returns the speed, and SetSpeed changes it.
func (p *Player) Speed() Speed     { return Auto }
func (p *Player) SetSpeed(s Speed) {}

// SetMotion sets the amount of motion.
func (p *Player) SetMotion(m running.Motion) {}

// Follow plays the newest events of a growing recording.
func (p *Player) Follow()           {}
func (p *Player) IsFollowing() bool { return false }

// Grow takes the events that the analysis has read since the last call. isLive says that more can come: a player that
// reaches the end then follows. It also updates Source.IsCutOff. Draw one frame afterwards.
func (p *Player) Grow(isLive, isCutOff bool) {}

// NeedsFrames reports whether Tick would change the picture.
func (p *Player) NeedsFrames() bool { return false }

// Tick lets playing time pass.
func (p *Player) Tick(elapsed time.Duration) {}

// Frame returns the picture. The next call overwrites it. Below a width of 600, it needs a height of 540 or more.
// Otherwise it needs 230, and is best from 940×380.
func (p *Player) Frame(v View) diagram.Frame { return diagram.Frame{} }

// Pace describes the clock.
func (p *Player) Pace() Pace { return Pace{} }

// Counts returns the numbers as they are drawn, and Legend the colours of the keys.
func (p *Player) Counts() running.Counts  { return running.Counts{} }
func (p *Player) Legend() *diagram.Legend { return &diagram.Legend{} }

// Informers returns the informers of the controller, busiest first.
func (p *Player) Informers() []trace.ComponentID { return nil }

// Open shows the Reflector, FIFO and indices of one informer in place of the rows. 0 shows the rows again.
func (p *Player) Open(informer trace.ComponentID) {}
func (p *Player) Opened() trace.ComponentID       { return 0 }

// TargetAt returns what the last frame has at a point.
func (p *Player) TargetAt(x, y float64) Target { return Target{} }

// Condition says why the picture cannot be taken at face value. The frame says so too.
type Condition int

// The conditions.
const (
	Exact     Condition = iota
	Gap                 // events are missing, or were a moment ago
	CutOff              // the end of a file that was cut off
	Restarted           // a moment ago
	Stopped             // the queue is shut down, or the process has crashed
	NoQueue             // no workqueue was recorded
	Direct              // a test calls Reconcile without a queue
)

// Condition returns the condition at the time that is shown.
func (p *Player) Condition() Condition { return Exact }

// MaxClip is the longest playing time of a clip.
const MaxClip = time.Minute

// Clip is a stretch of a recording.
type Clip struct {
	From, To  time.Duration // recorded times
	Length    time.Duration // playing time
	EndsEarly bool          // the wanted stretch ran past the end
	src       Source
}

// TooLongError says that a clip would play for longer than MaxClip.
type TooLongError struct {
	Fits time.Duration // the longest recorded length that fits, from the same start
}

func (e *TooLongError) Error() string { return "the clip is too long; " + e.Fits.String() + " fits" }

// Clip plans a stretch with the player's controller, speed and opened informer. It draws nothing, and leaves the player
// as it is. At the speed Auto, a busy stretch starts slowly and then samples, so that it plays for about half a minute.
// The stretch must start before the end. The only error is a *TooLongError.
func (p *Player) Clip(from, to time.Duration) (*Clip, error) {
	return &Clip{From: from, To: to, Length: to - from, src: p.src}, nil
}

// Start returns a new player that plays the clip in Length. Its frames do not depend on the size of the ticks.
func (c *Clip) Start() *Player { return New(c.src, 1) }
