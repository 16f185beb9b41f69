package play

import (
	"strings"
	"testing"
)

func TestPlayExplainsAControlLoop(t *testing.T) {
	for file, wants := range map[string][]string{
		"../../diagram/loop/testdata/trip.iq":        {"Why is web dirty?", "status.lastSync changed", "cache: @4 stale", "Why was the event for web ignored?", "Cause 2 of 3", "generated from the scenario"},
		"../../../core/trace/testdata/format2.jsonl": {"shop controller", "audit controller", "step 20 of"},
	} {
		code, stdout, stderr := command(t, "", "play", file)
		for _, want := range wants {
			if code != 0 || !strings.Contains(stdout, want) {
				t.Errorf("play %s exits with %d (%s) and must print %q", file, code, stderr, want)
			}
		}
	}
}
