package player

import (
	"strconv"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/wasm/tell"
)

// PlaygroundHash returns the link to a new playground with client-go's queue and rate limiter.
// A link that names no limiter gets per-key backoff alone, so this one names it.
func PlaygroundHash() Hash { return Hash{Page: "play", Set: settings.ClientGo().String()} }

// newSandbox returns a playground without a lesson or a goal.
func newSandbox(engine string, s settings.Settings) (*Playhead, error) {
	if engine == "" || engine == "workqueue" {
		engine = sim.Newest()
	}
	session, err := playground.NewSession(engine, s)
	if err != nil {
		return nil, err
	}
	h := &Playhead{Engine: engine, Speed: 1, Session: session}
	h.follow(0)
	return h, nil
}

// earlier is a playground before its settings were changed.
type earlier struct {
	head *Playhead
	hash Hash
}

type (
	// Settle begins the playground anew with other settings and gives it the commands of the
	// future that is shown once more.
	Settle struct {
		Engine   string
		Settings settings.Settings
	}
	// Unsettle changes the playground with the one before its settings were changed: nothing that
	// was done in either is lost.
	Unsettle struct{}
	// Fold opens or closes "settings", "commands", "goal", "code" or "metrics".
	Fold struct{ What string }
)

func (m Settle) do(p *Player) {
	if p.Head.Exercise != nil {
		return // it begins with settings of its own
	}
	m.Settings = settings.FollowQueue(m.Settings, p.Settings())
	old := earlier{p.Head, p.Hash}
	b := old.head.Session.Branch()
	h, err := newSandbox(m.Engine, m.Settings)
	if err != nil {
		p.say(refusal(err), true)
		return
	}
	p.rest()
	h.Speed = old.head.Speed
	steps := b.Commands(0, b.Last())
	passed := playground.Replay(h.Session, steps)
	p.Head, p.Tools.earlier = h, old
	p.Hash.Engine, p.Hash.Set = m.Engine, m.Settings.String()
	h.follow(h.Session.Branch().Last())
	for i, l := range passed {
		passed[i] = visible(l)
	}
	switch {
	case len(passed) > 0:
		p.say(tell.Message("set.passed", "n", strconv.Itoa(h.Session.Branch().Last()), "passed", tell.Joined(passed, "join.parts")), true)
	case len(steps) > 0:
		p.say(tell.Message("set.replayed", "n", strconv.Itoa(len(steps))), false)
	}
	if said, bad := p.notice, p.Bad; p.ranked() {
		p.say(func(t tell.Teller) string { return t.Tell(said) + t.Say("play.between") + t.Say("queues.ranked") }, bad)
	}
}

func (Unsettle) do(p *Player) {
	was := p.Tools.earlier
	if was.head == nil {
		return
	}
	p.rest()
	p.Tools.earlier = earlier{p.Head, p.Hash}
	p.Head = was.head
	p.Hash.Engine, p.Hash.Set = was.hash.Engine, was.hash.Set
}

func (m Fold) do(p *Player) {
	switch m.What {
	case "settings":
		p.Tools.Settings, p.Tools.controls.Settings = !p.Tools.Settings, true
	case "goal":
		p.Tools.Goal = !p.Tools.Goal
	case "commands":
		p.Tools.controls.Settings = true
		p.Tools.Form = Form{Shown: !p.Tools.Form.Shown, Header: p.Tools.Form.Header, first: p.Tools.Form.first, values: p.Tools.Form.values}
	case "code":
		p.foldCode()
	case string(loopplay.ToggleFold):
		p.listing.unfolded = !p.listing.unfolded
	case string(loopplay.ToggleDiff):
		p.flipDiff()
	case "metrics":
		p.foldMetrics()
	}
}

// Unsettles reports whether there is a playground from before the settings were changed.
func (p *Player) Unsettles() bool { return p.Tools.earlier.head != nil }

// Settings are those of the playground.
func (p *Player) Settings() settings.Settings {
	s, _ := settings.Parse(p.Hash.Set)
	return s
}

// Knobs are those of the step that is shown.
func (p *Player) Knobs() settings.Knobs {
	b := p.Head.Session.Branch()
	log := b.World.Log()
	return settings.KnobsOf(log[:min(max(b.Point(p.Head.Step).N, 0), len(log))])
}

func rate(f float64) string { return strconv.FormatFloat(f, 'g', -1, 64) }
