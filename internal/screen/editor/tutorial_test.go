package editor

import (
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestTutorialRunsAfterEveryStep(t *testing.T) {
	for _, header := range []string{"", "\nqueue: controller-runtime", "\nlimiter: client-go"} {
		source := tutorialSteps[0].lines + header + "\n\n"
		for _, step := range tutorialSteps[1:] {
			source += step.lines + "\n\n"
			l, err := scenarios.Parse("tutorial.iq", source)
			if err != nil {
				t.Fatal(err)
			}
			if failures := l.Check(); len(failures) > 0 {
				t.Errorf("%s%q", source, failures)
			}
		}
	}
}
