package explore

import (
	"strings"
	"testing"
)

func TestAVariantIsExploredWithTheSameCommands(t *testing.T) {
	for variant, want := range map[string]string{
		"original": "results in Conflict; shortest path:",
		"fixed":    "No problems found",
		"fixd":     `did you mean "fixed"`,
	} {
		var out strings.Builder
		cmd := Command()
		cmd.SetArgs([]string{"../../internal/controlloop/testdata/conflict.iq", "--variant", variant})
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		err := cmd.Execute()
		if got := out.String(); (err == nil) != (variant == "fixed") || !strings.Contains(got, want) || err == nil && !strings.Contains(got, "Bounds:") {
			t.Errorf("%s: %v, want %q in\n%s", variant, err, want, got)
		}
	}
}
