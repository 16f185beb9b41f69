// Package sweep shortens tests that try every combination, such as each step in each layout.
package sweep

import "testing"

// InTurn returns all cases, or only one with -short. Successive turns get successive cases, so a loop
// over the turns still tries each case.
func InTurn[T any](cases []T, turn int) []T {
	if !testing.Short() {
		return cases
	}
	return []T{cases[turn%len(cases)]}
}
