package render

import (
	"strings"
	"testing"
)

func TestAPlayableFileSaysIfItHasFewerPresses(t *testing.T) {
	if testing.Short() {
		t.Skip("it computes hundreds of states")
	}
	const endpoints = "id: own\nstructure: DeltaFIFO\nkind: Endpoints\nknown: a b c\n\nReplace a c d\n"
	for _, c := range []struct {
		args            string
		playable, fewer bool
	}{
		{"-", true, false},
		{"- --playable=false", false, false},
		{"control-loop", false, false},
		{"status-loop --playable", true, true},
	} {
		code, file, said := command(t, endpoints, strings.Fields("render --format html -o - "+c.args)...)
		if code != 0 {
			t.Errorf("%s: exit code %d, %s", c.args, code, said)
		}
		if playable := strings.Contains(file, `id="results"`); playable != c.playable || strings.Contains(said, "too many states") != c.fewer {
			t.Errorf("%s: playable is %t, and the notices are %q", c.args, playable, said)
		}
	}
}
