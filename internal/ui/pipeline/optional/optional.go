// Package optional describes the parts of the pipeline diagram that a scenario has to ask for:
// the channels of listeners and of the delaying queue, and the informer factory.
package optional

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/flow"
)

// Step is a moment to describe, with the diagram's functions for cards and labels.
type Step struct {
	State  *state.State
	Events []trace.Event // of the step
	Now    int64         // ns

	Say    func(key string, args ...string) string
	Text   func(key string, args ...string) *flow.Text // what follows two spaces is left out if room is short
	Names  func(subject string) bool                   // reports whether the scenario names a subject
	Card   func(id string, key trace.ID) flow.Card
	Sample func(n int, find func(key trace.ID) int) []int // chooses the items to describe in a list of n
}
