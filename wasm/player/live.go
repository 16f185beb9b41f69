package player

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/still"
)

// This file connects the Live view, whose model is in internal/screen/live.

// liveMode is the mode of the Live view.
type liveMode struct{ bare }

func (m liveMode) open() {
	p := m.Player
	env := live.Env{
		Now:     func() time.Time { return p.now },
		Hidden:  func() bool { return p.Window.Hidden },
		Teller:  p.Teller,
		Web:     p.env.Web,
		Still:   p.still,
		NextRun: func() int { p.runs++; return p.runs },
	}
	p.Live = live.New(env, live.Link{})
	p.Head = nil
	p.toLive(live.Open{Details: p.MetricsOpen()})
}

func (m liveMode) same(was Hash) bool {
	h := m.Hash
	sameObjects := was.Resource == h.Resource && was.Namespace == h.Namespace && was.Selector == h.Selector
	return m.Live != nil && was.Page == "live" && sameObjects && was.Index == h.Index
}

func (m liveMode) next()                               { m.toLive(live.Next{}) }
func (m liveMode) back()                               { m.toLive(live.Back{}) }
func (m liveMode) toggle()                             { m.toLive(live.Toggle{}) }
func (m liveMode) seek(n int)                          { m.toLive(live.Seek{Step: n}) }
func (m liveMode) state() *state.State                 { return m.LiveScreen().State() }
func (m liveMode) moment() int64                       { return m.LiveScreen().Moment() }
func (m liveMode) span() (first, last, at int)         { return m.LiveScreen().Span() }
func (m liveMode) detail(v *scene.View)                { m.LiveScreen().Detail(v) }
func (m liveMode) headline() (kick, rest, line string) { return m.LiveScreen().Headline() }
func (m liveMode) heard() string                       { return m.LiveScreen().Heard() }

func (m liveMode) plan() string {
	if m.Layout() != "wide" && m.LiveScreen().Following() {
		return m.LiveScreen().FollowedStep().Plan
	}
	return scene.All
}

// LiveScreen returns the model of the Live view, or nil if the view is not open.
func (p *Player) LiveScreen() *live.Live { return p.Live }

// liveGraph returns the Live view if the stage shows its graph, and otherwise nil.
func liveGraph(p *Player) *live.Live {
	if l := p.LiveScreen(); p.Hash.Page == "live" && l != nil && l.ShowsGraph(p.Plan()) {
		return l
	}
	return nil
}

// toLive gives a message to the Live view, if it is open. It reports whether nothing that is shown has changed.
func (p *Player) toLive(m any) (quiet bool) {
	l, h := p.LiveScreen(), &p.Hash
	if l == nil {
		return true
	}
	l.Link = live.Link{Resource: h.Resource, Namespace: h.Namespace, Selector: h.Selector, Index: h.Index, Token: h.Token}
	before := l.FollowedStep()
	effects, quiet := l.Update(m)
	h.Resource, h.Namespace, h.Selector = l.Link.Resource, l.Link.Namespace, l.Link.Selector
	h.Index, h.Token = l.Link.Index, l.Link.Token
	for _, e := range effects {
		p.carryLive(e)
	}
	p.placeLiveHead()
	p.moveToLiveStep(before)
	return quiet
}

// moveToLiveStep shows the way from one step of a replay to the next.
func (p *Player) moveToLiveStep(before live.FollowedStep) {
	step := p.LiveScreen().FollowedStep()
	if step.Change == before.Change && step.Number == before.Number {
		return
	}
	p.stop()
	if step.Change != before.Change {
		p.Hash.View = "" // a replay chooses the parts that it needs, and returns to the graph
	}
	keepsPlan := step.Plan == before.Plan || p.Layout() == "wide"
	goesOn := step.Change == before.Change && step.Number == before.Number+1 && keepsPlan
	starts := step.Change != before.Change && len(step.Events) > 0
	if starts || goesOn {
		p.walked = walk{what: "step", from: p.LiveScreen().Before(), events: step.Events}
	}
}

// liveSubject returns the subject of a replay's step, or none.
func (p *Player) liveSubject() subject {
	step := p.LiveScreen().FollowedStep()
	return subject{step: step.Number, named: step.Subject}
}

// placeLiveHead puts the playhead, which the panels read, at the step that the Live view shows.
func (p *Player) placeLiveHead() {
	l := p.LiveScreen()
	if l.World() == nil {
		return
	}
	if p.Head == nil || p.Head.World != l.World() {
		p.Head = &Playhead{Engine: sim.Newest(), World: l.World(), Line: l.Line(), Speed: 1}
	}
	p.Head.Step = l.Step()
	if l.Frozen() {
		p.Head.Now, p.Head.Whole, p.Head.Before = l.State(), l.State(), l.Before()
	}
}

func (p *Player) carryLive(e effect.Effect) {
	switch e := e.(type) {
	case live.Encode:
		p.emit(p.liveFilm(e))
	case live.StopEncoding:
		p.emit(EndShoot{-e.Job})
	case live.Notice:
		p.say(e.Text, e.Bad)
	case effect.Timer:
		if e.After < 0 {
			p.untimer(e.Name)
		} else {
			p.timer(e.Name, e.After)
		}
	case effect.Shell:
		p.emit(e)
	}
}

// liveFilm returns the effect that makes a GIF of a replay. Its number is negative, unlike those of Share's films.
func (p *Player) liveFilm(e live.Encode) Shoot {
	options := still.Options{W: e.Frames.W, H: e.Frames.H, Theme: p.pictureTheme(), Bg: true}
	return Shoot{N: -e.Job, Kind: "gif", File: e.File, W: options.W, H: options.H, Next: func() (string, time.Duration, int, bool) {
		frame, stays, ok := e.Frames.Next()
		if !ok {
			return "", 0, e.Frames.Drawn(), false
		}
		return still.SVG(frame, options), stays, e.Frames.Drawn(), true
	}}
}

// forwardLive handles a message of the Live view's controls, and reports whether it is one.
func (p *Player) forwardLive(m any) bool {
	switch m := m.(type) {
	case live.Choose, live.Knob, live.Find, live.Select, live.Skip, live.SetIndexes:
		p.toLive(m)
	case live.Msg:
		p.quiet = p.toLive(m)
	case live.Pick:
		p.pick(m.Name)
	case liveindex.Change:
		p.toLive(live.SetIndexes(m))
	default:
		return false
	}
	return true
}
