//go:build trials

package trials

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
)

// run records a command in examples/ and returns the recording.
func (t Trial) run(command ...string) string {
	dir := filepath.Join(t.ArtifactDir(), "rec")
	t.Do(t.examples(), t.Informerscope, append([]string{"run", "--serve=false", "-o", dir, "--"}, command...)...)
	return dir
}

// failsOn checks that analyze would fail a CI job, and returns its output.
func (t Trial) failsOn(dir string, kind analysis.Kind) string {
	cmd := exec.Command(t.Informerscope, "analyze", dir, "--fail-on", string(kind))
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != 1 || !strings.Contains(string(out), string(kind)) {
		t.Errorf("%v: got %v, want exit status 1:\n%s", cmd, err, out)
	}
	return string(out)
}

func TestGuide(test *testing.T) {
	t := New(test)
	for name, command := range map[string][]string{
		"go run":   {"go", "run", "./operator", "-bug", "hot-loop", "-duration", "10s"},
		"make run": {"make", "run", "ARGS=-bug hot-loop -duration 10s"},
		"envtest":  {"go", "test", "-vet=off", "./operator", "-bug", "hot-loop"},
	} {
		t.Run(name, func(t Trial) {
			dir := t.run(command...)
			out, a := t.failsOn(dir, rules.HotLoop.Kind), t.checkRecording(dir)
			if !t.pointsToBug(a, rules.HotLoop.Kind) {
				t.Fatalf("no finding points to the bug:\n%s", out)
			}
			guide, err := os.ReadFile(filepath.Join(t.Root, "docs", "guides", "debug-controller.md"))
			t.Must(err)
			if site := a.Site(rules.Find(a)[0].Site); !strings.Contains(out, site) || !bytes.Contains(guide, []byte(site)) {
				t.Errorf("the guide and this output must both name %s:\n%s", site, out)
			}
		})
	}
	for _, fault := range []string{"stale", "errors"} {
		t.Run("healthy under "+fault, func(t Trial) {
			t.Do(".", t.Informerscope, "analyze", t.provoke(fault, ""), "--fail-on", "all")
		})
	}
	t.Run("healthy envtest", func(t Trial) {
		dir := t.run("go", "test", "-vet=off", "./operator")
		if len(t.checkRecording(dir).Reconciles) < 10 {
			t.Error("the test's reconciles are missing")
		}
		t.Do(".", t.Informerscope, "analyze", dir, "--fail-on", "all")
	})
}
