//go:build recorder && unix

package runcmd

import (
	"bufio"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func TestReplayEqualsRealQueue(t *testing.T) {
	p := pinned(t).with("queue")
	p.checkQueueReplay()
	p.trimControllerRuntime()
	p.checkQueueReplay("-tags=priority")
}

func TestReplayEqualsRealInformer(t *testing.T) {
	pinned(t).with("informer").checkInformerReplay("shared", "atomic")
}

// listing changes if any file of the project does.
func (p project) listing() (files []string) {
	p.must(fs.WalkDir(os.DirFS(p.dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			info, _ := entry.Info()
			name = fmt.Sprint(name, info.Size(), info.ModTime())
		}
		files = append(files, name)
		return err
	}))
	return files
}

func (p project) wantKeys(names []string, want ...string) {
	p.Helper()
	var got []string
	for _, name := range names {
		rec := p.load(name)
		for _, e := range events(rec, trace.QueueAdd) {
			got = append(got, rec.Text(e.Key))
		}
		if info, _ := os.Stat(name); info.Mode().Perm() != 0o600 {
			p.Errorf("%s has mode %v", name, info.Mode())
		}
	}
	p.compare("recorded keys", got, want, true)
}

// forkClientGo replaces client-go by a directory with only its workqueue.
func (p project) forkClientGo() {
	dir := strings.TrimSpace(p.do("go", "list", "-m", "-f={{.Dir}}", "k8s.io/client-go"))
	p.write("staging/go.mod", p.read(dir+"/go.mod"))
	p.must(os.CopyFS(p.dir+"/staging/util/workqueue", os.DirFS(dir+"/util/workqueue")))
	p.do("go", "mod", "edit", "-replace=k8s.io/client-go=./staging")
}

func TestBuildModes(t *testing.T) {
	for name, setUp := range map[string]func(p *project) (command string){
		"mod=mod": func(*project) string { return "go run -mod=mod ./tiny a" },
		"modfile": func(p *project) string {
			p.must(os.Rename(p.dir+"/go.mod", p.dir+"/other.mod"))
			p.must(os.Rename(p.dir+"/go.sum", p.dir+"/other.sum"))
			p.write("go.mod", "module empty\n")
			return "go -C tiny run -modfile=../other.mod . a"
		},
		"workspace": func(p *project) string {
			p.do("go", "mod", "edit", "-replace=k8s.io/client-go=k8s.io/client-go@"+upstream.MinimumClientGo)
			p.do("go", "work", "init", ".")
			p.do("go", "list", "-deps", "./tiny")
			return "go run ./tiny a"
		},
		"replace with a version": func(p *project) string {
			p.do("go", "mod", "edit", "-replace=k8s.io/client-go@"+upstream.MinimumClientGo+"=k8s.io/client-go@"+upstream.MinimumClientGo)
			return "go run ./tiny a"
		},
		"replace with a directory": func(p *project) string {
			p.forkClientGo()
			return "go run ./tiny a"
		},
		"vendor": func(p *project) string {
			p.do("go", "mod", "vendor")
			p.env = []string{"GOPROXY=off"}
			return "go run ./tiny a"
		},
		"symlink and user overlay": func(p *project) string {
			p.must(os.Symlink(p.dir, p.dir+" link"))
			p.dir += " link"
			p.must(os.Rename(p.dir+"/tiny/main.go", p.dir+"/main.txt"))
			p.write("overlay.json", `{"Replace":{"tiny/main.go":"main.txt"}}`)
			return "go run -overlay overlay.json ./tiny a"
		},
		"repeated test": func(p *project) string {
			p.write("tiny/main_test.go", `package main; import "testing"; func Test(*testing.T) { add("a") }`)
			p.record("go", "test", "-vet=off", "./...")
			return "go test -vet=off ./..."
		},
		"go by its full path": func(p *project) string {
			path, err := exec.LookPath("go")
			p.must(err)
			p.write("run.sh", fmt.Sprintf("'%s' run ./tiny a", path))
			return "sh run.sh"
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := pinned(t).with("tiny")
			command := setUp(&p)
			before := p.listing()
			_, names := p.record(strings.Fields(command)...)
			p.wantKeys(names, "a")
			p.compare("files", p.listing(), before, false)
		})
	}
}

func TestMakefile(t *testing.T) {
	p := pinned(t).with("tiny")
	p.write("tool/go.mod", "module example.com/tool\n")
	p.write("tool/main.go", "package main; func main() {}")
	p.write("Makefile", `run:
	cd tool && go run .
	go fmt ./...
	go list -m k8s.io/client-go
	go mod vendor
	GOFLAGS=-mod=readonly go run ./tiny a
`)
	stdout, names := p.record("make", "-s", "--no-print-directory", "run") // an outer make can ask for those lines
	p.wantKeys(names, "a")
	if stdout != "k8s.io/client-go "+upstream.MinimumClientGo+"\n" || strings.Contains(p.read(p.dir+"/vendor/modules.txt")+fmt.Sprint(p.listing()), "informerscope") {
		t.Errorf("the hooks leaked into go list or the vendor directory; output %q", stdout)
	}
}

