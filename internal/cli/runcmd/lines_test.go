//go:build recorder && unix

package runcmd

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

// checkLines compares the recorded paths of testdata/lines with the stack traces that it printed.
func (p project) checkLines(stdout string, names []string) *trace.Recorder {
	p.Helper()
	if len(names) != 1 {
		p.Fatalf("recorded %q", names)
	}
	rec := p.load(names...)
	var paths []codepath.Path
	var got []string
	for _, e := range events(rec, trace.QueueDone) {
		path := codepath.Of(rec, e.Seq)
		paths = append(paths, path)
		for _, b := range path.Blocks {
			if b.Func.Name == "sync" && slices.Contains(path.Returns(), b) {
				got = append(got, fmt.Sprintf("returned at %s:%d", filepath.Base(b.Func.File), b.First))
			}
		}
	}
	p.compare("returns", got, []string{"returned at main.go:25", "returned at main.go:23"}, false)
	p.compare("stack traces", regexp.MustCompile("returned at .*").FindAllString(stdout, -1), got, false)
	var functions []string
	for _, f := range paths[0].Funcs() {
		functions = append(functions, f.Name)
		name := "lines/parity/" + filepath.Base(f.File)
		if strings.HasSuffix(f.File, "main.go") {
			name = "lines/main.go"
		}
		if f.Hash != source.Hash([]byte(p.read(p.dir+"/"+name))) {
			p.Errorf("%+v does not match its source", f)
		}
	}
	p.compare("functions", functions, []string{"sync", "IsEven", "half", "here", "work"}, false)
	if fork, _ := codepath.Diverge(paths[1], paths[0]); fork.Line != 22 || !fork.Taken {
		p.Errorf("the paths differ at %+v", fork)
	}
	return rec
}

func TestLinesInBuildModes(t *testing.T) {
	for name, setUp := range map[string]func(p *project) (command string){
		"named file": func(*project) string { return "go run lines/main.go" },
		"vendor": func(p *project) string {
			p.do("go", "mod", "vendor")
			return "go run ./lines"
		},
		"workspace": func(p *project) string {
			p.write("lines/parity/go.mod", "module example.com/parity\ngo 1.26\n")
			p.must(os.Remove(p.dir + "/lines/parity/parity_test.go"))
			p.write("lines/main.go", strings.Replace(p.read(p.dir+"/lines/main.go"), "operator/lines/parity", "parity", 1))
			p.do("go", "work", "init", ".", "./lines/parity")
			return "go run ./lines"
		},
		"go by its full path, and own flags": func(p *project) string {
			p.write("own.sh", `case "$*" in *-N*informerscope.go*) touch "$0.ran";; esac; exec "$@"`)
			p.env = []string{fmt.Sprintf(`GOFLAGS='-toolexec=sh "%s/own.sh"' -gcflags=./...=-N`, p.dir)}
			p.write("run.sh", `"$(go env GOROOT)/bin/go" run ./lines && test -e own.sh.ran`)
			return "sh -e run.sh"
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := pinned(t).with("lines")
			p.checkLines(p.record(strings.Fields(setUp(&p))...))
		})
	}
}

func TestLinesAndTestsWithCoverageAndRaceDetector(t *testing.T) {
	t.Parallel()
	p := pinned(t).with("lines")
	test := strings.Fields("go test -vet=off -v -race -coverprofile=cover.out ./lines/...")
	p.checkLines(p.record(test...))
	with := p.read(p.dir + "/cover.out")
	_, names := p.record(append([]string{"--lines=false"}, test...)...)
	p.compare("coverage", strings.Split(with, "\n"), strings.Split(p.read(p.dir+"/cover.out"), "\n"), true)
	if state, _ := codepath.Lines(p.load(names...)); state != codepath.Off {
		t.Errorf("with --lines=false, the state is %v", state)
	}

	p.env = []string{"FAIL=1"}
	dir := t.TempDir()
	_, stderr, code := p.try(runArgs(dir, test...)...)
	got := describeTests(p.load(segments(dir)...))
	p.compare("tests", got, []string{"TestWeb failed 10 0", "TestWeb/parallel passed 11 0", "TestWeb/skipped skipped 15 0", "TestWeb/fatal failed 17 18"}, false)
	if message := codepath.Tests(p.load(segments(dir)...))[3].Message; message != "planned" {
		t.Errorf("the failure has the message %q", message)
	}
	if _, afterSummary, _ := strings.Cut(stderr, "summary of"); code != 1 || !strings.Contains(afterSummary, "changes timing") || !strings.Contains(afterSummary, "--lines=false") {
		t.Errorf("exit %d with %s", code, stderr)
	}
}

func TestPlainBuildHasNoMarkers(t *testing.T) {
	t.Parallel()
	p := pinned(t).with("lines")
	for _, command := range []string{"informerscope build --", "go build", "informerscope build --lines=false --"} {
		p.do(append(strings.Fields(command), "-o", "manager", "./lines")...)
		if marked := strings.Contains(p.read(p.dir+"/manager"), "_informerscope_mark"); marked != (command == "informerscope build --") {
			t.Errorf("%s: markers %v", command, marked)
		}
	}
}

func TestPackageThatCannotBeRewritten(t *testing.T) {
	t.Parallel()
	p, dir := pinned(t).with("lines"), t.TempDir()
	p.write("lines/parity/clash.go", "package parity; var _informerscope_mark int")
	_, stderr, code := p.try(runArgs(dir, "go", "run", "./lines")...)
	_, skipped := codepath.Lines(p.load(segments(dir)...))
	if code != 0 || !strings.Contains(stderr, "this package is built unchanged") || !slices.Equal(skipped, []string{"example.com/operator/lines/parity"}) {
		t.Errorf("exit %d without %q:\n%s", code, skipped, stderr)
	}
}

func TestGinkgoSpecs(t *testing.T) {
	t.Parallel()
	p, dir := pinned(t).with("tiny"), t.TempDir()
	p.write("tiny/suite_test.go", `package main
import ("testing"; . "github.com/onsi/ginkgo/v2")
func TestSuite(t *testing.T) { RunSpecs(t, "suite") }
var _ = Describe("Widget", Ordered, func() {
	It("passes", func() { add("a") })
	PIt("is pending", func() {})
	It("fails", func() {
		Fail("planned")
	})
})`)
	stdout, stderr, _ := p.try(runArgs(dir, "go", "test", "-mod=mod", "-vet=off", "./tiny")...)
	if !strings.Contains(stdout, "Ran 2 of 3 Specs") {
		t.Fatal(stdout, stderr)
	}
	p.compare("tests", describeTests(p.load(segments(dir)...)), []string{"TestSuite failed 3 0", "Widget passes passed 5 0", "Widget fails failed 7 8"}, false)
}

// describeTests returns the name, the result, the first line and the failed line of each test.
func describeTests(rec *trace.Recorder) (list []string) {
	for _, run := range codepath.Tests(rec) {
		list = append(list, fmt.Sprint(run.Name, " ", run.Result, " ", run.Declared.Line, " ", run.FailedAt.Line))
	}
	return list
}
