//go:build cluster || trials

package trials

import (
	"path/filepath"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// provoke runs the rollout controller's test with a fault, as the guide does, and returns the recording.
func (t Trial) provoke(fault, bug string) string {
	dir := filepath.Join(t.ArtifactDir(), "rec")
	t.Do(t.examples(), t.Informerscope, "run", "--serve=false", "-o", dir, "--provoke", fault, "--",
		"go", "test", "-vet=off", "-ldflags=-s -w", "./operator/internal/controller", "-bug", bug)
	return dir
}

// checkProvokedBugs checks that each fault turns the passing test into a warning at the line of a bug.
func (t Trial) checkProvokedBugs() {
	for fault, bug := range map[string]string{"stale": "repeated-write", "errors": "abandoned-write"} {
		t.Run("provoke "+fault, func(t Trial) {
			dir := t.provoke(fault, bug)
			if !t.warnsAt(t.Analyze(dir), analysis.Kind(bug), bugMark{line: "// BUG " + bug}) {
				t.Errorf("no warning points to the bug:\n%s", t.Do(".", t.Informerscope, "analyze", dir))
			}
		})
	}
}
