package render

import (
	"strings"
	"testing"
)

const twoOfEach = `engines: classic ordered atomic
queue: client-go priority

create a
@made One item.
@made/classic One key.
W1 Get
`

// wantIn renders a scenario to standard output, and checks the exit code and some parts of the output.
func wantIn(t *testing.T, scenario, args string, wantCode int, parts ...string) string {
	t.Helper()
	code, out, stderr := command(t, scenario, append([]string{"render", "-", "-o", "-"}, strings.Fields(args)...)...)
	for _, part := range parts {
		if code != wantCode || !strings.Contains(out+stderr, part) {
			t.Errorf("render %s = %d, without %q: %s", args, code, part, stderr)
		}
	}
	return out
}

func TestComparisonShowsEachSide(t *testing.T) {
	for _, format := range []string{"--step 1", "--step 1 --layout phone", "--animate", "--sheet", "--format html"} {
		wantIn(t, twoOfEach, "--engine classic,atomic "+format, 0, "DeltaFIFO", "RealFIFO", "One key.", "One item.")
		wantIn(t, twoOfEach, "--queue client-go,priority "+format, 0, "util/workqueue", "controller-runtime")
	}
	if out := wantIn(t, "hold controller\ncreate order\ncreate stock", "--engine classic,atomic", 0, "DeltaFIFO", "RealFIFO"); strings.Contains(out, "…") {
		t.Error("a name is cut although its column has room")
	}
	wantIn(t, "Add a\nW1 Get", "--queue client-go,priority", 0, "util/workqueue", "controller-runtime")
	wantIn(t, twoOfEach, "--engine classic,ordered,atomic", 0, "classic", "ordered", "atomic")
}

func TestComparisonExplainsWhatItCannotDraw(t *testing.T) {
	wantIn(t, twoOfEach, "--engine classic,atomc", 2, `did you mean "atomic"`)
	wantIn(t, twoOfEach, "--engine classic,classic", 2, "listed twice")
	wantIn(t, twoOfEach, "--engine classic,atomic --code", 2, "--code cannot")
	wantIn(t, twoOfEach, "--engine classic,atomic --queue client-go,priority", 2, "either engines or queues")
	wantIn(t, "id: a\n\ncreate a", "--engine classic,atomic", 2, "engines: classic atomic")
}
