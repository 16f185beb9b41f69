//go:build js && browser

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// These tests need a real DOM. TestBrowserLayer in internal/testing/browser runs them in Chromium.

var document = Window().Get("document")

func script(body string) Value { return Window().Get("Function").New(body).Invoke() }

// TestMain cancels the Go runtime's timers at the end. One that fired after the exit would throw an exception.
func TestMain(m *testing.M) {
	m.Run()
	script("for (let id = setTimeout(() => {}); id > 0; id--) clearTimeout(id)")
}

// testPage is a page in the document.
type testPage struct {
	*Loop
	box  Value
	tree *dom.Node
}

func open(t *testing.T, tree *dom.Node) *testPage {
	p := &testPage{box: document.Call("createElement", "div"), tree: tree}
	p.Loop = NewLoop(func() *dom.Node { return p.tree }, alwaysRender)
	document.Get("body").Call("appendChild", p.box)
	p.start(p.box.Call("appendChild", document.Call("createElement", "div")))
	t.Cleanup(p.close)
	return p
}

func (p *testPage) close() {
	p.root.release()
	p.box.Call("remove")
}

func (p *testPage) show(tree *dom.Node) {
	p.tree = tree
	p.Dispatch(func() bool { return true })
	p.settle()
}

func (p *testPage) find(selector string) Value { return p.box.Call("querySelector", selector) }

func (p *testPage) expect(t *testing.T, selector, property, want string) {
	t.Helper()
	if got := Window().Call("String", p.find(selector).Get(property)).String(); got != want {
		t.Errorf("%s.%s is %q, want %q", selector, property, got, want)
	}
}

func TestTypedTextFocusAndSelectionSurviveARender(t *testing.T) {
	for _, tag := range []string{"input", "textarea"} {
		view := func(status, value string) *dom.Node {
			return dom.Div().Body(dom.P().Text(status), dom.Elem(tag).Class(status).Value(value))
		}
		p := open(t, view("one", "a"))
		field := p.find(tag)
		field.Call("focus")
		field.Call("setSelectionRange", 1, 1)
		document.Call("execCommand", "insertText", false, "bc")
		field.Call("setSelectionRange", 1, 2)

		p.show(view("two", "a"))
		p.expect(t, "p", "textContent", "two")
		p.expect(t, tag+".two:focus", "value", "abc")
		p.expect(t, tag, "selectionStart", "1")
		p.expect(t, tag, "selectionEnd", "2")

		p.show(view("two", "new"))
		p.expect(t, tag+":focus", "value", "new")
	}
}

func TestASelectShowsTheChosenOption(t *testing.T) {
	bySelected := func(chosen string, values ...string) *dom.Node {
		return dom.Select().Body(dom.Each(values, func(i int) *dom.Node { return dom.Option().Value(values[i]).Selected(values[i] == chosen) })...)
	}
	byValue := func(chosen string, values ...string) *dom.Node {
		return dom.Select().Value(chosen).Body(dom.Each(values, func(i int) *dom.Node { return dom.Option().Value(values[i]) })...)
	}
	for _, menu := range []func(string, ...string) *dom.Node{bySelected, byValue} {
		p := open(t, menu("b", "a", "b"))
		p.expect(t, "select", "value", "b")
		p.show(menu("c", "a", "b", "c")) // the option is new
		p.expect(t, "select", "value", "c")
		p.show(menu("c", "c", "a", "b")) // the option moves
		p.expect(t, "select", "value", "c")

		p.find("select").Set("value", "a") // the user's choice
		p.show(menu("c", "c", "a", "b"))
		p.expect(t, "select", "value", "a")
		p.show(menu("b", "c", "a", "b"))
		p.expect(t, "select", "value", "b")
	}
}

func TestASlidersValueIsSetAfterItsLimits(t *testing.T) {
	p := open(t, dom.Input().Value(150).Type("range").Max(200))
	p.expect(t, "input", "value", "150")
	p.show(dom.Input().Value(450).Type("range").Min(400).Max(500))
	p.expect(t, "input", "value", "450")
}

