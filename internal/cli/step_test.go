package cli

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestStepByNumberOrID(t *testing.T) {
	l, err := scenarios.Parse("x.iq", "id: x\n\nAdd a\nAdd b\n@second! Two keys.\n")
	if err != nil {
		t.Fatal(err)
	}
	run, err := l.Run("workqueue")
	if err != nil {
		t.Fatal(err)
	}
	for value, want := range map[string]int{"0": 0, "1": 1, "second": 2} {
		if got, err := Step(run, "step", value); got != want || err != nil {
			t.Errorf("Step(%q) = %d, %v, want %d", value, got, err, want)
		}
	}
	for value, want := range map[string]string{"3": "steps 0 to 2", "secnd": `did you mean "second"`, "": "second or a number"} {
		if _, err := Step(run, "step", value); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Step(%q) = %v, want %q", value, err, want)
		}
	}
}
