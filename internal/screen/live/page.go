package live

import (
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live/follow"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/screen/replayer"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Page is the screen of the Live view.
type Page struct {
	stage.Idle
	Model *Live // nil on other pages

	controls *replayer.Controls // nil unless the history is in a player
}

func (p *Page) Title() string { return p.T("page.live") }

// IsLoaded reports whether there is a model. A playhead alone is not enough for this screen.
func (p *Page) IsLoaded() bool { return p.Model != nil }

// stream is the model as a [stage.Stream].
type stream struct {
	*Live
	page *Page
}

func (s stream) GraphKey() any               { return s.Live.GraphKey() }
func (s stream) ScrubKeyFor(plan string) any { return s.Live.ScrubKeyFor(plan) }
func (s stream) Inspect()                    { s.page.Apply(Inspect{}) }

func (s stream) SelectRow(key string) { s.page.navigate(selectRow{key}) }

func (s stream) ListRows() {
	s.page.Apply(listRows{})
	s.page.Emit(effect.Focus{ID: workloadMenuID, Stay: true, Reveal: true})
}

func (s stream) InspectedState() (*dom.Node, bool) { return s.inspectedState() }

func (s stream) Controls(plan string) stage.Controls {
	t := s.TransportFor(plan)
	return stage.Controls{First: t.First, Last: t.Last, Playing: t.Playing, Play: t.Play, Under: t.Position}
}

func (s stream) GraphPicture() stage.Picture {
	w, h := GraphSize(s.page.Window.BoxW, s.page.Window.BoxH, s.page.Unit())
	return stage.Picture{Shapes: s.Snapshot(w, h), W: w, H: h}
}

// Apply gives a message to the Live view, if it is open. It reports whether nothing that is shown has changed.
func (p *Page) Apply(m any) (quiet bool) {
	l := p.Model
	h := &p.Hash
	if l == nil {
		return true
	}
	link := linkOf(*h)
	l.Link = link
	before, wasAsking := l.FollowedStep(), l.isAsking()
	neededToken := l.needsToken
	effects, quiet := l.Update(m)
	if _, isLeaving := m.(Close); !isLeaving { // the link is then that of the next view
		l.nameDefault(link)
	}
	h.Resource = l.Link.Resource
	h.Namespace = l.Link.Namespace
	h.Selector = l.Link.Selector
	h.Index = l.Link.Index
	h.Token = l.Link.Token
	h.Workload = l.Link.Workload
	for _, e := range effects {
		p.carry(e)
	}
	if l.isAsking() && !wasAsking && !h.Embed { // an iframe must not take the host page's focus
		p.Emit(effect.Focus{ID: answerID, Stay: true})
	}
	isLockedOut := l.needsToken && !l.Ready
	if isLockedOut && !neededToken && !h.Embed {
		p.Emit(effect.Focus{ID: control.TokenID, Stay: true})
	}
	p.placeHead()
	p.syncControls()
	p.animateStep(before)
	return quiet
}

// navigate applies a message that chooses other objects. The browser's Back button returns to the earlier ones.
func (p *Page) navigate(m any) {
	was := p.Hash
	p.Apply(m)
	isSame := p.Hash.Watched() == was.Watched() && p.Hash.Workload == was.Workload
	if isSame || p.Hash.Embed { // the history of an iframe belongs to its host page
		return
	}
	p.Opening = true // the new link must not replace the one to which Back returns
	p.URL = p.CurrentLink()
	p.Emit(effect.Visit{Hash: p.URL})
}

func linkOf(h route.Hash) Link {
	return Link{Resource: h.Resource, Namespace: h.Namespace, Selector: h.Selector, Index: h.Index, Token: h.Token, Workload: h.Workload}
}

// animateStep animates a replay from one step to the next.
func (p *Page) animateStep(before follow.FollowedStep) {
	step := p.Model.FollowedStep()
	if step.Change == before.Change && step.Number == before.Number {
		return
	}
	p.Stop()
	if step.Change != before.Change {
		p.Hash.View = "" // a replay chooses the parts that it needs, and returns to the graph
	}
	keepsPlan := step.Plan == before.Plan || p.DefaultPlan() == pipeline.All
	goesOn := step.Change == before.Change && step.Number == before.Number+1 && keepsPlan
	starts := step.Change != before.Change && len(step.Events) > 0
	if starts || goesOn {
		p.Walked = stage.Walk{What: "step", From: p.Model.Before(), Events: step.Events}
	}
}

// placeHead puts the playhead, which the panels read, at the step that the Live view shows.
func (p *Page) placeHead() {
	l := p.Model
	if l.World() == nil {
		return
	}
	if p.Head() == nil || p.Head().World != l.World() {
		p.SetHead(&stage.Playhead{Engine: sim.Newest(), World: l.World(), Line: l.Line(), Speed: 1})
	}
	p.Head().Step = l.Step()
	if l.Frozen() {
		p.Head().Now, p.Head().Whole, p.Head().Before = l.State(), l.State(), l.Before()
	}
}

func (p *Page) carry(e Effect) {
	switch e := e.(type) {
	case Encode:
		shoot := effect.Shoot{N: -e.Job, Kind: "gif", File: e.File, W: e.Frames.W, H: e.Frames.H} // Share uses positive numbers
		p.Emit(screen.WithFrames(shoot, p.PictureTheme(), e.Frames.Next, e.Frames.Drawn))
	case StopEncoding:
		p.Emit(effect.EndShoot{N: -e.Job})
	case Notice:
		p.Say(e.Text, e.Bad)
	default:
		p.Carry(e, func(timer string) { p.Quiet = p.Apply(effect.Rang{Name: timer}) })
	}
}

// Update handles a message of the Live view's controls, and reports whether it is one.
func (p *Page) Update(m screen.Msg) bool {
	switch m := m.(type) {
	case screen.Stay:
		if p.Model == nil || m.Was.Watched() != p.Hash.Watched() {
			return false
		}
		if m.Was.Workload != p.Hash.Workload {
			p.Apply(selectRow{p.Hash.Workload})
		}
		// A key without a resource is a Pod's, which the default chain cannot inspect.
		link := linkOf(p.Hash)
		if p.Model.isChain() {
			return !link.refersToPods()
		}
		return !p.Model.wouldOpenChain(linkOf(m.Was), link)
	case screen.Leave:
		p.Apply(Close{})
		p.Model, p.Stream = nil, nil
		p.syncControls()
	case screen.Open:
		p.open()
	case stage.ScrubHit:
		p.Apply(SeekAt{X: m.X, Width: m.Width})
	case Choose, Select, selectRow:
		p.navigate(m)
	case Knob, Find, Skip, SetIndexes:
		p.Apply(m)
	case ownMsg:
		p.Quiet = p.Apply(m)
	case Pick:
		p.Inspector.Pick(m.Name)
	case liveindex.Change:
		p.Apply(SetIndexes(m))
	default:
		return p.updatePlayback(m)
	}
	return true
}

func (p *Page) modelEnv() Env {
	return Env{
		Now:     func() time.Time { return p.Now },
		Hidden:  func() bool { return p.Window.Hidden },
		Teller:  p.Teller,
		Web:     p.Env.Web,
		Still:   p.IsStill,
		IsTerse: func() bool { return p.Hash.Present || p.AttendsOnPhone() },
		NextRun: func() int {
			p.Runs++
			return p.Runs
		},
		HeadlineRoom: p.headlineRoom,
	}
}

func (p *Page) open() {
	p.Model = New(p.modelEnv(), Link{})
	p.Stream = stream{p.Model, p}
	p.syncControls()
	p.SetHead(nil)
	p.Apply(Open{Details: p.Panels.MetricsOpen()})
}

func (p *Page) Next() { p.Apply(Next{}) }

func (p *Page) Back() { p.Apply(Back{}) }

func (p *Page) Toggle() { p.Apply(Toggle{}) }

func (p *Page) Seek(n int) { p.Apply(Seek{Step: n}) }

func (p *Page) State() *state.State { return p.Model.State() }

func (p *Page) Time() int64 { return p.Model.Moment() }

func (p *Page) Span() (first, last, at int) { return p.Model.Span() }

func (p *Page) Detail(v *scene.View) { p.Model.Detail(v) }

func (p *Page) Headline() (kick, rest, line string) { return p.Model.Headline() }

func (p *Page) Heard() string {
	if p.controls != nil {
		return p.controls.Heard()
	}
	return p.Model.Heard()
}

func (p *Page) DefaultPlan() string {
	if p.Model.Following() && (p.Layout() != "wide" || p.Model.following.replay.IsOfChild()) {
		return p.Model.FollowedStep().Plan
	}
	return pipeline.All
}

// Sync notes what the Live view watches, so that links from other pages return to it.
func (p *Page) Sync() {
	if !p.IsStreaming() || p.Hash.Watched() == p.LastLive {
		return
	}
	p.LastLive = p.Hash.Watched()
	if !p.Hash.Embed { // an iframe shares the tab's storage
		p.Emit(effect.Keep{Name: route.KeptLive, Text: p.LastLive.String(), Tab: true})
	}
}