func TestProcessLifetime(t *testing.T) {
	p := pinned(t).with("tiny")
	p.do("informerscope", "build", "--", "-o", "manager", "./tiny")
	for how, want := range map[string]int{"panic": 2, "kill": 137, "echo": 7} {
		dir := t.TempDir()
		cmd := p.command(runArgs(dir, "./manager", how)...)
		cmd.Stdin = strings.NewReader("input")
		if out, _ := cmd.Output(); cmd.ProcessState.ExitCode() != want || how == "echo" && string(out) != "input" {
			t.Errorf("%s: %v with output %q, want %d", how, cmd.ProcessState, out, want)
		}
		p.wantKeys(segments(dir), how)
		if strings.Contains(p.read(segments(dir)[0]), "\x00") {
			t.Errorf("%s: the segment was not trimmed", how)
		}
	}
	for signal, want := range map[os.Signal][]string{syscall.SIGINT: {"wait", "interrupt"}, syscall.SIGTERM: {"wait", "terminated"}, syscall.SIGKILL: {"wait"}} {
		dir := t.TempDir()
		p.env = []string{"TMPDIR=" + t.TempDir()}
		cmd := p.command(runArgs(dir, "sh", "-c", "./manager wait; true")...)
		stdout, err := cmd.StdoutPipe()
		p.must(err)
		p.must(cmd.Start())
		_, err = bufio.NewReader(stdout).ReadString('\n')
		p.must(err)
		p.must(cmd.Process.Signal(signal))
		_, err = io.ReadAll(stdout) // until the controller has exited too
		p.must(err)
		_ = cmd.Wait()
		p.wantKeys(segments(dir), want...)
	}
}

// A finding of the first run would otherwise look as if a fix had failed.
func TestASecondRunSaysThatTheSummaryIncludesTheFirst(t *testing.T) {
	p, dir := pinned(t).with("tiny"), t.TempDir()
	p.do("informerscope", "build", "--", "-o", "manager", "./tiny")
	for run, want := range []bool{false, true} {
		_, stderr, _ := p.try(runArgs(dir, "./manager", "echo")...)
		_, afterSummary, found := strings.Cut(stderr, "summary of")
		if !found || strings.Contains(afterSummary, "include earlier runs") != want {
			t.Errorf("run %d printed:\n%s", run+1, stderr)
		}
	}
}

func TestErrorsNameTheCause(t *testing.T) {
	for want, setUp := range map[string]func(p project) (command string){
		"no go.mod": func(p project) string {
			p.must(os.Remove(p.dir + "/go.mod"))
			return "go run ./tiny"
		},
		"nothing was recorded: this module does not use k8s.io/client-go": func(p project) string {
			p.write("go.mod", "module empty\n")
			return "true"
		},
		"has nothing to record": func(p project) string {
			p.write("tiny/main.go", "package main; func main() {}")
			return "go run ./tiny"
		},
		"k8s.io/client-go v0.26.0 is not supported": func(p project) string {
			p.write("go.mod", "module old\ngo 1.20\nrequire k8s.io/client-go v0.26.0\n")
			p.write("vendor/modules.txt", "# k8s.io/client-go v0.26.0\n## explicit\nk8s.io/client-go/util/workqueue\n")
			p.write("vendor/k8s.io/client-go/util/workqueue/queue.go", "package workqueue")
			return "true"
		},
		upstream.MinimumClientGo + " => ./staging, which is a fork": func(p project) string {
			p.forkClientGo()
			p.write("staging/util/workqueue/queue.go", "package workqueue")
			return "go run ./tiny"
		},
		"-coverpkg=k8s.io/... includes k8s.io/client-go/": func(project) string { return "go test -coverpkg=./...,k8s.io/... ./tiny" },
		"does not compile with the hooks": func(p project) string {
			p.forkClientGo()
			const name = "staging/util/workqueue/queue.go"
			p.write(name, strings.ReplaceAll(p.read(p.dir+"/"+name), "dirty", "pending"))
			return "go run ./tiny"
		},
		"no instrumented program used an informer": func(project) string { return "true" },
		"executable file not found":                func(project) string { return "no-such-command" },
	} {
		p, dir := pinned(t).with("tiny"), filepath.Join(t.TempDir(), "rec")
		if _, stderr, code := p.try(runArgs(dir, strings.Fields(setUp(p))...)...); code != 1 || !strings.Contains(stderr, want) {
			t.Errorf("exit %d with %q, want %q", code, stderr, want)
		}
		if _, err := os.Stat(dir); err == nil {
			t.Errorf("%s: an empty recording remains", want)
		}
	}
}

func TestBuildErrorsPassThrough(t *testing.T) {
	for name, text := range map[string]string{"tiny/bad.go": "package main; var _ int = missing", "tiny/import.go": `package main; import _ "example.com/absent"`, "go.mod": "modul x"} {
		p := pinned(t).with("tiny")
		p.write(name, text)
		_, want, _ := p.try("go", "run", "./tiny")
		if _, got, code := p.try(runArgs(t.TempDir(), "go", "run", "./tiny")...); code != 1 || strings.Count("\n"+got, "\n"+want) != 1 {
			t.Errorf("exit %d with %q, want %q", code, got, want)
		}
	}
}