func TestForeignChildrenAndAttributesStay(t *testing.T) {
	p := open(t, dom.Section().Class("a").Body(dom.B(), dom.I()))
	p.find("section").Call("insertBefore", document.Call("createElement", "canvas"), p.find("i"))
	p.find("section").Call("setAttribute", "tabindex", "-1")

	p.show(dom.Section().Body(dom.Em(), dom.Text("x"), dom.Kbd()))
	p.expect(t, "section", "outerHTML", `<section tabindex="-1"><em></em><canvas></canvas>x<kbd></kbd></section>`)
	p.show(dom.Section())
	p.expect(t, "section", "innerHTML", "<canvas></canvas>")
}

func TestMarkupStaysText(t *testing.T) {
	const markup = `"><img src=x onerror=alert(1)>&amp;`
	p := open(t, dom.P().Title(markup).Text(markup))
	for _, want := range []string{markup, markup + "<b>"} {
		p.show(dom.P().Title(want).Text(want))
		p.expect(t, "p", "textContent", want)
		p.expect(t, "p", "title", want)
		p.expect(t, "p", "childElementCount", "0")
	}
}

func TestAnEventRaisedInsideAHandlerWaitsForItsTurn(t *testing.T) {
	var j journal
	var p *testPage
	p = open(t, dom.Div().Body(
		dom.Button().OnClick(func(e dom.Event) dom.Msg {
			j.note(e.Source.Get("tagName").String() + " " + e.Get("type").String())
			p.Defer(func() { j.note("deferred") })
			p.find("input").Call("focus")
			j.note("click ends")
			return dom.Redraw{}
		}),
		dom.Input().On("focus", func(dom.Event) dom.Msg { j.note("focus"); return dom.Redraw{} }),
	))
	p.view = func() *dom.Node { j.note("render"); return p.tree }
	p.find("button").Call("click")
	p.settle()
	j.expect(t, "BUTTON click, click ends, focus, render, deferred")
}

func TestAnEventReachesOnlyTheNewestHandler(t *testing.T) {
	var j journal
	button := func(name string) *dom.Node {
		return dom.Button().OnClick(func(dom.Event) dom.Msg { j.note(name); return nil })
	}
	p := open(t, button("old"))
	p.show(button("new"))
	p.find("button").Call("click")
	p.settle()
	j.expect(t, "new")

	// The element goes while its event is queued.
	p.find("button").Call("click")
	p.root = p.patch(p.root, dom.Span())
	p.settle()
	j.expect(t, "")
}

func TestValuesCrossIntoJavaScript(t *testing.T) {
	inner := script("return {n: 1}")
	arg := map[string]any{"list": []any{inner, Null(), 2.5}, "names": []string{"a"}, "event": dom.Event{Value: inner}}
	got := Window().Get("JSON").Call("stringify", arg, []string{"event", "list", "names", "n"})
	if want := `{"event":{"n":1},"list":[{"n":1},null,2.5],"names":["a"]}`; !got.IsString() || got.String() != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if inner.Equal(nil) || inner.IsString() || !inner.Equal(dom.Event{Value: inner}) {
		t.Error("an object is null, a string, or not itself")
	}
}

// describe returns a DOM node with everything that a user could notice.
func describe(n Value) string {
	if n.Get("nodeName").String() == "#text" {
		return fmt.Sprintf("%q", n.Get("data").String())
	}
	var facts, children []string
	for attrs, i := n.Get("attributes"), 0; i < attrs.Length(); i++ {
		facts = append(facts, attrs.Index(i).Get("name").String()+"="+attrs.Index(i).Get("value").String())
	}
	slices.Sort(facts)
	for _, property := range []string{"namespaceURI", "value", "checked", "selected"} {
		if v := n.Get(property); !v.IsUndefined() {
			facts = append(facts, "."+property+"="+Window().Call("String", v).String())
		}
	}
	for nodes, i := n.Get("childNodes"), 0; i < nodes.Length(); i++ {
		children = append(children, describe(nodes.Index(i)))
	}
	return fmt.Sprintf("<%s %s>%s</>", n.Get("nodeName").String(), strings.Join(facts, " "), strings.Join(children, ""))
}
