package start

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/controlloop/engine"
	"github.com/informerscope/informerscope/internal/controlloop/script"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/text"
)

// ActionAttr is the attribute of a button that holds its action for Model.Do.
const ActionAttr = "data-do"

// Env is what a view needs from its host.
type Env struct {
	Text func(key string, args ...string) string
	// Onward is the link at the end of the last lesson.
	Onward string
	// Message returns what a click on the button of an action sends. If it is nil, the buttons have no handlers.
	Message func(action string) dom.Msg
}

// node returns an element. web/start.css has the styles.
func node(tag, class, content string, children ...*dom.Node) *dom.Node {
	n := dom.Elem(tag).Class(class)
	if content != "" {
		n.Text(content)
	}
	return n.Append(children...)
}

// button returns a button. One that has the attribute "disabled" would lose the focus.
func (v view) button(action, class, label string, enabled bool) *dom.Node {
	n := node("button", class, label).Set("type", "button").Set("data-act", "start-"+strings.ReplaceAll(action, " ", "-"))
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
	return node("section", "start about-"+m.subject, "", v.caption(), v.picture(), v.controls()).Set("aria-label", env.Text("start.title"))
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

func (v view) picture() *dom.Node {
	layout := "start-picture"
	switch {
	case v.shows(informer):
		layout += " informed"
	case len(v.parts) == 0:
		layout += " alone"
	}
	picture := node("div", layout, "", v.cluster())
	for _, part := range v.parts {
		picture.Append(v.part(part))
	}
	return picture
}

// classes returns the classes of a box or an arrow.
func (v view) classes(shape, part string) string {
	class := "start-" + shape + " is-" + part
	if part == v.subject {
		class += " subject"
	}
	if part == v.active {
		class += " active"
	}
	stopped := part != cluster && !v.engine().Running()
	if stopped {
		class += " stopped"
	}
	if v.cut(part) {
		class += " cut"
	}
	return class
}

func (v view) cut(part string) bool { return v.held[podWatch] && (part == watch || part == events) }

func (v view) box(part, title string, body ...*dom.Node) *dom.Node {
	return node("div", v.classes("box", part), "", append([]*dom.Node{node("b", "", v.Text(title))}, body...)...)
}

func (v view) cluster() *dom.Node {
	wants := node("div", "start-wants", "", node("b", "", "web"), node("span", "", v.count("start.wants", v.wants())))
	if slices.Contains(v.actions, More) {
		wants.Append(
			v.button(Fewer, "", "−", v.offers(Fewer)).Set("aria-label", v.Text("start.fewer")),
			v.button(More, "", "+", v.offers(More)).Set("aria-label", v.Text("start.more")))
	}
	pods := node("div", "start-pods", "")
	for i, name := range v.slots {
		class, label := "start-pod", "Pod"
		if name == "" {
			class, label = class+" missing", v.Text("start.missing")
		} else if slices.Contains(v.created, name) {
			class += " new"
		}
		pod := node("span", class, label)
		if slices.Contains(v.actions, Delete) {
			pod = v.button(Delete+" "+strconv.Itoa(i), class, label, name != "")
			if name != "" {
				pod.Set("aria-label", v.count("start.delete", i+1))
			}
		}
		pods.Append(pod)
	}
	return v.box(cluster, "start.part.cluster", wants, pods)
}

func (v view) part(part string) *dom.Node {
	stopped := node("span", "", v.Text("start.state.stopped"))
	running := v.engine().Running()
	switch {
	case part == reconcile:
		title := "start.part.reconcile"
		if v.id == "controller" { // the next step introduces the name Reconcile
			title = "start.part.controller"
		}
		return v.box(part, title, node("span", "", v.reconcileState()).Set("aria-live", "polite"))
	case (part == informer || part == queue) && !running:
		return v.box(part, "start.part."+part, stopped)
	case part == informer:
		return v.box(part, "start.part.informer", node("span", "", v.count("start.state.cache", len(v.values("cache.Pod")))))
	case part == queue && len(v.values("q")) == 0:
		return v.box(part, "start.part.queue", node("span", "", v.Text("start.state.empty")))
	case part == queue:
		name, _, _ := strings.Cut(v.values("q")[0], ":") // without its priority
		return v.box(part, "start.part.queue", node("span", "start-name", name))
	}
	return node("div", v.classes("arrow", part), "", node("span", "", v.arrowLabel(part)))
}

// values returns the items of one of the simulator's lists or sets.
func (v view) values(name string) []string {
	list, _ := engine.ParseView(v.engine().Program(), name) // the names are constants
	return strings.Fields(strings.Trim(v.engine().Value(list, 0), "[]{}"))
}

func (v view) reconcileState() string {
	switch {
	case !v.engine().Running():
		return v.Text("start.state.stopped")
	case v.polls() && (v.awaitsPoll() || !v.acted):
		_, due, _ := strings.Cut(strings.Join(v.values("heap"), ""), "@")
		at, _ := time.ParseDuration(due)
		return v.count("start.state.poll", int((at-time.Duration(v.world.Now()))/time.Second))
	case !v.compared:
		return v.Text("start.state.idle")
	}
	return v.Text("start.state.compared", "wants", strconv.Itoa(v.wanted), "has", strconv.Itoa(v.found))
}

func (v view) arrowLabel(part string) string {
	switch {
	case v.cut(part):
		return v.Text("start.arrow.cut")
	case part == watch || part == events:
		return v.Text("start.arrow.watch")
	case part == adds && v.changes > 1:
		return "×" + strconv.Itoa(v.changes)
	case part == direct && v.fetches > 0:
		return v.count("start.arrow.fetches", v.fetches)
	case part == direct || part == reads:
		return v.Text("start.arrow.reads")
	case part == writes && v.written > 0 && v.wrote == script.Create:
		return v.count("start.arrow.creates", v.written)
	case part == writes && v.written > 0:
		return v.count("start.arrow.deletes", v.written)
	case part == writes:
		return v.Text("start.arrow.writes")
	}
	return ""
}

func (v view) controls() *dom.Node {
	next := v.button(Next, "start-next", v.Text("start.next"), true)
	if v.N == len(steps)-1 {
		next = node("a", "start-next", v.Text("start.onward")).Set("href", v.Onward).Set("data-act", "start-onward")
	}
	position := v.Text("start.position", "n", strconv.Itoa(v.N+1), "of", strconv.Itoa(len(steps)))
	row := node("div", "start-controls", "", v.button(Back, "", "‹", v.N > 0).Set("aria-label", v.Text("page.back")), next, node("span", "", position))
	toggle := func(action string, on bool, turnOff, turnOn string) {
		label := turnOn
		if on {
			label = turnOff
		}
		if v.offers(action) {
			row.Append(v.button(action, "start-toggle", v.Text(label), true))
		}
	}
	toggle(Power, v.engine().Running(), "start.stop", "start.start")
	toggle(Connection, !v.held[podWatch], "start.cut", "start.restore")
	return row
}
