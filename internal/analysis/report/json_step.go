package report

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// JSONStep is one step of a finding's evidence in the output of --json.
type JSONStep struct {
	Actor     evidence.Actor  `json:"actor"`
	Target    evidence.Actor  `json:"target,omitzero"`
	Action    evidence.Action `json:"action"`
	Object    string          `json:"object,omitempty"`
	Label     string          `json:"label"`
	Result    string          `json:"result,omitempty"`
	At        float64         `json:"at"`
	Reconcile int             `json:"reconcile,omitempty"`
	Stack     []trace.Frame   `json:"stack,omitempty"`
	Fault     string          `json:"fault,omitempty"`
}

// Steps returns a finding's evidence for the output of --json: its facts and steps as lines, and its steps.
func Steps(f evidence.Finding) (lines []string, steps []JSONStep) {
	lines = slices.Clone(f.Facts)
	for _, s := range f.Steps() {
		lines = append(lines, StepLine(s))
		steps = append(steps, JSONStep{s.Actor, s.Target, s.Action, s.Object, s.Label, s.Result, seconds(s.At), s.Reconcile, s.Stack, s.Fault})
	}
	return lines, steps
}
