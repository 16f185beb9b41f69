package analyze

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const sampleRecording = "../../../web/samples/operator.rec"

func TestSourceIsPrintedAndExportedOnlyOnRequest(t *testing.T) {
	const line = "return r.Create(ctx, pod) // BUG stale-read"
	dir, empty := t.TempDir(), t.TempDir()
	plain, carried := filepath.Join(dir, "plain.jsonl"), filepath.Join(dir, "carried.jsonl")
	for _, c := range []struct {
		args       []string
		code       int
		want, none string
	}{
		{[]string{"export", sampleRecording, "-o", "-"}, 0, "pool_controller.go", "BUG"},
		{[]string{"export", sampleRecording, "-o", "-", "--anonymise"}, 0, "informerscope-trace", "BUG"},
		{[]string{"export", sampleRecording, "-o", plain}, 0, "Wrote", "source code"},
		{[]string{"analyze", plain}, 0, line, "pool_controller.go:89 was not found"}, // the test runs in the module
		{[]string{"analyze", plain, "--source", empty}, 0, "was not found", line},
		{[]string{"export", plain, "-o", carried, "--source", "../../../examples"}, 0, "contains the source code", "has none"},
		{[]string{"analyze", carried, "--source", empty}, 0, line, "pool_controller.go:89 was not found"},
		{[]string{"export", plain, "-o", carried, "--source", empty}, 0, "has none of the recorded source files", "contains the source"},
		{[]string{"export", plain, "-o", "-", "--source", dir, "--anonymise"}, 2, "cannot be used with --anonymise", "informerscope-trace"},
		{[]string{"analyze", plain, "--source", filepath.Join(dir, "typo")}, 2, "typo", line},
		{[]string{"export", plain, "-o", filepath.Join(dir, "report.html")}, 1, "needs the web app", "Wrote"},
	} {
		code, stdout, stderr := run(t, "", c.args...)
		if out := stdout + stderr; code != c.code || !strings.Contains(out, c.want) || strings.Contains(out, c.none) {
			t.Errorf("%q: got %d, want %d with %q and without %q:\n%.3000s", c.args, code, c.code, c.want, c.none, out)
		}
	}
	if files, _ := os.ReadDir(dir); len(files) != 3 { // one is the first carried.jsonl
		t.Errorf("a failed export left a file: %v", files)
	}
}
