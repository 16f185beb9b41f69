package loop_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// zones returns the frames with an ID, one for each controller that has that part.
func zones(frame []draw.Shape, id string) (all []layout.Rect) {
	for i := range frame {
		if frame[i].ID == id {
			all = append(all, diagram.Bounds(&frame[i]))
		}
	}
	return all
}

var statedCount = regexp.MustCompile(`^(?:empty|空|(\d+)(?:.keys?|.个.key)?)$`)

// countFault compares a count or the word "empty" in an area with the tokens there.
func countFault(frame []draw.Shape, area layout.Rect) string {
	const mostExact = 12 // in a larger crowd, a dot can stand for several keys
	for i := range frame {
		if frame[i].Kind != draw.Words || !area.Contains(diagram.Bounds(&frame[i]).Centre()) {
			continue
		}
		match := statedCount.FindStringSubmatch(words(frame[i:i+1], ""))
		if match == nil {
			continue
		}
		stated, _ := strconv.Atoi(match[1])
		if drawn := len(motiontest.KeysIn(frame, area)); drawn > stated || drawn < stated && stated <= mostExact {
			return fmt.Sprintf("%q stands beside %d tokens", match[0], drawn)
		}
	}
	return ""
}

// paintedFault returns a key that a frame has twice in one set, or a count that differs from its tokens.
func paintedFault(frame []draw.Shape, d *loop.Diagram) string {
	dirty := zones(frame, diagram.DirtyZone)
	for _, set := range slices.Concat(dirty, zones(frame, diagram.HeapZone)) {
		if key := motiontest.Twice(frame, set); key != "" {
			return key + " is twice in a set"
		}
		if fault := countFault(frame, set); fault != "" {
			return fault
		}
	}
	if len(dirty) != 1 { // the workers of two controllers can hold the same key
		return ""
	}
	var keys []draw.Shape
	for i := range frame {
		if s := &frame[i]; diagram.IsBody(s) && s.R >= s.H/2 {
			keys = append(keys, *s)
		}
	}
	if key := motiontest.Twice(keys, dirty[0], motiontest.Zone(frame, workqueue.LegZone), motiontest.Zone(frame, diagram.ProcessingZone), d.Parts[pipeline.WorkersPart]); key != "" {
		return key + " has two tokens in the dirty set and at the workers"
	}
	return ""
}

func checkFrames(t *testing.T, name string, line *timeline.Timeline) {
	t.Helper()
	for n := 1; n <= line.Last(); n++ {
		for room, v := range rooms {
			if testing.Short() && room != n%len(rooms) {
				continue
			}
			d := loop.Build(line.Loop(n, 0), v)
			if strings.Contains(words(d.Shapes, ""), "Workqueue") && zones(d.Shapes, diagram.DirtyZone) == nil {
				t.Errorf("%s, step %d has no dirty set", name, n)
			}
			if fault := motionOf(d).FrameFault(func(frame []draw.Shape) string { return paintedFault(frame, d) }); fault != "" {
				t.Errorf("%s, step %d at %v px: %s", name, n, d.W, fault)
			}
		}
	}
}

func TestEveryFrameIsTrue(t *testing.T) {
	eachLoopLesson(t, func(l *scenarios.Lesson, line *timeline.Timeline) { checkFrames(t, l.ID, line) })
	for seed := range uint64(12) {
		source := randomScenario(seed)
		if seed%2 == 1 {
			source = strings.Replace(source, "\n", "\nqueue: client-go\n", 1)
		}
		checkFrames(t, fmt.Sprint("seed ", seed), play(t, source))
	}
}

func TestTheBadgeOfAHeldKeyCountsItsAdds(t *testing.T) {
	for _, queue := range []string{"client-go", "priority"} {
		source := "id: x\nqueue: " + queue + "\n\nkind App spec.n:int\nobject App web\ncontroller app {\nFor App\nReconcile {\nSleep 5s\n}\n}\nstart\nrun until idle\n"
		for n, want := range []string{"", "×2"} {
			source += fmt.Sprint("kubectl patch App web spec.n=", n+1, "\nrun until idle\n")
			line := play(t, source)
			shapes := draw.Lines(loop.Build(line.Loop(line.Last(), 0), rooms[0]).Shapes)
			if !strings.Contains(shapes, want) || strings.Contains(shapes, "*×") != (want != "") {
				t.Errorf("%s, %d Adds: want the badge %q in\n%s", queue, n+1, want, shapes)
			}
		}
	}
}
