// Package trials tests the recorder end to end: the informerscope binary records the examples and
// third-party controllers against a real kube-apiserver. Only tests import it.
//
// Tests with the build tag cluster run in CI. Those with the tag trials have their own Make targets.
package trials

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
)

// patience limits every wait. It only ends a test that would otherwise hang.
const patience = 3 * time.Minute

var prebuilt = flag.String("informerscope", "", "absolute path of the binary to test (default: build it)")

// Trial is a test that has a checkout and an informerscope binary. Its methods fail the test on an error.
type Trial struct {
	*testing.T
	Root, Informerscope string
}

// New builds the informerscope binary.
func New(test *testing.T) Trial {
	t := Trial{T: test, Informerscope: *prebuilt}
	t.Root = filepath.Dir(strings.TrimSpace(t.Do(".", "go", "env", "GOMOD")))
	if t.Informerscope == "" {
		t.Informerscope = filepath.Join(t.TempDir(), "informerscope")
		t.Do(t.Root, "go", "build", "-ldflags=-s -w", "-o", t.Informerscope, "./cmd/informerscope")
	}
	return t
}

// Run runs a subtest.
func (t Trial) Run(name string, f func(Trial)) bool {
	return t.T.Run(name, func(sub *testing.T) { f(Trial{sub, t.Root, t.Informerscope}) })
}

// Must fails the test if err is not nil.
func (t Trial) Must(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Do runs a command in dir and returns its standard output.
func (t Trial) Do(dir, program string, args ...string) string {
	t.Helper()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", cmd, err, out, &stderr)
	}
	return string(out)
}

// Build builds an instrumented binary of a package of the module in dir, and returns its path.
func (t Trial) Build(dir, pkg string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), filepath.Base(filepath.Join(dir, pkg)))
	t.Do(dir, t.Informerscope, "build", "--", "-ldflags=-s -w", "-o", program, pkg)
	return program
}

// KubernetesModule returns a module that can build pkg with the dependencies and settings of the
// test cluster, so that both share compiled packages.
func (t Trial) KubernetesModule(pkg string) string {
	t.Setenv("CGO_ENABLED", "0")
	dir := t.TempDir()
	t.Must(os.CopyFS(dir, os.DirFS(filepath.Join(t.Root, "tools", "cluster"))))
	t.Do(dir, "go", "list", "-mod=mod", "-deps", pkg)
	return dir
}

// Cluster starts a cluster that stops with the test.
func (t Trial) Cluster(apiServerArgs ...string) *testcluster.Cluster {
	c, err := testcluster.Start(t.Context(), testcluster.Options{Log: t.Output(), APIServerArgs: apiServerArgs})
	t.Must(err)
	t.Cleanup(func() { t.Must(c.Stop()) })
	return c
}

// Recording is a running, instrumented program.
type Recording struct {
	Dir  string
	Kill func() // sends SIGKILL and waits
}

// Record starts an instrumented program. It inherits no environment, so it can find no kubeconfig
// but the given one. With go test -artifacts, the recording and the program's log are kept.
func (t Trial) Record(kubeconfig string, values bool, program string, args ...string) Recording {
	home := t.ArtifactDir()
	dir := filepath.Join(home, "rec")
	log, err := os.Create(filepath.Join(home, "log"))
	t.Must(err)
	defer log.Close()
	cmd := exec.Command(program, args...)
	cmd.Env = []string{"HOME=" + home, "KUBECONFIG=" + kubeconfig, "INFORMERSCOPE_RECORD=" + dir}
	if values {
		cmd.Env = append(cmd.Env, "INFORMERSCOPE_VALUES=true")
	}
	cmd.Stdout, cmd.Stderr = log, log
	t.Must(cmd.Start())
	kill := func() { _, _ = cmd.Process.Kill(), cmd.Wait() } // both fail if it has already ended
	t.Cleanup(func() {
		if kill(); t.Failed() {
			text, _ := os.ReadFile(log.Name())
			t.Logf("the log of %v ends with:\n%s", cmd, text[max(0, len(text)-1500):])
		}
	})
	return Recording{dir, kill}
}

// WaitFor waits until a condition is true.
func (t Trial) WaitFor(what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !condition(); time.Sleep(500 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// Follow waits until a condition is true of a growing recording.
func (t Trial) Follow(dir, what string, condition func(*analysis.Analysis) bool) {
	t.Helper()
	t.WaitFor(what, func() bool {
		r, err := recordings.Open(t.Context(), dir, nil)
		return err == nil && len(r.Processes) > 0 && condition(analysis.Of(r.Processes[0].Recorder))
	})
}

// Analyze opens the recording of one process and checks that no events are missing.
func (t Trial) Analyze(dir string) *analysis.Analysis {
	t.Helper()
	r, err := recordings.Open(t.Context(), dir, nil)
	t.Must(err)
	if len(r.Processes) != 1 {
		t.Fatalf("%s has %d processes, want 1", dir, len(r.Processes))
	}
	a := analysis.Of(r.Processes[0].Recorder)
	if len(a.Gaps) > 0 || r.Processes[0].Skipped > 0 {
		t.Errorf("%s has %d gaps and lacks its first %d events", dir, len(a.Gaps), r.Processes[0].Skipped)
	}
	return a
}
