//go:build js && browser

package app

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// drawing returns a random drawing whose names and attributes often repeat.
func (g *generator) drawing(depth int) svgwriter.Node {
	n := svgwriter.Node{Name: pick(g, "g", "path", "text")}
	for _, name := range []string{"viewBox", "fill", "x"} {
		if g.IntN(3) > 0 {
			n.Attrs = append(n.Attrs, svgwriter.Attr{Name: name, Value: pick(g, "1", "2")})
		}
	}
	switch {
	case n.Name == "text":
		n.Text = pick(g, "", "a", "b")
	case depth > 0:
		for range g.IntN(5) {
			n.Children = append(n.Children, g.drawing(depth-1))
		}
	}
	return n
}

// edit returns the drawing with one element replaced, removed or inserted.
func (g *generator) edit(n svgwriter.Node) svgwriter.Node {
	if len(n.Children) == 0 {
		return g.drawing(1)
	}
	n.Children = slices.Clone(n.Children)
	i := g.IntN(len(n.Children))
	switch g.IntN(4) {
	case 0:
		n.Children = slices.Delete(n.Children, i, i+1)
	case 1:
		n.Children = slices.Insert(n.Children, i, g.drawing(1))
	default:
		n.Children[i] = g.edit(n.Children[i])
	}
	return n
}

// spyOnWrites counts the DOM calls with which the patcher creates or changes a node.
const spyOnWrites = `
const spy = {calls: 0, finish() { for (const undo of undos) undo(); }}, undos = [];
for (const [type, names] of [
	[Document, "createElementNS createTextNode"], [Node, "appendChild insertBefore"],
	[Element, "setAttribute toggleAttribute replaceWith remove"], [CharacterData, "data replaceWith remove"],
]) for (const name of names.split(" ")) {
	const real = Object.getOwnPropertyDescriptor(type.prototype, name), key = real.set ? "set" : "value";
	Object.defineProperty(type.prototype, name, {...real, [key](...args) { spy.calls++; return real[key].apply(this, args); }});
	undos.push(() => Object.defineProperty(type.prototype, name, real));
}
return spy;`

// writeCounter returns a function that runs f and returns its number of DOM calls.
func writeCounter(t *testing.T) func(f func()) int {
	spy := script(spyOnWrites)
	t.Cleanup(func() { spy.Call("finish") })
	return func(f func()) int {
		spy.Set("calls", 0)
		f()
		return spy.Get("calls").Int()
	}
}

func TestAPatchedDrawingEqualsANewOneAndTakesFewerCalls(t *testing.T) {
	count := writeCounter(t)
	patching, creating := 0, 0
	for seed := range uint64(300) {
		g := &generator{Rand: rand.New(rand.NewPCG(7, seed))}
		box := document.Call("createElement", "div")
		slot := NewSlot(document)
		drawing := g.drawing(3)
		for range 6 {
			show := func() { slot.Show(box, dom.Drawing(&drawing)) }
			var fresh Value
			patching += count(show)
			creating += count(func() { fresh = Create(document, dom.Drawing(&drawing)) })
			if box.Get("childNodes").Length() != 1 || !fresh.Call("isEqualNode", box.Get("firstChild")).Bool() {
				t.Fatalf("seed %d: got\n%s\nwant a div with\n%s", seed, describe(box), describe(fresh))
			}
			if calls := count(show); calls != 0 {
				t.Fatalf("seed %d: showing the same drawing again takes %d calls", seed, calls)
			}
			if g.IntN(4) == 0 {
				drawing = g.drawing(3)
			} else {
				drawing = g.edit(drawing)
			}
		}
	}
	if patching*2 > creating {
		t.Errorf("patching takes %d calls and creating %d; want less than half", patching, creating)
	}
}

func TestInsertingOrRemovingAShapeLeavesTheOthersAlone(t *testing.T) {
	row := func(xs ...int) *dom.Node {
		return dom.SVG("g").Body(dom.Each(xs, func(i int) *dom.Node { return dom.SVG("rect").Attr("x", xs[i]) })...)
	}
	count := writeCounter(t)
	box := document.Call("createElement", "div")
	slot := NewSlot(document)
	slot.Show(box, row(1, 3, 4, 5, 6))
	if calls := count(func() { slot.Show(box, row(1, 2, 3, 4, 5, 6)) }); calls != 3 {
		t.Errorf("inserting takes %d calls, want 3: create, set x and insert", calls)
	}
	if calls := count(func() { slot.Show(box, row(2, 3, 4, 5, 6)) }); calls != 1 {
		t.Errorf("removing takes %d calls, want 1", calls)
	}
}

func TestASlotSharesItsContainer(t *testing.T) {
	box := document.Call("createElement", "div")
	expect := func(want string) {
		t.Helper()
		if got := box.Get("innerHTML").String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	box.Call("appendChild", document.Call("createElement", "canvas"))
	slot := NewSlot(document)
	slot.Show(box, dom.SVG("svg"))
	slot.Show(box, dom.SVG("g"))
	expect("<canvas></canvas><g></g>")
	slot.Clear()
	slot.Clear()
	expect("<canvas></canvas>")

	slot.Show(box, dom.SVG("svg"))
	box = document.Call("createElement", "div") // a render has replaced the container
	slot.Show(box, dom.SVG("svg"))
	expect("<svg></svg>")
}
