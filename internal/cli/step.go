package cli

import (
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/scenarios"
)

// Step resolves the value of a flag, which is a step number or the id of a step's caption.
// Any other value, including an empty one, is a usage error.
func Step(run *scenarios.Run, flag, value string) (int, error) {
	n, err := figure.Step(run, flag, value)
	return n, AsUsage(err)
}
