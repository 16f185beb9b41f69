package playground

import (
	"strconv"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// newSandbox returns a playground without a lesson or a goal.
func newSandbox(engine string, s settings.Settings) (*stage.Playhead, error) {
	if engine == "" || engine == "workqueue" {
		engine = sim.Newest()
	}
	session, err := NewSession(engine, s)
	if err != nil {
		return nil, err
	}
	h := &stage.Playhead{Engine: engine, Speed: 1, Session: session}
	h.Follow(0)
	return h, nil
}

// earlier is a playground before its settings were changed.
type earlier struct {
	head *stage.Playhead
	hash route.Hash
}

type (
	// Settle restarts the playground with other settings, and replays the commands of the current branch.
	Settle struct {
		Engine   string
		Settings settings.Settings
	}
	// Unsettle swaps the playground with the one from before the last Settle. Both keep their steps.
	Unsettle struct{}
)

func (m Settle) do(fm *Forms) {
	if fm.Head().Exercise != nil {
		return // an exercise has its own settings
	}
	m.Settings = settings.FollowQueue(m.Settings, fm.Settings())
	old := earlier{fm.Head(), fm.Hash}
	b := old.head.Session.Branch()
	h, err := newSandbox(m.Engine, m.Settings)
	if err != nil {
		fm.Say(screen.Refusal(err), true)
		return
	}
	fm.rest()
	h.Speed = old.head.Speed
	steps := b.Commands(0, b.Last())
	skipped := Replay(h.Session, steps)
	fm.SetHead(h)
	fm.Tools.earlier = old
	fm.Hash.Engine = m.Engine
	fm.Hash.Set = m.Settings.String()
	h.Follow(h.Session.Branch().Last())
	for i, l := range skipped {
		skipped[i] = text.Visible(l)
	}
	switch {
	case len(skipped) > 0:
		fm.Say(tell.Message("set.passed", "n", strconv.Itoa(h.Session.Branch().Last()), "passed", tell.Joined(skipped, "join.parts")), true)
	case len(steps) > 0:
		fm.Say(tell.Message("set.replayed", "n", strconv.Itoa(len(steps))), false)
	}
	if fm.Branches.ranked() {
		said := fm.Said
		fm.Say(func(t tell.Teller) string { return t.Tell(said) + t.Say("play.between") + t.Say("queues.ranked") }, fm.Bad)
	}
}

func (Unsettle) do(fm *Forms) {
	was := fm.Tools.earlier
	if was.head == nil {
		return
	}
	fm.rest()
	fm.Tools.earlier = earlier{fm.Head(), fm.Hash}
	fm.SetHead(was.head)
	fm.Hash.Engine = was.hash.Engine
	fm.Hash.Set = was.hash.Set
}

// Unsettles reports whether there is a playground from before the settings were changed.
func (fm *Forms) Unsettles() bool { return fm.Tools.earlier.head != nil }

// Settings returns the settings in the link.
func (fm *Forms) Settings() settings.Settings {
	s, _ := settings.Parse(fm.Hash.Set)
	return s
}

// Knobs returns the settings that commands can change, at the current step.
func (fm *Forms) Knobs() settings.Knobs {
	b := fm.Head().Session.Branch()
	log := b.World.Log()
	return settings.KnobsOf(log[:min(max(b.Point(fm.Head().Step).N, 0), len(log))])
}
