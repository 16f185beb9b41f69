package render

import (
	"fmt"
	"image/gif"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func renderOut(t *testing.T, stdin, args string) string {
	t.Helper()
	code, out, stderr := command(t, stdin, strings.Fields("render -o - "+args)...)
	if code != 0 || stderr != "" {
		t.Fatalf("render %s: exit code %d, %s", args, code, stderr)
	}
	return out
}

func TestAnImageShowsTheFunctionWithItsLicence(t *testing.T) {
	for args, want := range map[string]string{
		"S02 --step 3 --code":                            "queue.go#L264",
		"S02 --func Type.Get":                            "Typed.Get",
		"S02 --line Add:249@" + upstream.ClientGoVersion: "queue.go#L249",
		"S02 --line Add:230":                             "queue.go#L249",
		"S02 --code --animate --from 1 --to 2":           "Typed.Get",
		"waiting-loop --func waitingLoop":                "delaying_queue.go",
		"status-loop --func reconcileHandler":            upstream.ControllerRuntime.Version,
	} {
		words := clitest.WellFormed(t, renderOut(t, "", args))
		for _, want := range []string{want, "The Kubernetes Authors", upstream.LicenceURL} {
			if !strings.Contains(words, want) {
				t.Errorf("render %s lacks %q", args, want)
			}
		}
	}
	for _, args := range []string{"S02", "S02 --format html --code=false"} {
		if strings.Contains(renderOut(t, "", args), "Typed.") {
			t.Errorf("render %s has a listing", args)
		}
	}
}

func TestALineHasItsOwnDiagram(t *testing.T) {
	diagramAt := func(line string) string {
		_, body, _ := strings.Cut(renderOut(t, "", "S02 --step 1 --line Typed.Add:"+line), "</desc>")
		diagram, _, _ := strings.Cut(body, "Typed.Add")
		return diagram
	}
	if diagramAt("245") == diagramAt("249") || diagramAt("249") != diagramAt("250") {
		t.Error("want the diagram to change at the line that queues the key, and not at the next one")
	}
}

func TestAnAuthorsNoteChoosesTheStepAndStaysText(t *testing.T) {
	const note = "<b>mine</b> & more"
	svg := renderOut(t, "id: x\n\nAdd a\n@@note Typed.Add:245 "+note+"\nAdd b\n", "- --func Add")
	if !strings.Contains(clitest.WellFormed(t, svg), note) {
		t.Error("the image lacks the note")
	}
}

func TestAnAnimationHasAFrameForEachLine(t *testing.T) {
	for width, isBeside := range map[int]bool{700: false, 701: true} {
		g, err := gif.DecodeAll(strings.NewReader(renderOut(t, "", fmt.Sprint("S02 --code --from 3 --to 3 --cut --format gif --layout wide --width ", width))))
		if err != nil {
			t.Fatal(err)
		}
		const lines = 7
		if len(g.Image) != lines+1 || isBeside != (g.Config.Width > g.Config.Height) {
			t.Errorf("got %d frames of %d × %d, want %d; beside: %t", len(g.Image), g.Config.Width, g.Config.Height, lines+1, isBeside)
		}
	}
}

func TestListingFlagsExplainTheirErrors(t *testing.T) {
	for args, want := range map[string]string{
		"S02 --func waitinLoop":                  "waitingLoop",
		"S02 --func waitingLoop":                 "these functions run: Typed.Add, Typed.Done, Typed.Get",
		"S02 --func Done --step 1":               "it does not run in step 1; these steps run it:",
		"S02 --func Done --to 2 --animate":       "it does not run in steps 0 to 2",
		"two-fifos --func DeltaFIFO.Pop":         "use --engine classic",
		"indexer --func DeltaFIFO.Pop":           "engines: classic",
		"S02 --line 245":                         "expected a function and a line",
		"S02 --line Typed.Add:9":                 "Typed.Add has lines 246 to 270",
		"S02 --line Typed.Add:231":               "choose one of 228, 229, 230, 233",
		"S02 --line Typed.Add:245 --animate":     "only to a single image",
		"S02 --line Typed.Add:245 --format html": "add #line=Typed.Add:245",
		"S02 --func Add --code=false":            "cannot be used with --code=false",
		"S02 --code --sheet":                     "no room for listings",
		"sample --finding 1 --code":              "--code cannot be used with --finding",
	} {
		if code, _, stderr := command(t, "", strings.Fields("render -o - "+args)...); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d %s, want %q", args, code, stderr, want)
		}
	}
}

func TestControlLoopShowsItsOwnReconcile(t *testing.T) {
	const scenario = `object ConfigMap a
controller site {
  For ConfigMap
  Reconcile {
    Create Pod name=name
  }
}
start
run until idle
`
	wantIn(t, scenario, "--code", 0, "SiteReconciler.Reconcile: r.Create(")
	if strings.Contains(wantIn(t, scenario, "--code --animate", 0, "site_controller.go"), "The Kubernetes Authors") {
		t.Error("the author's code has the library's copyright")
	}
	wantIn(t, scenario, "--func reconcileHandler", 0, "reconcileHandler", "The Kubernetes Authors")
}
