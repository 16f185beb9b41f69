//go:build browser

package browser

import (
	"strings"
	"testing"
)

// The delay heap is drawn on the ruler, and on request as array and tree; the lesson about
// the heap begins with the tree, and the link says which is shown.
func TestTheDelayHeapIsShownAsArrayAndTree(t *testing.T) {
	t.Parallel()
	site := Serve(t)
	wide := Options{Width: 1280, Height: 800, ReducedMotion: true}
	drawn := `informerscope.where('slot:d') !== null && informerscope.where('ticket:d') !== null`

	p := Open(t, site.URL+"/#s=inside-the-heap&predict=0&step=4&code=0", wide).Ready()
	p.Wait(drawn)
	if first := Eval[string](p, `document.querySelector('table.state [data-row=d] [data-col=array]').innerText`); first != "[0]" {
		t.Errorf("the table says that d stands at %q, want [0]", first)
	}
	p.Shot("heap-tree")
	p.Click("tree")
	p.Wait(`informerscope.where('slot:d') === null && informerscope.where('ticket:d') !== null`)
	if hash := Eval[string](p, "location.hash"); !strings.Contains(hash, "view=heap") {
		t.Errorf("without the tree the link is %q, want view=heap", hash)
	}
	p.Key("h")
	p.Wait(drawn)

	q := Open(t, site.URL+"/#p=play&z=AddAfter%20d%205s", wide).Ready()
	q.Click("show-settings")
	q.Wait(`!document.querySelector('[data-act=tree]').closest('section').hidden`)
	q.Click("tree")
	q.Wait(drawn)
	q.Click("tree")
	q.Wait(`informerscope.where('slot:d') === null`)
	if hash := Eval[string](q, "location.hash"); strings.Contains(hash, "view=") {
		t.Errorf("after the second press the link is %q, want the view it had", hash)
	}

	for _, o := range []Options{{Width: 640, Height: 360, ReducedMotion: true}, {Width: 390, Height: 844, ReducedMotion: true, Touch: true}} {
		hash := "/#s=inside-the-heap&predict=0&step=4"
		if o.Height == 360 {
			hash = strings.Replace(hash, "#", "#embed&", 1)
		}
		Open(t, site.URL+hash, o).Ready().Wait(drawn)
	}
}

func TestSwapsAreSteppedInAnEmbedAndInAFile(t *testing.T) {
	t.Parallel()
	frame := Options{Width: 640, Height: 360}
	p := Open(t, Serve(t).URL+"/#embed&s=inside-the-heap&step=4", frame).Ready()
	p.Click("more")
	for _, parent := range []string{"a 5 s", "b 3 s"} {
		p.Click("swap")
		p.Wait(`document.querySelector("[data-act=swap]").textContent.endsWith("` + parent + `: swap")`)
	}

	path, _, _ := standaloneFile(t, "inside-the-heap", "--from", "3", "--to", "5", "--code=false", "--playable=false")
	p = Open(t, "file://"+path+"#step=4", frame)
	const lines = `[...document.querySelectorAll(".shown svg text")].filter((e) => e.getBoundingClientRect().width > 0 && /swap|timer/.test(e.textContent)).length`
	for _, c := range []struct {
		button string
		step   int
		lines  string
	}{{"#swap", 4, "1"}, {"#swap", 4, "2"}, {"#back", 4, "1"}, {"#next", 4, "3"}, {"#swap", 5, "1"}} {
		press(p, c.button)
		p.Wait(shownStep(c.step) + " && " + lines + " === " + c.lines)
	}
	has(p, "#said", "b 3 s: swap")
}
