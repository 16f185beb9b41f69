package underload

import (
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loadgraph"
	"github.com/informerscope/informerscope/internal/figure/loadfigure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
)

// speeds are the usual factors of simulated time.
var speeds = []int{1, 3, 10, 30, 100, 300, maxSpeed}

const (
	maxSpeed = 1000
	// playTime is the longest that a run plays at its default speed, if maxSpeed allows it.
	playTime = time.Minute
	// leadIn is the real time from the start of the playback to the user's change.
	leadIn = 2 * time.Second
	// longestTick keeps a stalled frame from skipping part of the run.
	longestTick  = 250 * time.Millisecond
	clockRefresh = 100 * time.Millisecond
)

// player plays the runs on the graph. It implements [graphhost.Graph].
type player struct {
	app      *screen.Context
	playback *loadfigure.Playback // nil before the first study has ended
	isStale  bool                 // the playback is not that of the form
	isHeld   bool                 // until the study has ended, it has the CPU to itself

	wantsPlay bool          // new runs play by themselves
	isPlaying bool          // false at the end of a run
	speed     int           // 0 suits the run
	startAt   time.Duration // where the user or the link put the playhead, or load.Auto
	plays     int           // counts how often the user has pressed Play
	playsFrom time.Duration // the playhead at the last of them

	dispatch  func(func() (render bool)) // nil outside a browser
	hasWebGL  bool
	width     float64 // of the stage
	transport dom.Mounted
	unshown   time.Duration // since the transport was rendered
}

type (
	// Play starts or pauses the playback.
	Play     struct{ On bool }
	seek     struct{ to time.Duration }
	setSpeed struct{ factor int }
)

// Offer puts the screen's graph into page if the screen is open. dispatch runs a function on the page's loop.
func (p *Page) Offer(page *graphhost.Page, dispatch func(func() (render bool))) {
	if p.app.Shows(p) {
		p.player.dispatch = dispatch
		p.player.hasWebGL = page.Painter != nil
		page.Graph = &p.player
		page.StageID = stageID
	}
}

func (pl *player) open(h route.Hash) []tell.Problem {
	pl.startAt = load.Auto
	if at, err := quantity.Duration(h.Frame.At); err == nil {
		pl.startAt = max(at, 0)
	}
	pl.wantsPlay = h.Frame.Autoplay || !h.Embed && pl.startAt == load.Auto
	pl.speed = 0
	typed := route.Own(h, route.LoadSpeed)
	if speed, _ := quantity.Count(typed); speed >= 1 && speed <= maxSpeed {
		pl.speed = speed
	} else if typed != "" {
		return badParameter(route.LoadSpeed, typed, "1 … "+strconv.Itoa(maxSpeed))
	}
	return nil
}

func (pl *player) link(h *route.Hash) {
	h.Frame.At = ""
	if pl.startAt != load.Auto {
		h.Frame.At = load.FormatTime(pl.startAt.Round(time.Millisecond))
	}
	if pl.speed > 0 {
		route.SetOwn(h, route.LoadSpeed, strconv.Itoa(pl.speed))
	}
}

// show replaces the runs.
func (pl *player) show(runs ...*load.Result) {
	pl.playback = loadfigure.NewPlayback(runs, loadfigure.Highlight(runs[0]))
	pl.isStale = false
	pl.isPlaying = pl.wantsPlay && !pl.app.IsStill()
	if pl.startAt != load.Auto {
		pl.playback.SeekTo(pl.startAt)
	} else if pl.isPlaying {
		pl.playback.SeekTo(runs[0].Change.At - leadIn*time.Duration(pl.factor()))
	}
	pl.playback.Advance(0, 0, smallRun)
}

func (pl *player) isReady() bool { return pl.playback != nil && !pl.isStale }

// factor returns the speed of the playback.
func (pl *player) factor() int {
	if pl.speed > 0 || pl.playback == nil {
		return max(pl.speed, 1)
	}
	for _, speed := range speeds {
		if pl.playback.End() <= playTime*time.Duration(speed) {
			return speed
		}
	}
	return maxSpeed
}

func (pl *player) update(msg screen.Msg) bool {
	switch m := msg.(type) {
	case stage.Toggle:
		pl.play(!pl.isPlaying)
	case Play:
		pl.play(m.On)
	case stage.End:
		if pl.isReady() {
			pl.playback.SeekTo(0)
			pl.play(pl.isPlaying)
		}
	case setSpeed:
		pl.speed = m.factor
	case seek:
		if pl.isReady() {
			pl.playback.SeekTo(m.to)
			pl.play(false)
		}
	default:
		return false
	}
	return true
}

func (pl *player) play(on bool) {
	pl.wantsPlay = on
	pl.isPlaying = on
	if !pl.isReady() {
		return
	}
	if !on {
		pl.startAt = pl.playback.Target()
		pl.playback.SeekTo(pl.startAt) // it takes the tokens off the tracks
		pl.playback.Advance(0, 0, sliceSteps)
		return
	}
	pl.startAt = load.Auto
	if pl.playback.Target() == pl.playback.End() {
		pl.playback.SeekTo(0)
	}
	pl.plays++
	pl.playsFrom = pl.playback.Target()
}

// NeedsFrames reports whether the graph plays or seeks.
func (pl *player) NeedsFrames() bool {
	canMove := pl.isReady() && !pl.isHeld
	return canMove && (pl.isPlaying || pl.playback.IsBehind())
}

// Tick advances the playback, which stops at the end unless the link asks for a loop.
func (pl *player) Tick(elapsed time.Duration) {
	elapsed = min(elapsed, longestTick)
	b := pl.playback
	b.Advance(elapsed*time.Duration(pl.factor()), elapsed, smallRun)
	if hasEnded := b.Target() == b.End() && !b.IsBehind(); hasEnded && pl.isPlaying {
		pl.isPlaying = pl.app.Hash.Frame.Loop
		if pl.isPlaying {
			b.SeekTo(0)
		}
	}
	pl.unshown += elapsed
	if pl.unshown >= clockRefresh || !pl.NeedsFrames() {
		pl.unshown = 0
		pl.dispatch(func() bool {
			pl.transport.Refresh()
			return false
		})
	}
}

// Frame draws the runs at the stage's own size. The charts follow its width.
func (pl *player) Frame(size graphhost.Size) (diagram.Frame, graphhost.Size) {
	if size.W != pl.width && size.W > 0 {
		pl.width = size.W
		pl.dispatch(func() bool { return true })
	}
	if pl.playback == nil || size.W == 0 {
		return diagram.Frame{}, size
	}
	return pl.playback.Frame(loadgraph.View{W: size.W, H: size.H, Lang: pl.app.Lang(), Text: pl.app.PlainT, Sparse: !pl.hasWebGL}), size
}
