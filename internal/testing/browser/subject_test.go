//go:build browser

package browser

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

//go:embed subject.js
var subjectScript string

// crowdedSteps returns, for each kind of diagram, the step that has the longest caption and question.
func crowdedSteps() map[string]string {
	links, longest := map[string]string{}, map[string]int{}
	for _, l := range scenarios.List() {
		diagram := diagramOf(l)
		for step := 1; step+1 < len(l.Items); step++ {
			gate := l.Items[step+1].Gate
			if gate == nil {
				continue
			}
			if n := len(fmt.Sprint(l.Text("en", l.Items[step].Beat), gate.Question, gate.Options)); n > longest[diagram] {
				longest[diagram], links[diagram] = n, fmt.Sprintf("s=%s&step=%d&predict=1", l.ID, step)
			}
		}
	}
	return links
}

// The tests of packages emphasis and loop check that every subject is visible inside its diagram.
// This test checks that the page covers none where it has the least room.
func TestAQuestionDoesNotCoverTheSubject(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=course&lang=en", Options{ReducedMotion: true, Before: subjectScript})
	p.Wait(`document.querySelector(".course ol")`)
	links := crowdedSteps()
	check := func(at string) {
		t.Helper()
		p.Settle()
		for _, fault := range Eval[[]string](p, "subjectFaults()") {
			t.Errorf("%s: %s", at, fault)
		}
	}
	for _, size := range []struct {
		w, h   int64
		layout string
	}{{1366, 650, "wide"}, {640, 360, "embed"}, {390, 844, "phone"}} {
		p.Emulate(Options{Width: size.w, Height: size.h, DPR: 1, ReducedMotion: true})
		for _, diagram := range slices.Sorted(maps.Keys(links)) {
			link := links[diagram]
			if size.layout == "embed" {
				link = "embed&" + link
			}
			at := fmt.Sprintf("%s at %dx%d", link, size.w, size.h)
			// A visit that starts at step 0 forgets the answer given in the last window.
			p.Follow("p=course")
			p.Follow(strings.Split(link, "&step=")[0])
			p.Follow(link)
			p.Wait(fmt.Sprintf("document.querySelector('.app.%s')", size.layout))
			check(at)
			p.Click("step")
			p.Wait(`document.querySelector("[data-answer='1']")`)
			check(at + " with the question open")
			Eval[bool](p, `(document.querySelector("[data-answer='1']").click(), true)`)
			p.Wait(`document.querySelector(".ask.done")`)
			check(at + " with the answer")
		}
	}
	if len(Eval[[]string](p, `(document.querySelector(".bar").style.cssText = "position: fixed; inset: 0; z-index: 9", subjectFaults())`)) == 0 {
		t.Error("no fault is reported for a covered diagram")
	}
}

func TestAnEmbeddedExerciseShowsItsMainControl(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#embed&ex=stop-the-loop&lang=en", Options{Width: 640, Height: 360, ReducedMotion: true})
	p.Wait(`document.querySelector("loop-editor")?.clientWidth > 600`)
	p.Click("step")
	p.Wait(`document.querySelector("#stage").checkVisibility({visibilityProperty: true}) && document.querySelector("#stage").clientWidth > 600`)

	Eval[bool](p, `(location.hash = "embed&ex=owed-while-held", true)`)
	p.Wait(`document.querySelector(".transport [data-act=add]")?.checkVisibility()`)
	p.Click("add")
	p.Wait(`informerscope.where("key:a") || informerscope.where("key:default/a")`)
}
