package explore

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestAVariantIsExploredWithTheSameCommands(t *testing.T) {
	for variant, want := range map[string]string{
		"original": "results in Conflict; shortest path:",
		"fixed":    "No problems found",
		"fixd":     `did you mean "fixed"`,
	} {
		var out strings.Builder
		cmd := Command()
		cmd.SetArgs([]string{"../../../core/controlloop/testdata/conflict.iq", "--variant", variant})
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		err := cmd.Execute()
		if got := out.String(); (err == nil) != (variant == "fixed") || !strings.Contains(got, want) || err == nil && !strings.Contains(got, "Bounds:") {
			t.Errorf("%s: %v, want %q in\n%s", variant, err, want, got)
		}
	}
}

func TestPrintedCommandsReplayTheProblem(t *testing.T) {
	var out strings.Builder
	cmd := Command()
	cmd.SetArgs([]string{"duplicate-children"})
	cmd.SetOut(&out)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	err := cmd.Execute()
	_, commands, ok := strings.Cut(out.String(), "replace the scenario's steps with:\n")
	if err == nil || !ok {
		t.Fatalf("error %v, output:\n%s", err, &out)
	}
	source := scenarios.Find("duplicate-children").Program().Source
	l, err := scenarios.Parse("replay.iq", "id: replay\n\n"+source+"\n"+commands+"----\ncount.Pod=2\n")
	if err != nil {
		t.Fatalf("%v in\n%s", err, &out)
	}
	if run, err := l.Run(l.Engines[len(l.Engines)-1]); err != nil {
		t.Errorf("%v in\n%s", err, &out)
	} else if len(run.Failures) > 0 {
		t.Errorf("%v in\n%s", run.Failures, &out)
	}
}
