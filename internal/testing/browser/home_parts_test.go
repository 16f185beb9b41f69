//go:build browser

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// nameAt returns the middle of a part's name in the graph, after scrolling to it.
const nameAt = `((name) => {
	const words = [...document.querySelectorAll("#front-stage text")].find(e => e.textContent.startsWith(name));
	words.scrollIntoView({block: "center"});
	const box = words.getBoundingClientRect();
	return [box.left + 12, box.top + box.height / 2];
})(%q)`

// panelFits reports whether the whole explanation is inside the graph, without a scroll bar.
const panelFits = `(() => {
	const panel = document.querySelector(".front-explained"), box = panel.getBoundingClientRect();
	const graph = panel.closest(".front-graph").getBoundingClientRect();
	return box.top >= graph.top && box.bottom <= graph.bottom && panel.scrollHeight <= panel.clientHeight + 1;
})()`

func TestEachNameInTheHomeGraphExplainsItsPart(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int64{{1366, 768}, {640, 360}, {390, 844}} {
		p := openHome(t, Serve(t).URL+"/#p=home", Options{Width: size[0], Height: size[1], ReducedMotion: true})
		for name, words := range map[string]string{
			"API server": "410 Gone", "Informer": "one resource", "Reflector": "LIST", "FIFO": "deltas", "Indexer": "Listers",
			"index": "index function", "Handler": "ring buffer", "Workqueue": "queued only once", "dirty": "Get removes",
			"queue": "first in, first out", "processing": "released with Done", "delay heap": "AddAfter", "Reconcile": "goroutine",
		} {
			at := Eval[[2]float64](p, fmt.Sprintf(nameAt, name))
			p.ClickAt(at[0], at[1])
			has(p, ".front-explained", words)
			if !Eval[bool](p, panelFits) {
				t.Errorf("the explanation of %s does not fit at %v", name, size)
			}
			p.Key(kb.Escape)
			p.Wait(`!document.querySelector(".front-explained")`)
		}
	}
}

func TestAPartIsExplainedByKeyboard(t *testing.T) {
	t.Parallel()
	p := openHome(t, Serve(t).URL+"/#p=home&lang=zh", Options{Width: 1366, Height: 768, ReducedMotion: true, Before: axeSource(t)})
	focusHomeControl(p, "[data-part=fifo]")
	p.Key(kb.Enter)
	has(p, "[aria-live] > .front-explained", "变更")
	if found := p.violations(); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}
	p.Click("part-close")
	p.Wait(`!document.querySelector(".front-explained") && document.activeElement.dataset.part === "fifo"`)
}
