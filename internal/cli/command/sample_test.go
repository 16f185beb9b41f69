package command

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// expect runs command lines. Each value is the exit code, a space and a part of the output.
func expect(t *testing.T, lines map[string]string) {
	t.Helper()
	for line, want := range lines {
		code, stdout, stderr := command(t, "", strings.Fields(line)...)
		if fmt.Sprint(code) != want[:1] || !strings.Contains(stdout+stderr, want[2:]) {
			t.Errorf("%s: got %d %.600s%s, want %s", line, code, stdout, stderr, want)
		}
	}
}

func TestSampleWorksWhereverARecordingDoes(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("KUBECONFIG", "missing")
	expect(t, map[string]string{
		"analyze sample":                    "0 informerscope why sample ",
		"analyze sample --fail-on hot-loop": "1 [hot-loop]",
		"why sample":                        "0 _controller.go",
		"why sample nothing":                `1 "nothing"`,
		"export sample -o -":                "0 informerscope-trace",
		"render sample --finding 1 -o -":    "0 <svg",
		"play sample --trace t.jsonl":       "0 ",
		"check sample":                      "1 informerscope open sample",
		"__complete why sample s":           "0 shop/web",
		// A custom resource can have the kind Sample.
		"why sample/web":               "1 not an object in a cluster",
		"why sample web --context dev": "1 not an object in a cluster",
	})
	if err := os.WriteFile("sample", []byte("apiVersion: v1\nkind: Pod\nmetadata: {name: mine}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	expect(t, map[string]string{"why sample": "0 Pod mine"})
}

func TestCompletionOffersSample(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("KUBECONFIG", "missing")
	for _, name := range []string{"analyze", "why", "export", "open", "play", "render"} {
		expect(t, map[string]string{"__complete " + name + " samp": "0 sample\tbuilt-in recording\n:4\n"})
	}
	expect(t, map[string]string{"__complete render sample --finding 1": "0 1\tshop/web reconciles itself"})

	// The sample hides neither lessons nor files.
	if err := os.WriteFile("saved.jsonl", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	expect(t, map[string]string{
		"__complete play sa":    "0 different pod\nsample\t",
		"__complete analyze sa": "0 ShellCompDirectiveDefault",
	})
}
