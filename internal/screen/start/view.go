package start

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// ActionAttr is the attribute of a button that holds its action for Model.Do.
const ActionAttr = "data-do"

// Env is what a view needs from its host.
type Env struct {
	Lang string
	Text func(key string, args ...string) string
	// Onward is the link at the end of the last lesson.
	Onward string
	// Message returns what a click on the button of an action sends. If it is nil, the buttons have no handlers.
	Message func(action string) dom.Msg
	// Mount returns a node that shows the drawings, in new elements if the name has changed. That starts their motion.
	// If it is nil, Palette is not used, and the host defines the variables of svgwriter.Vars.
	Mount   func(name string, drawings *dom.Node) *dom.Node
	Palette draw.Palette
	// Still turns the motion off.
	Still bool
	// NoControls omits the row of buttons.
	NoControls bool
}

// node returns an element. web/app/start.css has the styles.
func node(tag, class, content string, children ...*dom.Node) *dom.Node {
	n := dom.Elem(tag).Class(class)
	if content != "" {
		n.Text(content)
	}
	return n.Append(children...)
}

func (v view) button(action, class, label string, enabled bool) *dom.Node {
	return v.sending(node("button", class, label).Set("type", "button"), action, enabled)
}

// sending gives a button its action. One that has the attribute "disabled" would lose the focus.
func (v view) sending(n *dom.Node, action string, enabled bool) *dom.Node {
	n.Set("data-act", "start-"+strings.ReplaceAll(action, " ", "-"))
	n.Set(ActionAttr, action)
	if !enabled {
		n.Set("aria-disabled", "true")
	}
	if v.Message != nil {
		n.OnClick(dom.Send(v.Message(action)))
	}
	return n
}

type view struct {
	*Model
	Env
}

// View returns the step as a card with a caption, a picture and controls.
func (m *Model) View(env Env) *dom.Node {
	v := view{m, env}
	card := node("section", "start about-"+m.subject, "", v.caption(), v.picture()).Set("aria-label", env.Text("start.title"))
	if env.NoControls {
		return card
	}
	return card.Append(v.controls())
}

func (v view) count(key string, n int) string { return v.Text(key, "n", strconv.Itoa(n)) }

func (v view) caption() *dom.Node {
	headline := node("h2", "", "")
	for _, span := range text.Spans(v.Text("start." + v.id)) {
		tag := "span"
		if span.Bold {
			tag = "b"
		}
		headline.Append(node(tag, "", span.Text))
	}
	lesson := v.Text("start.lesson", "n", strconv.Itoa(v.lesson), "of", strconv.Itoa(len(Lessons())), "title", v.Text("start.lesson."+strconv.Itoa(v.lesson)))
	return node("div", "start-caption", "", node("p", "start-lesson", lesson), headline, node("p", "", v.Text("start."+v.id+".more"))).Set("aria-live", "polite")
}

func (v view) controls() *dom.Node {
	next := v.button(Next, "start-next", v.Text("start.next"), true)
	if v.N == len(steps)-1 {
		next = node("a", "start-next", v.Text("start.onward")).Set("href", v.Onward).Set("data-act", "start-onward")
	}
	position := v.Text("start.position", "n", strconv.Itoa(v.N+1), "of", strconv.Itoa(len(steps)))
	row := node("div", "start-controls", "", v.sending(control.Back(v.Text), Back, v.N > 0), next, node("span", "", position))
	return row.Append(v.toggles()...)
}

// toggles returns the step's buttons that delete a Pod, stop the controller or cut its connection.
func (v view) toggles() (buttons []*dom.Node) {
	toggle := func(action string, on bool, turnOff, turnOn string) {
		label := turnOn
		if on {
			label = turnOff
		}
		if v.offers(action) {
			buttons = append(buttons, v.button(action, "start-toggle", v.Text(label), true))
		}
	}
	if slices.Contains(v.actions, Delete) {
		buttons = append(buttons, v.button(Delete, "start-toggle", v.Text("start.delete.last"), v.offers(Delete)))
	}
	toggle(Power, v.engine().Running(), "start.stop", "start.start")
	toggle(Connection, !v.held[podWatch], "start.cut", "start.restore")
	return buttons
}
