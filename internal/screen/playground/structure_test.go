package playground

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/scenarios"
)

func TestEveryCallOfAStructuresExerciseHasAButton(t *testing.T) {
	x, err := scenarios.ParseExercise("x.iq", `id: x
title: Tombstones
after: S20
goal: Empty the cache.
structure: DeltaFIFO
known: a
allow: Replace Pop

HasSynced
----
S={}

hint: Use an empty list.

solution:
Replace a y z
Replace
Pop ErrRequeue
Pop
Pop
Pop
`)
	if err != nil {
		t.Fatal(err)
	}
	w, err := x.Begin("classic")
	if err != nil {
		t.Fatal(err)
	}
	p := Pipeline{State: simtest.Fold(w), Keys: []string{"a"}, Key: "a", Allow: x.Allow, Solution: x.Solution()}
	for _, l := range x.Solution() {
		makes := func(a Action) bool { return a.Command.String() == l.Command.String() }
		if !slices.ContainsFunc(p.structure().Actions, makes) {
			t.Errorf("no button makes %s", l.Command)
		}
	}
}
