package main

import (
	"strings"
	"testing"
)

const unmovedAPI = `
-- MODULE/internal/ui/layout (dependency) --
package layout
type Rect struct{ X, Y float64 }
type Node struct{ Depth int }
-- MODULE/internal/ui/flow (dependency) --
package flow
type Buttons [10]float64
func (Buttons) Len() int
-- MODULE/internal/ui/loopview (dependency) --
package loopview
import "MODULE/internal/ui/flow"
type Controls struct{ Watch flow.Buttons }
-- MODULE/internal/ui/pipeline (dependency) --
package pipeline
import "MODULE/internal/ui/layout"
type Options struct{ Links bool; Sizer *Sizer }
type Twin struct{ Links bool; Sizer *Sizer }
type Sizer struct{ Steps func() []Step }
func (*Sizer) With(Step) *Sizer
func (*Sizer) Stats() stats
func (*Sizer) root() layout.Node
type stats struct{ Hits int }
type Step struct{ layout.Rect; Now int64 }
-- MODULE/wasm/scene --
package scene
import "MODULE/internal/ui/loopview"
import "MODULE/internal/ui/pipeline"
type View struct{ Options pipeline.Options; Loop loopview.Controls }
`

func TestAMovedInternalPackageKeepsItsReachableMembers(t *testing.T) {
	moved := unmovedAPI
	for from, to := range movedPackages {
		moved = strings.ReplaceAll(moved, from, to)
	}
	for _, tc := range []struct{ name, before, after, want string }{
		{name: "move"},
		{"added field", "Now int64", "Now, Began int64", ""},
		{"removed field behind a private method", "Depth int", "", ""},
		{"removed field", "Links bool;", "", "pipeline.Options.Links: removed"},
		{"changed field behind a function", "Now int64", "Now int", "pipeline.Step.Now: changed"},
		{"removed embedded field", "X, Y", "X", "layout.Rect.Y: removed"},
		{"removed field of an unexported type", "Hits int", "", "stats.Hits: removed"},
		{"changed method", "With(Step)", "With(*Step)", "With: changed"},
		{"removed method behind another internal package", "func (Buttons) Len() int", "", "Len: removed"},
		{"lost comparability", "Links bool;", "Links bool; keys []string;", "pipeline.Options: old is comparable"},
		{"another type", "pipeline.Options", "pipeline.Twin", "scene.View.Options: changed"},
		{"unlisted move", "diagram/pipeline", "other/pipeline", "scene.View.Options: changed"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			current := readSample(t, strings.ReplaceAll(moved, tc.before, tc.after))
			var report string
			for _, change := range diffAPI(followMoves(readSample(t, unmovedAPI), current)) {
				if !change.Compatible {
					report += change.Message + "\n"
				}
			}
			if (tc.want == "") != (report == "") || !strings.Contains(report, tc.want) {
				t.Errorf("want %q, got:\n%s", tc.want, report)
			}
		})
	}
}
