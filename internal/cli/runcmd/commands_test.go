//go:build recorder && unix

package runcmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func TestToolsThatBuild(t *testing.T) {
	for _, command := range []string{"go run ./runner run ./tiny a", "go tool runner run ./tiny a", "go -C tiny tool runner run . a", "make -s run", "make -s tool"} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			p := pinned(t).with("tiny").with("runner")
			p.do("go", "mod", "edit", "-tool=example.com/operator/runner")
			p.write("Makefile", "run:\n\tgo run -C tiny ../runner run . a\ntool:\n\tgo tool example.com/operator/runner run ./tiny a\n")
			_, names := p.record(strings.Fields(command)...)
			p.wantKeys(names, "a")
		})
	}
}

func TestBuildAroundAnyCommand(t *testing.T) {
	p := pinned(t).with("tiny")
	p.write("Makefile", "build:\n\tgo build -o manager ./tiny\nnothing:\nfail:\n\tfalse\n")
	for _, c := range []struct {
		args, want string
		code       int
	}{
		{"make nothing", "the binary may not record", 0},
		{"make fail", "Error 1", 2},
		{"make build", "to record, start the binary", 0},
	} {
		if _, stderr, code := p.try(strings.Fields("informerscope build -- " + c.args)...); code != c.code || !strings.Contains(stderr, c.want) {
			t.Errorf("%s: exit %d with %q, want %q", c.args, code, stderr, c.want)
		}
	}
	_, names := p.record("./manager", "a")
	p.wantKeys(names, "a")
}

func TestGoFlagsThatNeedCare(t *testing.T) {
	p := pinned(t).with("tiny")
	p.write("tiny/main_test.go", `package main; import "testing"; func Test(*testing.T) { add("a") }`)
	if _, stderr, code := p.try(runArgs(t.TempDir(), "go", "test", "-vet", "off", "./tiny")...); code != 0 || strings.Contains(stderr, "vets") {
		t.Errorf("-vet=off: exit %d with %q", code, stderr)
	}

	p.env = []string{"GOCACHE=" + t.TempDir()}
	if _, stderr, code := p.try("informerscope", "build", "--", "-n", "-o", "manager", "./tiny"); code != 0 || strings.Contains(stderr, "informerscope: compil") || strings.Contains(stderr, "to record") {
		t.Errorf("-n: exit %d with %.400q", code, stderr)
	}

	p.env = []string{"GOFLAGS=-mod=mod"}
	p.do("go", "mod", "edit", "-droprequire=k8s.io/utils")
	_, names := p.record("go", "run", "./tiny", "a")
	p.wantKeys(names, "a")
	if text := p.read(p.dir + "/go.mod"); !strings.Contains(text, "k8s.io/utils") || strings.Contains(text, "instrumented") {
		t.Errorf("-mod=mod left this go.mod:\n%s", text)
	}
}

func TestUnusableDirectory(t *testing.T) {
	p, readOnly, deleted := project{TB: t, dir: t.TempDir()}, t.TempDir(), t.TempDir()
	p.must(os.Chmod(readOnly, 0o500))
	if os.Geteuid() == 0 {
		readOnly = "/proc" // root ignores the mode
	}
	if stdout, stderr, code := p.try(runArgs(readOnly, "echo", "started")...); code != 1 || stdout != "" || !strings.Contains(stderr, "cannot write the recording to "+readOnly) {
		t.Errorf("read-only: exit %d with %q and %q", code, stdout, stderr)
	}
	if _, stderr, code := p.try(runArgs(deleted, "rmdir", deleted)...); code != 1 || !strings.Contains(stderr, "was deleted while the command ran") {
		t.Errorf("deleted: exit %d with %q", code, stderr)
	}
}

func TestVariablesAreTheDefaultsOfFlags(t *testing.T) {
	for _, c := range []struct{ variable, flag, want string }{
		{"INFORMERSCOPE_VALUES=1", "--", "true 256"},
		{"INFORMERSCOPE_VALUES=1", "--values=false", "false 256"},
		{"INFORMERSCOPE_MAX_MB=7", "--", "false 7"},
		{"INFORMERSCOPE_VALUES=please", "--", `INFORMERSCOPE_VALUES="please" is not a valid value`},
	} {
		p := project{TB: t, dir: t.TempDir(), env: []string{c.variable}}
		if stdout, stderr, _ := p.try(runArgs(t.TempDir(), c.flag, "sh", "-c", "echo $INFORMERSCOPE_VALUES $INFORMERSCOPE_MAX_MB")...); !strings.Contains(stdout+stderr, c.want) {
			t.Errorf("%s %s: got %q and %q, want %q", c.variable, c.flag, stdout, stderr, c.want)
		}
	}
}

func TestUntestedLibrariesAreRecordedWithANotice(t *testing.T) {
	p := pinned(t).with("tiny")
	p.do("go", "mod", "vendor")
	goMod, vendored := p.read(p.dir+"/go.mod"), p.read(p.dir+"/vendor/modules.txt")
	const current, fork = "k8s.io/client-go " + upstream.MinimumClientGo, "k8s.io/client-go " + upstream.MinimumClientGo + " => example.com/fork v1.0.0"
	expect := func(notice string) {
		t.Helper()
		dir := t.TempDir()
		if _, stderr, code := p.try(runArgs(dir, "go", "run", "./tiny", "a")...); code != 0 || !strings.Contains(stderr, notice) {
			t.Errorf("exit %d with %q, want %q", code, stderr, notice)
		}
		p.wantKeys(segments(dir), "a")
	}
	p.write("go.mod", strings.Replace(goMod, current, "k8s.io/client-go v0.99.0-rc.1", 1))
	p.write("vendor/modules.txt", strings.Replace(vendored, current, "k8s.io/client-go v0.99.0-rc.1", 1))
	expect("v0.99.0-rc.1 is untested")

	p.write("go.mod", goMod+"replace "+fork+"\n")
	p.write("vendor/modules.txt", strings.Replace(vendored, current, fork, 1))
	expect("example.com/fork v1.0.0 is a fork, which is untested")

	p.must(os.RemoveAll(filepath.Join(p.dir, "vendor")))
	p.write("go.mod", goMod)
	p.trimControllerRuntime()
	p.write("trimmed/pkg/internal/controller/controller.go", "package controller")
	expect("lacks a hook point")
}
