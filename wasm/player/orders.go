package player

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/scene"
)

// HasOrders reports whether there is something to explore where the playhead stands.
func (p *Player) HasOrders() bool {
	h := p.Head
	return h != nil && (h.Run != nil || h.Session != nil) && !h.fixing() && !p.Hash.Embed && slices.Contains([]string{"lesson", "play", "edit"}, p.Hash.Page)
}

// OrdersHint is what the lesson says, at one of its steps, of the orders in which it can go on; "" is nothing.
func (p *Player) OrdersHint() string {
	h := p.Head
	if !p.HasOrders() || h.Lesson == nil || h.Lesson.Orders == nil || h.Step != h.Lesson.Orders.Step {
		return ""
	}
	if len(h.Lesson.Orders.Wrong) == 0 {
		return p.T("orders.hint.none")
	}
	return p.T("orders.hint.wrong")
}

// forwardOrders handles a message of the interleavings, and reports whether msg is one.
func (p *Player) forwardOrders(msg any) bool {
	switch msg.(type) {
	case interleavings.Open:
		p.openOrders()
	case interleavings.Play:
		if p.HasOrders() {
			p.updateOrders(msg)
		}
	case interleavings.Close, interleavings.Closed, interleavings.TakeStep, interleavings.UntakeStep,
		interleavings.PickState, interleavings.PickFault, interleavings.PickOriginal:
		p.updateOrders(msg)
	default:
		return false
	}
	return true
}

// openOrders explores from the step that is shown.
func (p *Player) openOrders() {
	if !p.HasOrders() {
		return
	}
	p.endTurn()
	p.stop()
	h := p.Head
	h.Playing = false
	var x *sim.Exploration
	var err error
	if h.Run != nil {
		x, err = interleavings.OfRun(h.Run, h.Step)
	} else {
		x, err = interleavings.OfBranch(h.Session.Branch(), h.Step)
	}
	if err != nil {
		p.Orders = interleavings.Model{}
		p.say(unable(err), true)
		return
	}
	p.carryOrders(p.Orders.Start(p.now, x, h.Step))
}

func (p *Player) updateOrders(msg any) { p.carryOrders(p.Orders.Update(p.now, msg)) }

func (p *Player) carryOrders(effects []effect.Effect) {
	for _, e := range effects {
		switch replay, ok := e.(interleavings.Replay); {
		case !ok:
			p.carry(e)
		case p.Head.Session != nil:
			p.branchWith(replay)
		default:
			p.whatIfWith(replay)
		}
	}
}

// branchWith adds a branch to the playground that is open.
func (p *Player) branchWith(replay interleavings.Replay) {
	session, at := p.Head.Session, replay.Step
	for _, c := range replay.Commands {
		if _, err := session.Do(at, sim.Line{Command: c}); err != nil {
			p.say(unable(err), true)
			break
		}
		at = session.Branch().Last()
	}
	p.Head.follow(replay.Step)
}

// whatIfWith leaves a lesson for a playground with one branch.
func (p *Player) whatIfWith(replay interleavings.Replay) {
	var commands []string
	for _, c := range replay.Commands {
		commands = append(commands, c.String())
	}
	if to, ok := p.whatIf(); ok {
		to.Step, to.If = replay.Step, strconv.Itoa(replay.Step)+":"+strings.Join(commands, "; ")
		p.visit(to)
	}
}

// OrdersScreen returns the dialog for display.
func (p *Player) OrdersScreen() interleavings.Screen {
	s := interleavings.Screen{Model: &p.Orders}
	if s.X == nil {
		return s
	}
	s.Teller = p.Teller()
	s.Scripted = p.Head != nil && p.Head.Run != nil
	s.HasPlayground = !p.Hash.Frame.ReadOnly && (p.Hash.Page == "lesson" || p.Hash.Page == "play")
	s.Pipeline = scene.View{Plan: p.Plan(), Text: p.plainT}
	s.LimitsRequeues = p.hasLoop()
	if h := p.Head; h != nil && h.World != nil {
		s.Pipeline.Detail.Base, s.Pipeline.Detail.Cap = h.World.Ladder()
	}
	return s
}
