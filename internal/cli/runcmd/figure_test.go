//go:build recorder && unix

package runcmd

import (
	"bufio"
	"encoding/base64"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/internal/testing/figuretext"
)

func TestFiguresShowWhatTheProgramGot(t *testing.T) {
	p := pinned(t).with("figures")
	for _, name := range []string{"queue", "workers", "retries", "limiter", "limiters", "index", "fifo", "plainfifo", "informer", "fake"} {
		t.Run(name, func(t *testing.T) { project{TB: t, dir: p.dir}.checkFigure(name) })
	}
}

func TestFigureFollowsAFilter(t *testing.T) {
	p := pinned(t).with("figures")
	p.checkFigure("filter")
	var got []string
	for _, step := range figuretext.Steps(p.figure()) {
		if field, _, isHandler := strings.Cut(step.Line, "Func: "); isHandler {
			got = append(got, field+" "+step.Result)
		}
	}
	p.compare("handlers", got, []string{"Filter rejects cart", "Add OnAdd(cart)", "Filter accepts cart", "Delete OnDelete(cart)"}, false)
}

func TestFiguresInBuildModes(t *testing.T) {
	p := pinned(t).with("figures")
	p.checkFigure("workers", "-race")
	p.checkFigure("queue", "-trimpath")
	want := figuretext.Steps(p.figure())
	p.do(figureArgs("go", "test", "./figures/queue")...)
	sameCall := func(a, b figuretext.Step) bool { return a.Line == b.Line && a.Result == b.Result && a.Into == b.Into }
	if got := figuretext.Steps(p.figure()); !slices.EqualFunc(got, want, sameCall) {
		t.Errorf("a test has the steps %+v, and the program has %+v", got, want)
	}
	p.do("go", "mod", "vendor")
	p.checkFigure("queue")
}

func TestFigureOnTheOldestVersion(t *testing.T) {
	p := supported[0].project(t).with("figures")
	p.do("go", "list", "-mod=mod", "-deps", "./figures/queue")
	p.checkFigure("queue")
	if strings.Contains(p.figure(), "Step into") {
		t.Error("the figure leads into the listings of another version")
	}
	p.do("go", "list", "-mod=mod", "-deps", "./figures/plainfifo")
	p.checkFigure("plainfifo")
}

func TestFigureOfAProgramThatEndsBadly(t *testing.T) {
	p := pinned(t).with("figures")
	p.env = []string{"CGO_ENABLED=0"} // with cgo, Go does not detect a deadlock
	p.write("run.sh", `go build -o endings ./figures/endings && exec ./endings "$1"`)
	for ending, want := range map[string]struct {
		code          int
		caption, line string
	}{
		"panic":    {2, "The program panics. interface conversion", "_ = key.(int)"},
		"deadlock": {2, "The program deadlocks.", "q.Get()"},
		"exit":     {7, "The command fails.", ""},
		"many":     {0, "The figure ends at step 199", "q.Add(i)"},
	} {
		_, stderr, code := p.try(figureArgs("sh", "run.sh", ending)...)
		steps := figuretext.Steps(p.figure())
		last := steps[len(steps)-1]
		if code != want.code || !strings.Contains(last.Caption, want.caption) || last.Line != want.line {
			t.Errorf("%s: exit %d and %+v, want %+v\n%s", ending, code, last, want, stderr)
		}
	}
}

func TestFigureAfterCtrlC(t *testing.T) {
	p := pinned(t).with("figures")
	cmd := p.command(figureArgs("go", "run", "./figures/endings", "hang")...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	stdout, err := cmd.StdoutPipe()
	p.must(err)
	p.must(cmd.Start())
	_, err = bufio.NewReader(stdout).ReadString('\n')
	p.must(err)
	p.must(syscall.Kill(-cmd.Process.Pid, syscall.SIGINT))
	if cmd.Wait() == nil {
		t.Error("the exit code is 0")
	}
	steps := figuretext.Steps(p.figure())
	if last := steps[len(steps)-2:]; last[0].Line+" "+last[0].Result != "go q.Get() W1: waits" || last[1].Caption != "The program is interrupted here." {
		t.Errorf("the figure ends with %+v", last)
	}
}

func TestEarlierFigureIsKeptIfThereIsNothingToDraw(t *testing.T) {
	p := pinned(t).with("figures")
	const earlier = "<!doctype html>\n" + `<meta name="generator" content="Informerscope">`
	p.write("figure.html", earlier)
	p.write("broken/main.go", "package main\nfunc main() { tea() }\n")
	for command, want := range map[string]string{
		"go run ./broken":                "undefined: tea",
		"go run ./figures/endings early": "the program called no workqueue",
	} {
		_, stderr, code := p.try(figureArgs(strings.Fields(command)...)...)
		isExplained := strings.Contains(stderr, want) && strings.Contains(stderr, "figure.html is unchanged")
		if code != 1 || !isExplained || p.figure() != earlier {
			t.Errorf("%s: exit %d with %q", command, code, stderr)
		}
	}
}

func TestSecretStaysOutOfTheFigureAndItsRecording(t *testing.T) {
	const password = "hunter2"
	p := pinned(t).with("figures")
	p.env = []string{"PASSWORD=" + password}
	if _, stderr, _ := p.try(figureArgs("go", "run", "./figures/secret")...); !strings.Contains(p.figure(), "data.copy") {
		t.Fatalf("the figure lacks steps: %s", stderr)
	}
	p.must(filepath.WalkDir(p.dir, func(name string, entry fs.DirEntry, err error) error {
		if isSource := filepath.Base(name) == "main.go"; err != nil || entry.IsDir() || isSource {
			return err
		}
		if text := p.read(name); strings.Contains(text, password) || strings.Contains(text, base64.RawStdEncoding.EncodeToString([]byte(password))) {
			t.Errorf("%s has the password", name)
		}
		return nil
	}))
}

func TestOnlyAFigureRecordsCalls(t *testing.T) {
	p := pinned(t).with("figures")
	_, names := p.record("go", "run", "./figures/queue")
	if _, err := os.Stat(filepath.Join(filepath.Dir(names[0]), hookruntime.CallsFile)); err == nil {
		t.Error("an ordinary recording lists the calls")
	}
	_, stderr, _ := p.try(runArgs(t.TempDir(), "go", "run", "./figures/index")...)
	if !strings.Contains(stderr, "nothing was recorded") || !strings.Contains(stderr, "--figure") {
		t.Errorf("an ordinary run of an Indexer says %q", stderr)
	}
}

func TestWrongFigureFlagsStopBeforeTheCommand(t *testing.T) {
	p := project{TB: t, dir: t.TempDir()}
	for flags, want := range map[string]string{
		"--figure a.txt":            "name a file that ends in",
		"--figure a.html --open":    "--open cannot be used with --figure",
		"--figure a.html --lang xx": "xx",
		"--lang zh":                 "--lang needs --figure",
	} {
		stdout, stderr, code := p.try(strings.Fields("informerscope run " + flags + " -- echo started")...)
		if code != 2 || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit %d with %q and %q", flags, code, stdout, stderr)
		}
	}
}
