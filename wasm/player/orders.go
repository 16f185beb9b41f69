package player

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/orders"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Orders is the dialog that explores the interleavings from the step that is shown.
type Orders interleavings.Model

// OrdersID is the id of the dialog.
const OrdersID = interleavings.DialogID

func (o *Orders) model() *interleavings.Model { return (*interleavings.Model)(o) }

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

// OpenOrders explores from the step that is shown.
type OpenOrders struct{}

func (OpenOrders) do(p *Player) {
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
		p.Orders = Orders{}
		p.say(unable(err), true)
		return
	}
	p.carryOrders(p.Orders.model().Start(p.now, x, h.Step))
}

func (p *Player) updateOrders(msg any) { p.carryOrders(p.Orders.model().Update(p.now, msg)) }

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
	s := interleavings.Screen{Model: p.Orders.model()}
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

type (
	// CloseOrders closes the dialog, and OrdersClosed says that it is closed.
	CloseOrders  struct{}
	OrdersClosed struct{}
	// PickState selects a state, with a shortest path to it.
	PickState struct{ N int }
	// TakeStep extends the path by a step, and UntakeStep removes its last step.
	TakeStep   struct{ N int }
	UntakeStep struct{}
	// PickFault selects a violation, and OwnWay the order of the lesson.
	PickFault struct{ I int }
	OwnWay    struct{}
	// PlayWay opens the path in the playground.
	PlayWay struct{}
)

func (CloseOrders) do(p *Player)  { p.updateOrders(interleavings.Close{}) }
func (OrdersClosed) do(p *Player) { p.updateOrders(interleavings.Closed{}) }
func (m PickState) do(p *Player)  { p.updateOrders(interleavings.PickState(m)) }
func (m TakeStep) do(p *Player)   { p.updateOrders(interleavings.TakeStep(m)) }
func (UntakeStep) do(p *Player)   { p.updateOrders(interleavings.UntakeStep{}) }
func (m PickFault) do(p *Player)  { p.updateOrders(interleavings.PickFault(m)) }
func (OwnWay) do(p *Player)       { p.updateOrders(interleavings.PickOriginal{}) }

func (PlayWay) do(p *Player) {
	if p.HasOrders() {
		p.updateOrders(interleavings.Play{})
	}
}

// CanPlayWay reports whether the path can be opened in the playground.
func (p *Player) CanPlayWay() bool { return p.OrdersScreen().CanPlay() }

// OrdersKnown says how much has been explored, and what that proves.
func (p *Player) OrdersKnown() string { return p.OrdersScreen().Summary() }

// OrdersWay says which path is selected, and what is wrong at its end.
func (p *Player) OrdersWay() string { return p.OrdersScreen().DescribeWay() }

// OrdersGraph returns the graph of the states, or nil. The pointer changes only when the graph does.
func (p *Player) OrdersGraph() *orders.Picture { return p.OrdersScreen().Graph() }

// OrdersState returns the diagram of the selected state.
func (p *Player) OrdersState() Picture { return Picture(p.OrdersScreen().Diagram()) }
