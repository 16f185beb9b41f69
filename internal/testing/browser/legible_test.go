//go:build browser

package browser

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/testing/stages"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// A test in internal/screen/router checks the labels of every step on the stages that package stages lists. This test
// checks that the page provides those stages where it has the least room: below the longest caption of each
// kind of lesson, and beside an open question.
func TestTheStageIsLargeEnoughForItsLabels(t *testing.T) {
	t.Parallel()
	type step struct {
		lesson *scenarios.Lesson
		n      int
		width  float64
	}
	longest := map[string]step{}
	for _, l := range scenarios.List() {
		kind := fmt.Sprint(l.Program() != nil, l.View == "all")
		for n, item := range l.Items {
			caption := text.Plain(l.Said("en", item.Beat, l.Engines[len(l.Engines)-1]))
			if w := draw.TextWidth(caption, 1, false, false); w > longest[kind].width {
				longest[kind] = step{l, n, w}
			}
		}
	}
	p := Open(t, Serve(t).URL+"/#s=owns", Options{ReducedMotion: true}).Ready()
	for _, w := range stages.Windows {
		p.Emulate(Options{Width: int64(w.W), Height: int64(w.H), DPR: 1, ReducedMotion: true})
		check := func(l *scenarios.Lesson, what string) {
			t.Helper()
			got := Eval[[]float64](p, `actions.settle().then(() => (r => [r.width, r.height])(document.querySelector('#stage').getBoundingClientRect()))`)
			if want := w.Width(l.Program() == nil && l.View == "all"); got[0] < want || got[1] < w.StageH {
				t.Errorf("%s, %s, %v×%v: the stage is %v, want at least %v×%v", l.ID, what, w.W, w.H, got, want, w.StageH)
			}
		}
		visit := func(id string, n int) {
			Eval[bool](p, fmt.Sprintf(`(location.hash = 's=%s&step=%d&lang=en%s') !== ''`, id, n, w.Link))
			p.Settle()
		}
		for _, s := range longest {
			visit(s.lesson.ID, s.n)
			check(s.lesson, fmt.Sprint("step ", s.n))
		}
		if w.Link == "" { // an embed asks no questions
			visit("duplicate-children", 3)
			p.Click("step")
			p.Wait(`document.querySelector('.ask [data-answer]')`)
			check(scenarios.Find("duplicate-children"), "a question")
		}
	}
}
