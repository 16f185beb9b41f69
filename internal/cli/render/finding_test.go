package render

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestRenderDrawsAFinding(t *testing.T) {
	render := func(args string) (int, string, string) {
		return command(t, "", append([]string{"render", "../../../web/samples/operator.rec", "-o", "-"}, strings.Fields(args)...)...)
	}
	code, svg, stderr := render("--finding 1")
	if code != 0 {
		t.Fatal(stderr)
	}
	for _, want := range []string{"API server", "_controller.go:", "// BUG", "How to fix it"} {
		if !strings.Contains(clitest.WellFormed(t, svg), want) {
			t.Errorf("the picture lacks %q", want)
		}
	}
	if _, png, _ := render("--finding 2 --format png --scale 0.5"); !strings.HasPrefix(png, "\x89PNG") {
		t.Errorf("got %.20q, want a PNG", png)
	}
	for args, want := range map[string]string{"--finding 99": "1. [", "--finding 0": "numbered from 1", "--finding 1 --sheet": "cannot be used", "--source .": "needs --finding", "--finding 1 --animate --format png": "is an animation"} {
		if code, _, stderr := render(args); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d %s, want %q", args, code, stderr, want)
		}
	}
}

func TestRenderDrawsAFindingOfAWatch(t *testing.T) {
	code, svg, stderr := command(t, synthetic.Watch(false), "render", "-", "--finding", "1", "-o", "-")
	if code != 0 || !strings.Contains(clitest.WellFormed(t, svg), "keep overwriting spec.replicas") {
		t.Errorf("exit %d: %s%.300s", code, stderr, svg)
	}
}
