package check

import (
	"strings"
	"testing"
)

func TestCheckValidatesALoadScenario(t *testing.T) {
	const valid = "load: restart\nobjects: 50\nqueue: priority\n"
	for _, c := range []struct {
		source, flags string
		code          int
		want          string
	}{
		{valid, "--lint", 0, "ok    stdin  a valid load scenario with 50 objects\n"},
		{valid + "slow-reconcile: 30s", "", 0, "ok    stdin  a valid load scenario with 50 objects\n" +
			"note  stdin:4: \"slow-reconcile\" has no effect, because no key is slow.\n"},
		{valid, "--quiet", 0, ""},
		{valid, "--update", 0, valid},
		{valid, "--quiet --client-go 0.33", 0, "skip  stdin  client-go: a load scenario runs only in the simulator\n"},
		{valid + "pol: 1m", "", 1, "FAIL  stdin:4: Unknown setting \"pol\". Did you mean \"poll\"?\n"},
	} {
		code, stdout, _ := command(t, c.source, strings.Fields("check - "+c.flags)...)
		if code != c.code || stdout != c.want {
			t.Errorf("%q %s: got %d and %q, want %d and %q", c.source, c.flags, code, stdout, c.code, c.want)
		}
	}
}
