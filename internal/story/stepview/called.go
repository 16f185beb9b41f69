package stepview

import (
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// Called returns the names of the libraries' functions that each step of a run calls.
func Called(run *scenarios.Run) [][]string {
	line := timeline.Played(run)
	names := make([][]string, len(run.Steps))
	for n := range names {
		for _, call := range Walk(line, n).Calls {
			names[n] = append(names[n], call.Func.Name)
		}
	}
	return names
}
