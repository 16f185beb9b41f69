//go:build trials

package trials

import (
	"bytes"
	"compress/gzip"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/rules"
)

var sample = flag.String("sample", "", "absolute path to write the web app's sample recording to")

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
	t.Run("healthy envtest", func(t Trial) {
		dir := t.run("go", "test", "-vet=off", "./operator")
		if len(t.checkRecording(dir).Reconciles) < 10 {
			t.Error("the test's reconciles are missing")
		}
		t.Do(".", t.Informerscope, "analyze", dir, "--fail-on", "all")
	})
}

func TestWriteSample(test *testing.T) {
	if *sample == "" {
		test.Skip("make sample-recording runs this test")
	}
	t := New(test)
	// With a running cluster, the recording does not begin with the wait for one.
	kubeconfig := t.Cluster().AdminKubeconfig
	t.Setenv("KUBECONFIG", kubeconfig)
	a := t.checkRecording(t.run("go", "run", "./operator", "-context", t.contextOf(kubeconfig), "-bug", "hot-loop,stale-read", "-duration", "20s"))
	if !t.pointsToBug(a, rules.HotLoop.Kind) || !t.pointsToBug(a, rules.StaleRead.Kind) {
		t.Fatal("the recording does not show both bugs")
	}
	// Unlike -trimpath, this needs no second build of every dependency.
	goroot := strings.TrimSpace(t.Do(".", "go", "env", "GOROOT"))
	namespace, _, _ := strings.Cut(a.KeyName(1), "/")
	trim := strings.NewReplacer(t.Root+"/", "", goroot+"/src/", "", namespace, "shop")
	trimmed := a.Rec.Rewrite(func(role, text string) string {
		if text = trim.Replace(text); filepath.IsAbs(text) {
			t.Fatalf("the %s %q is a path of this machine", role, text)
		}
		return text
	})
	var file bytes.Buffer
	zip, _ := gzip.NewWriterLevel(&file, gzip.BestCompression) // the level is valid
	t.Must(trimmed.WriteJSON(zip))
	t.Must(zip.Close())
	if file.Len() > 300_000 {
		t.Fatalf("the sample has %d bytes; record for a shorter time", file.Len())
	}
	t.Must(os.WriteFile(*sample, file.Bytes(), 0o644))
}
