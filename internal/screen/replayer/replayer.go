// Package replayer is the controls of a replay.Player: the sentence, the buttons, the timeline and the form that
// saves a clip. The screen of a trace and the Live view's history share it.
package replayer

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// LongestTick keeps a stalled frame from skipping part of a trace.
const LongestTick = 250 * time.Millisecond

// NewPlayer returns a paused player for a trace of one informer. look has the optional fields of its source.
func NewPlayer(rec *trace.Recorder, look replay.Source) *replay.Player {
	look.Analysis, look.System = analysis.Of(rec), state.NewSystem(rec)
	return replay.New(look, replay.Opening(look.Analysis, nil))
}

// Controls operate one player. Their owner ticks the player, and paints its frames.
type Controls struct {
	Player *replay.Player
	// Anonymise says whether a clip has pseudonyms.
	Anonymise bool

	app      *screen.Context
	kind     string
	narrator replay.Narrator
	timeline timeline
	clip     clipForm
	parts    map[string]*part
	renders  int

	refreshedAt time.Duration // in playing time
}

// New returns the controls of a player whose objects have a kind.
func New(app *screen.Context, player *replay.Player, kind string) *Controls {
	return &Controls{Player: player, app: app, kind: kind, parts: map[string]*part{}}
}

type (
	setSpeed struct{ speed replay.Speed }
	seek     struct{ to time.Duration }
)

// Update handles the messages of the controls and of the stage's keys, and reports whether msg is one of them.
func (c *Controls) Update(msg screen.Msg) bool {
	p := c.Player
	switch m := msg.(type) {
	case stage.Toggle:
		if p.IsPlaying() {
			p.Pause()
		} else {
			p.Play()
		}
	case stage.Next:
		p.Step(+1)
	case stage.Back:
		p.Step(-1)
	case stage.Marker:
		from, to := p.Span()
		c.pauseAt(p.Now() + time.Duration(m.Dir)*(to-from)/10)
	case stage.End:
		at, end := p.Span()
		if m.Last {
			at = end
		}
		c.pauseAt(at)
	case stage.Faster:
		c.changeSpeed(m.Up)
	case setSpeed:
		p.SetSpeed(m.speed)
	case seek:
		c.pauseAt(m.to)
	case pointer:
		c.drag(m)
	default:
		return c.updateClip(msg)
	}
	return true
}

func (c *Controls) pauseAt(at time.Duration) {
	from, to := c.Player.Span()
	c.Player.Pause()
	c.Player.Seek(min(max(at, from), to))
}

// changeSpeed takes the next fixed speed. Auto counts as real time.
func (c *Controls) changeSpeed(up bool) {
	speed := c.Player.Speed()
	if speed == replay.Auto {
		speed = 1
	}
	next := slices.Index(replay.Speeds, speed) - 1
	if up {
		next += 2
	}
	if next > 0 && next < len(replay.Speeds) {
		c.Player.SetSpeed(replay.Speeds[next])
	}
}

var keys = map[string]screen.Msg{
	" ": stage.Toggle{}, "k": stage.Toggle{}, "ArrowRight": stage.Next{}, "ArrowLeft": stage.Back{},
	"Home": stage.End{}, "End": stage.End{Last: true}, "[": stage.Faster{}, "]": stage.Faster{Up: true},
}

// Key returns the message for a KeyboardEvent.key, or nil.
func (c *Controls) Key(name string) screen.Msg {
	if name == "Escape" && c.clip.isOpen {
		return ToggleClip{}
	}
	return keys[name]
}

// part is an element that follows the playhead without a render of the page.
type part struct {
	key     func() any
	shown   any
	mounted dom.Mounted
}

// part returns an element that Refresh renders when its key changes.
func (c *Controls) part(name string, key func() any, render func() *dom.Node) *dom.Node {
	type version struct {
		of     *Controls
		number int
	}
	p := &part{key: key}
	c.parts[name] = p
	c.renders++
	return dom.Lazy(dom.Part{
		Name: "replayer-" + name,
		Key:  version{c, c.renders},
		Render: func() *dom.Node {
			p.shown = key()
			return render()
		},
		Rendered: func(m dom.Mounted) { p.mounted = m },
	})
}

// Refresh renders what a tick of the player has changed. Call it on the page's loop.
func (c *Controls) Refresh() {
	const interval = 100 * time.Millisecond
	if c.Player.NeedsFrames() && c.Player.Played()-c.refreshedAt < interval {
		return
	}
	c.refreshedAt = c.Player.Played()
	for _, p := range c.parts {
		if p.mounted != nil && p.mounted.InDocument() && p.key() != p.shown {
			p.mounted.Refresh()
		}
	}
}
