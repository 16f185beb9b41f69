package stage

import (
	"strconv"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/orders"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Explorer is the dialog that explores interleavings.
type Explorer struct {
	*Stage
	Orders      interleavings.Model
	ordersDrawn ordersDrawn
	ordersSeen  ordersSeen
}

// HasOrders reports whether interleavings can be explored from the playhead.
func (ex *Explorer) HasOrders() bool {
	h := ex.Head()
	isSimulated := ex.Detailed() && (h.Run != nil || h.Session != nil)
	isAllowed := !ex.Hash.Embed && ex.AfterVote() == nil // they run the steps after a question
	return isSimulated && !h.Fixing() && isAllowed
}

// OrdersHint returns the lesson's hint about interleavings at this step, or "".
func (ex *Explorer) OrdersHint() string {
	h := ex.Head()
	hasHint := ex.HasOrders() && h.Lesson != nil && h.Lesson.Orders != nil
	if !hasHint || h.Step != h.Lesson.Orders.Step {
		return ""
	}
	if len(h.Lesson.Orders.Wrong) == 0 {
		return ex.T("orders.hint.none")
	}
	return ex.T("orders.hint.wrong")
}

// update handles a message of the interleavings, and reports whether msg is one.
func (ex *Explorer) update(msg any) bool {
	switch msg.(type) {
	case interleavings.Open:
		ex.openOrders()
	case interleavings.Play:
		if ex.HasOrders() {
			ex.UpdateOrders(msg)
		}
	case interleavings.Close, interleavings.Closed, interleavings.TakeStep, interleavings.UntakeStep,
		interleavings.PickState, interleavings.PickFault, interleavings.PickOriginal:
		ex.UpdateOrders(msg)
	default:
		return false
	}
	return true
}

// openOrders explores from the step that is shown.
func (ex *Explorer) openOrders() {
	if !ex.HasOrders() {
		return
	}
	ex.EndTurn()
	ex.Stop()
	h := ex.Head()
	h.Playing = false
	var x *sim.Exploration
	var err error
	if h.Run != nil {
		x, err = interleavings.OfRun(h.Run, h.Step)
	} else {
		x, err = interleavings.OfBranch(h.Session.Branch(), h.Step)
	}
	if err != nil {
		ex.Orders = interleavings.Model{}
		ex.Say(screen.Unable(err), true)
		return
	}
	ex.carryOrders(ex.Orders.Start(ex.Now, x, h.Step))
}

func (ex *Explorer) UpdateOrders(msg any) { ex.carryOrders(ex.Orders.Update(ex.Now, msg)) }

func (ex *Explorer) carryOrders(effects []effect.Effect) {
	for _, e := range effects {
		switch replay, ok := e.(interleavings.Replay); {
		case !ok:
			ex.Carry(e, func(string) { ex.UpdateOrders(interleavings.Continue{}) })
		case ex.Head().Session != nil:
			ex.branchWith(replay)
		default:
			ex.whatIfWith(replay)
		}
	}
}

// branchWith adds a branch to the playground that is open.
func (ex *Explorer) branchWith(replay interleavings.Replay) {
	session := ex.Head().Session
	at := replay.Step
	for _, c := range replay.Commands {
		if _, err := session.Do(at, sim.Line{Command: c}); err != nil {
			ex.Say(screen.Unable(err), true)
			break
		}
		at = session.Branch().Last()
	}
	ex.Head().Follow(replay.Step)
}

// whatIfWith leaves a lesson for a playground with one branch.
func (ex *Explorer) whatIfWith(replay interleavings.Replay) {
	var commands []string
	for _, c := range replay.Commands {
		commands = append(commands, c.String())
	}
	if to, ok := ex.WhatIf(); ok {
		to.Step = replay.Step
		to.If = strconv.Itoa(replay.Step) + ":" + sim.JoinInline(commands)
		ex.Visit(to)
	}
}

// OrdersScreen returns the dialog for display.
func (ex *Explorer) OrdersScreen() interleavings.Screen {
	s := interleavings.Screen{Model: &ex.Orders}
	if s.X == nil {
		return s
	}
	s.Teller = ex.Teller()
	s.Scripted = ex.Head() != nil && ex.Head().Run != nil
	s.HasPlayground = !ex.Hash.Frame.ReadOnly && ex.Has().Branches
	s.Pipeline = scene.View{Plan: ex.Plan(), Text: ex.PlainT}
	s.LimitsRequeues = ex.HasLoop()
	if h := ex.Head(); h != nil && h.World != nil {
		s.Pipeline.Detail.Base, s.Pipeline.Detail.Cap = h.World.Ladder()
	}
	return s
}

// ordersAbove reports whether the row above the caption has room for the button.
func (ex *Explorer) ordersAbove() bool {
	hasChoice := len(ex.Comparison.Engines()) > 1 || len(ex.Comparison.Queues()) > 1 && !ex.Has().Commands
	hasRoom := !ex.Tidy() && ex.Layout() == "wide" && !hasChoice
	return ex.HasOrders() && hasRoom
}

// OrdersButton returns the button that opens the dialog.
func (ex *Explorer) OrdersButton() *dom.Node {
	return interleavings.OpenButton(ex.T).Hidden(!ex.ordersAbove())
}

// OrdersBelow returns the lesson's hint, and the button if there is no room for it above the caption.
func (ex *Explorer) OrdersBelow() *dom.Node {
	hint := ex.OrdersHint()
	return interleavings.Invitation(ex.T, hint, ex.HasOrders() && (hint != "" || !ex.ordersAbove()))
}

// OrdersDialog mounts the dialog of the interleavings, and draws its pictures.
func (ex *Explorer) OrdersDialog() *dom.Node {
	if ex.Orders.Open {
		ex.Shell.Later(ex.drawOrders)
	} else {
		ex.ordersSeen = ordersSeen{}
		ex.ordersDrawn = ordersDrawn{}
	}
	return ex.OrdersScreen().View(ex.clickOrders)
}

// drawOrders draws the graph at its natural size, and the selected state at the available width.
func (ex *Explorer) drawOrders() {
	if el, g := browser.Element(interleavings.GraphID), ex.OrdersScreen().Graph(); el.Truthy() && g != nil {
		if is := (ordersDrawn{g, ex.Palette()}); is != ex.ordersDrawn {
			ex.ordersDrawn = is
			ex.DrawInto(el, g.Shapes, g.W, g.H, "orders")
			if svg := el.Get("firstElementChild"); svg.Truthy() {
				svg.Get("style").Set("width", browser.Px(g.W))
				svg.Get("style").Set("height", browser.Px(g.H))
			}
		}
		ex.followOrders(el, g)
	}
	if el := browser.Element(interleavings.DiagramID); el.Truthy() {
		if s := ex.OrdersScreen().Diagram(); s.W > 0 {
			ex.DrawInto(el, s.Shapes, s.W, s.H, "order")
		}
	}
}

// ordersDrawn is the graph that was drawn last, and its colours.
type ordersDrawn struct {
	graph *orders.Picture
	pal   draw.Palette
}

// ordersSeen is what the graph was last scrolled for. It includes the size, because new states move the others.
type ordersSeen struct {
	picked             int
	w, h, roomW, roomH float64
}

// followOrders scrolls the selected state into view. If nothing has changed, it keeps the user's scroll position.
func (ex *Explorer) followOrders(el app.Value, g *orders.Picture) {
	is := ordersSeen{ex.Orders.Picked, g.W, g.H, el.Get("clientWidth").Float(), el.Get("clientHeight").Float()}
	if is == ex.ordersSeen || is.roomW == 0 || is.roomH == 0 {
		return
	}
	ex.ordersSeen = is
	if x, y, ok := draw.Centre(g.Shapes, "state:"+strconv.Itoa(is.picked)); ok {
		el.Set("scrollLeft", scrolled(el.Get("scrollLeft").Float(), is.roomW, x))
		el.Set("scrollTop", scrolled(el.Get("scrollTop").Float(), is.roomH, y))
	}
}

// orderMargin is the least distance from a selected state to the edge, in px, so that its card is not clipped.
const orderMargin = 80

// scrolled returns the scroll offset that centres at, or the previous offset if at is well within view.
func scrolled(before, room, at float64) float64 {
	margin := min(orderMargin, room/4)
	if at >= before+margin && at <= before+room-margin {
		return before
	}
	return at - room/2
}

// clickOrders selects the state that was clicked.
func (ex *Explorer) clickOrders(e dom.Event) dom.Msg {
	el := browser.Element(interleavings.GraphID).Get("firstElementChild")
	g := ex.OrdersScreen().Graph()
	if !el.Truthy() || g == nil {
		return nil
	}
	box := el.Call("getBoundingClientRect")
	k := g.W / box.Get("width").Float()
	x, y := (e.Get("clientX").Float()-box.Get("left").Float())*k, (e.Get("clientY").Float()-box.Get("top").Float())*k
	n, ok := orders.StateAt(draw.Hit(g.Shapes, x, y))
	return dom.When(ok, interleavings.PickState{N: n})
}
