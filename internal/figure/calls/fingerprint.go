package calls

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
)

// Fingerprint is equal for two figures of a lesson if every call has the same result in both.
func (f Figure) Fingerprint() string {
	s, step := f.State, f.Run.Steps[f.Step]
	var b strings.Builder
	fmt.Fprintln(&b, f.View, step.At)
	// The state describes a lone workqueue fully. For the rest, the commands that change something stand in.
	isQueue := f.Run.World.Loop() == nil && f.Run.World.Cluster() == nil && s.Structure.Name == ""
	for _, c := range sim.Between(f.Run.World.Log(), sim.Point{}, step.Point) {
		isInState := isQueue && slices.Contains([]string{"Add", "Get", "Done", "AddAfter", "Forget"}, c.Verb)
		if !isInState && c.Verb != "ByIndex" {
			fmt.Fprintln(&b, c.Command, c.After, c.Body)
		}
	}
	if !isQueue {
		return b.String()
	}
	for _, view := range state.Views {
		b.WriteString(s.View(view, 0, 0))
	}
	for _, k := range s.Keys {
		wait, _ := s.Waiting(k.ID)
		fmt.Fprintln(&b, s.Text(k.ID), k.Since, k.Delay, k.Adds, k.Merged, k.Passes, wait.Since)
	}
	for _, w := range s.Workers {
		fmt.Fprintln(&b, w.Blocked, w.Over, w.Since, w.Passes, w.Result)
	}
	fmt.Fprint(&b, s.Returned())
	return b.String()
}
