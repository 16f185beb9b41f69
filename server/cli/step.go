package cli

import (
	"strconv"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/scenarios"
)

// Step resolves the value of a flag, which is a step number or the id of a step's caption.
// Any other value, including an empty one, is a usage error.
func Step(run *scenarios.Run, flag, value string) (int, error) {
	last := len(run.Steps) - 1
	if n, err := strconv.Atoi(value); err == nil {
		if n < 0 || n > last {
			return 0, Usagef("--%s %d: this lesson has steps 0 to %d", flag, n, last)
		}
		return n, nil
	}
	var ids []string
	for n, step := range run.Steps {
		if step.Beat == "" {
			continue
		}
		if step.Beat == value {
			return n, nil
		}
		ids = append(ids, step.Beat)
	}
	return 0, Usagef("--%s %q: no such step%s", flag, value, sim.Instead(value, append(ids, "a number from 0 to "+strconv.Itoa(last))))
}
