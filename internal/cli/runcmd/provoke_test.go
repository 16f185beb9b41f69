//go:build recorder && unix

package runcmd

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

func TestProvoke(t *testing.T) {
	p := pinned(t).with("provoked")
	p.checkFaults()

	// provoke runs the controller with new servers, and allows the first.
	provoke := func(fault string, reconciles int, command ...string) (stdout, stderr string, code int) {
		first, _ := p.podServer()
		second, _ := p.podServer()
		args := append([]string{"--provoke", fault, "--provoke-server", first}, command...)
		return p.try(runArgs(t.TempDir(), append(args, first, second, fmt.Sprint(reconciles))...)...)
	}
	before, _, _ := strings.Cut(p.read("testdata/provoked/main.go"), "// the call site")
	site := fmt.Sprint("provoked/main.go:", strings.Count(before, "\n")+1)
	// The build goes through the wrapper, and the binary stays on disk.
	script := []string{"sh", "-c", `go build -o with-faults ./provoked && ./with-faults "$@"`, "sh"}
	if stdout, stderr, code := provoke("errors@./"+site, 2, script...); code != 0 || strings.Count(stdout, "failed=true") != 1 {
		t.Errorf("the caller of a helper: exit code %d:\n%s%s", code, stdout, stderr)
	}
	for _, c := range []struct {
		fault, want string
		reconciles  int
	}{
		{"errors@main.go:1", "no reconcile wrote from main.go:1; choose one of these call sites:\n  provoked/main.go:", 1},
		{"errors@" + site[len("provoked/m"):], "no reconcile wrote from ain.go:", 1},
		{"stale", "no fault was injected: no controller took a key from a workqueue", 0},
	} {
		if stdout, stderr, code := provoke(c.fault, c.reconciles, "./with-faults"); code != 1 || !strings.Contains(stderr, c.want) || strings.Contains(stdout, "failed=true") {
			t.Errorf("%s: exit code %d, want 1 and %q:\n%s", c.fault, code, c.want, stderr)
		}
	}

	// Neither a build nor a run inherits a plan, and a binary from build cannot follow one.
	unprovoked := func(name string, command ...string) {
		first, _ := p.podServer()
		second, _ := p.podServer()
		p.env = []string{fmt.Sprintf(`%s={"Faults":[{"Kind":%d}],"Server":%q}`, hookruntime.EnvFaultPlan, hookruntime.FaultErrors, first), hookruntime.EnvRecord + "=" + t.TempDir()}
		if name == "build" {
			p.do("informerscope", "build", "--", "-o", "plain", "./provoked")
		}
		if stdout := p.do(append(command, first, second, "1")...); strings.HasPrefix(stdout, "failed=true") != (name == "control") {
			t.Errorf("%s printed %s", name, stdout)
		}
		p.env = nil
	}
	unprovoked("control", filepath.Join(p.dir, "with-faults"))
	unprovoked("build", filepath.Join(p.dir, "plain"))
	unprovoked("run", runArgs(t.TempDir(), "./with-faults")...)
	for _, text := range []string{"provoker", "injected this error", hookruntime.EnvFaultPlan} {
		if !strings.Contains(p.read(p.dir+"/with-faults"), text) || strings.Contains(p.read(p.dir+"/plain"), text) {
			t.Errorf("%q must be in the provoked binary, and only there", text)
		}
	}
	if _, stderr, code := provoke("errors", 1, "./plain"); code != 1 || !strings.Contains(stderr, "has no fault code") {
		t.Errorf("a binary from build: exit code %d:\n%s", code, stderr)
	}
}

// Package transport imports workqueue, which links the runtime.
func TestFaultCodeRecompilesOnlyTheRuntime(t *testing.T) {
	p := pinned(t).with("tiny")
	list := []string{"go", "list", "-export", "-f={{.Export}}", "k8s.io/client-go/transport", "k8s.io/client-go/informerscope/hookruntime"}
	exports := func(flags ...string) []string {
		stdout, _, _ := p.try(runArgs(t.TempDir(), append(flags, "sh", "-c", `exec "$(go env GOROOT)/bin/go" `+shellCommand(list[1:]))...)...)
		return strings.Fields(stdout)
	}
	if plain, provoked := exports(), exports("--provoke=stale"); len(plain) != 2 || len(provoked) != 2 || plain[0] != provoked[0] || plain[1] == provoked[1] {
		t.Errorf("got the archives %q and %q", plain, provoked)
	}
}
