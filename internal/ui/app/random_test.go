//go:build js && browser

package app

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

var events = []string{"first", "second"}

// generator makes random trees from few ingredients, so that elements are often reused.
type generator struct {
	*rand.Rand
	heard    journal
	serial   int
	previous []*dom.Node // subtrees that can appear again
}

func pick[T any](g *generator, of ...T) T { return of[g.IntN(len(of))] }

func (g *generator) tree(depth int) *dom.Node {
	var ui *dom.Node
	switch g.IntN(12) {
	case 0:
		ui = dom.Text(pick(g, "", "a", "<b>"))
	case 1:
		ui = g.decorate(g.field())
	case 2:
		ui = g.decorate(g.menu())
	case 3:
		content := g.tree(depth - 1)
		ui = dom.Lazy(dom.Part{Name: pick(g, "a", "b"), Key: &content, Render: func() *dom.Node { return content }})
	case 4:
		if len(g.previous) > 0 {
			return pick(g, g.previous...)
		}
		fallthrough
	default:
		var children []*dom.Node
		for range g.IntN(5) * min(max(depth, 0), 1) {
			children = append(children, g.tree(depth-1))
		}
		ui = g.decorate(pick(g, dom.Div(), dom.Div(), dom.Div(), dom.Div(), dom.A(), dom.SVG("a"))).Body(children...)
	}
	if depth <= 1 {
		g.previous = append(g.previous, ui)
	}
	return ui
}

func (g *generator) field() *dom.Node {
	switch g.IntN(4) {
	case 0:
		return dom.Input().Type("range").Value(pick(g, 5, 150)).Min(pick(g, 0, 110)).Max(pick(g, 120, 200)).Step(pick(g, 1, 7))
	case 1:
		return dom.Input().Type("checkbox").Attr("checked", pick(g, true, false))
	case 2:
		return pick(g, dom.Input(), dom.Textarea())
	}
	return pick(g, dom.Input(), dom.Textarea()).Value(pick(g, "", "a", "b"))
}

func (g *generator) menu() *dom.Node {
	values := g.Perm(4)[:g.IntN(5)]
	chosen, byValue := g.IntN(4), pick(g, true, false)
	menu := dom.Select().Body(dom.Each(values, func(i int) *dom.Node {
		return dom.Option().Value(values[i]).Selected(!byValue && values[i] == chosen)
	})...)
	if byValue {
		menu.Value(chosen)
	}
	return menu
}

func (g *generator) decorate(e *dom.Node) *dom.Node {
	for _, add := range []func(){
		func() { e.Class(pick(g, "", "a", "b")) },
		func() { e.Hidden(pick(g, true, false)) },
		func() { e.Aria("pressed", pick(g, true, false)) },
		func() { e.Style(pick(g, "top", "--part"), pick(g, "0px", "1px")) },
	} {
		if g.IntN(2) == 0 {
			add()
		}
	}
	for _, event := range events {
		if g.IntN(3) == 0 {
			g.serial++
			name := fmt.Sprint(event, g.serial)
			e.On(event, func(dom.Event) dom.Msg { g.heard.note(name); return nil })
		}
	}
	return e
}

// answers sends every event to every element, and returns the handlers that ran.
func (g *generator) answers(p *testPage) journal {
	g.heard = nil
	elements := p.box.Call("querySelectorAll", "*")
	for i := range elements.Length() {
		for _, event := range events {
			elements.Index(i).Call("dispatchEvent", Window().Get("Event").New(event))
		}
	}
	p.settle()
	return g.heard
}

// spyOnListeners records the listeners that are added and removed. It finds out whether Go has released a
// function by calling it: syscall/js then logs an error.
const spyOnListeners = `
const target = EventTarget.prototype, {addEventListener, removeEventListener} = target;
const attached = new Set(), seen = [];
target.addEventListener = function(name, f) { attached.add(f); seen.push(f); addEventListener.call(this, name, f); };
target.removeEventListener = function(name, f) { attached.delete(f); removeEventListener.call(this, name, f); };
return {
	attached,
	finish() {
		Object.assign(target, {addEventListener, removeEventListener});
		const {error} = console;
		let released = 0;
		console.error = () => released++;
		for (const f of seen) f(new Event("probe"));
		console.error = error;
		return {created: seen.length, released};
	},
};`

func TestPatchingGivesTheSameDOMAsMounting(t *testing.T) {
	spy := script(spyOnListeners)
	attached := func() int { return spy.Get("attached").Get("size").Int() }
	for seed := range uint64(60) {
		g := &generator{Rand: rand.New(rand.NewPCG(seed, 1))}
		patched := open(t, g.tree(3))
		for round := range 4 {
			tree := dom.Div().Body(g.tree(3), g.tree(1), g.decorate(g.field()), g.menu())
			patched.show(tree)
			afterPatch := attached()
			mounted := open(t, tree)
			if got, want := describe(patched.box), describe(mounted.box); got != want {
				t.Fatalf("seed %d, round %d: patched\n%s\nmounted\n%s", seed, round, got, want)
			}
			got, want := g.answers(patched), g.answers(mounted)
			if !slices.Equal(got, want) || afterPatch != len(want) {
				t.Fatalf("seed %d, round %d: %d listeners ran the handlers %v, want %v", seed, round, afterPatch, got, want)
			}
			mounted.close()
		}
		if patched.show(dom.Text("")); attached() != 0 {
			t.Fatalf("seed %d: an empty page has %d listeners", seed, attached())
		}
	}
	count := spy.Call("finish")
	if created, released := count.Get("created").Int(), count.Get("released").Int(); created < 1000 || released != created {
		t.Errorf("%d functions were created and %d released", created, released)
	}
}
