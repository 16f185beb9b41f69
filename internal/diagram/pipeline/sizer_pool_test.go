package pipeline

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// adds returns the steps of a block that adds n keys.
func adds(t *testing.T, n int) []Step {
	lines := make([]string, n)
	for i := range lines {
		lines[i] = fmt.Sprint("Add k", i)
	}
	steps, _ := block(t, strings.Join(lines, "; "))
	return steps
}

func TestAPoolKeepsOnlyTheLatestLayouts(t *testing.T) {
	var pool Pool
	var views []View
	reads := 0
	steps := adds(t, 2*maxPooledSteps)
	for chapter := range slices.Chunk(steps, maxPooledSteps/2) {
		v := viewAt(Workqueue, "en", 700)
		v.Sizer = &Sizer{Pool: &pool, Steps: func() []Step { reads++; return chapter }}
		views = append(views, v)
	}
	first := Draw(steps[9], views[0])
	for range 2 {
		for _, v := range views {
			v.Sizer.Height(v)
			v.Sizer.ContentHeight(v)
		}
	}
	if reads != len(views) {
		t.Errorf("the heights of %d chapters read %d, want each one once", len(views), reads)
	}
	held := 0
	for _, v := range views {
		if v.Sizer.layouts != nil {
			held += len(v.Sizer.layouts[0].steps)
		}
	}
	if held > maxPooledSteps {
		t.Errorf("the chapters keep layouts of %d steps, want at most %d", held, maxPooledSteps)
	}
	if again := Draw(steps[9], views[0]); again == first || !reflect.DeepEqual(again.Shapes, first.Shapes) {
		t.Error("want the first chapter to draw the same diagram anew")
	}
}

func TestABranchTakesTheMeasuresOfItsChapter(t *testing.T) {
	steps := adds(t, 30)
	v := viewAt(Workqueue, "en", 700)
	v.Sizer = &Sizer{Steps: func() []Step { return steps[:3] }}
	chapter := v.Sizer
	v.Sizer = chapter.Branch(steps[0].State.Recorder(), steps[len(steps)-1])
	shared := v.Sizer.layoutFor(v)
	queue := shared.root.Find(QueuePart)
	got := queue.Content.(*samples)
	if got.trunk == nil {
		t.Fatal("the branch measures the chapter's steps again")
	}
	alone := newArranger(shared.steps).samples(QueuePart)
	for level := range layout.Cards + 1 {
		if w := queue.Inner().W; !slices.Equal(got.measure(w, level), alone.measure(w, level)) {
			t.Errorf("level %d: got %v, want %v", level, got.measure(w, level), alone.measure(w, level))
		}
	}
}
