//go:build !js

package walk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
)

// controllerLines returns the lines of the workers and the workqueues.
func controllerLines(w *walk.Walk) (lines []string) {
	for _, stop := range w.Stops {
		if call := w.Calls[stop.Call]; !strings.HasPrefix(call.Func.File, "tools/cache/") {
			lines = append(lines, fmt.Sprintf("%s(%s):%d%s", call.Func.Name, call.Key, stop.Line, stop.Branch))
		}
	}
	return lines
}

func TestAnOpenedPipelineRunsTheLinesOfItsLoop(t *testing.T) {
	compared := 0
	eachTimeline(linecheck.Published(t), func(name string, line *timeline.Timeline) {
		for n := 1; line.IsLoop() && n <= line.Last(); n++ {
			opened := stepview.Walk(line.Open(n, loop.Selection{Plan: "all"}), n)
			checkShape(t, name, opened)
			before, after := line.Loop(n-1, 0).Roster().Controllers, line.Loop(n, 0).Roster().Controllers
			if opened.IsCut || len(after) != 1 || !slices.Equal(before, after) {
				continue
			}
			got, want := controllerLines(opened), controllerLines(stepview.Walk(line, n))
			compared += len(want)
			if !slices.Equal(got, want) {
				t.Errorf("%s, step %d:\n got %v\nwant %v", name, n, got, want)
			}
		}
	})
	if compared == 0 {
		t.Error("no lesson has a worker's lines")
	}
}
