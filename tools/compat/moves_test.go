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
			checkMove(t, unmovedAPI, strings.ReplaceAll(moved, tc.before, tc.after), tc.want)
		})
	}
}

const adaptedAPI = `
-- MODULE/internal/ui/quiz (dependency) --
package quiz
type Model struct{ Seed int }
type Screen struct{ Model *Model }
-- MODULE/wasm/player --
package player
import "MODULE/internal/ui/quiz"
type Quiz struct{ At int }
func (Quiz) open()
type mode interface{ open() }
type Player struct{ Quiz Quiz; Screen quiz.Screen; mode mode }
`

// unitedAPI has one type for Quiz and Model of adaptedAPI.
const unitedAPI = `
-- MODULE/internal/screen/quiz (dependency) --
package quiz
type Model struct{ Seed int; At int }
type Screen struct{ Model *Model }
-- MODULE/wasm/player --
package player
import "MODULE/internal/screen/quiz"
type Quiz = quiz.Model
type mode interface{ open() }
type Player struct{ Quiz Quiz; Screen quiz.Screen; mode mode }
`

func TestAnAliasOfAMovedTypeKeepsTheMembersOfBothTypes(t *testing.T) {
	// The addition goes into the package player of both APIs.
	for _, tc := range []struct{ name, addition, removal, want string }{
		{name: "alias"},
		{"both types in signatures", "func Model() quiz.Model", "", ""},
		{"field of the public type", "", "At int", "player.Quiz.At: removed"},
		{"field of the public type, with both in signatures", "func Model() quiz.Model", "At int", "player.Quiz.At: removed"},
		{"field of the moved type", "", "Seed int;", "quiz.Model.Seed: removed"},
		{"private interface in a signature", "func Open(mode)", "", "player.Quiz: no longer implements"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			listing, err := verifiedListing(readSample(t, adaptedAPI+tc.addition))
			if err != nil {
				t.Fatal(err)
			}
			checkMove(t, listing, strings.Replace(unitedAPI, tc.removal, "", 1)+tc.addition, tc.want)
		})
	}
}

// checkMove checks that the incompatible changes contain want, or that there are none if want is "".
func checkMove(t *testing.T, released, current, want string) {
	t.Helper()
	var report string
	for _, change := range diffAPI(followMoves(readSample(t, released), readSample(t, current))) {
		if !change.Compatible {
			report += change.Message + "\n"
		}
	}
	if (want == "") != (report == "") || !strings.Contains(report, want) {
		t.Errorf("want %q, got:\n%s", want, report)
	}
}
