//go:build recorder && unix

package runcmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/figuretext"
)

// results returns what stands beside the lines of the figure that contain a text.
func (p project) results(line string) (results []string) {
	for _, step := range figuretext.Steps(p.figure()) {
		if strings.Contains(step.Line, line) {
			results = append(results, step.Result)
		}
	}
	return results
}

func TestFigureOfARealFIFO(t *testing.T) {
	p := pinned(t).with("figures")
	printed := p.do(figureArgs("go", "run", "./figures/realfifo")...)
	p.compare("popped deltas", p.results(".Pop("), strings.Split(strings.TrimSpace(printed), "\n"), false)
}

func TestFiguresOfAProgramsOwnReflector(t *testing.T) {
	p := pinned(t).with("figures")
	p.write("run.sh", `[ -x reflector ] || go build -o reflector ./figures/reflector; exec ./reflector "$1"`)
	for _, mode := range []string{"store", "expiring", "deltas", "legacy", "plain", "controller"} {
		p.do(figureArgs("sh", "run.sh", mode)...)
		var heard []string
		for _, step := range figuretext.Steps(p.figure()) {
			if first, _, _ := strings.Cut(step.Caption, "."); strings.HasPrefix(first, "The watch") || strings.HasPrefix(first, "The Reflector") {
				heard = append(heard, first)
			}
		}
		p.compare(mode, heard, []string{"The Reflector gets a list of 2 objects", "The watch delivers ADDED for sink",
			"The watch delivers MODIFIED for oven", "The watch delivers DELETED for till"}, false)
	}
	p.env = []string{"PASSWORD=ann-lee"} // it is in the error
	p.do("informerscope", "run", "--figure", "saved.json", "--", "sh", "run.sh", "forbidden")
	if saved := p.read(filepath.Join(p.dir, "saved.json")); strings.Contains(saved, "ann-lee") {
		t.Error("the saved figure has the message of an error")
	}
}

func TestFigureFollowsPointersAndHidesCredentials(t *testing.T) {
	const password = "hunter2"
	p := pinned(t).with("figures")
	p.env = []string{"PASSWORD=" + password}
	p.do(figureArgs("go", "run", "./figures/pointer")...)
	var changes []string
	for _, step := range figuretext.Steps(p.figure()) {
		if _, change, found := strings.Cut(step.Caption, "in place: "); found {
			changes = append(changes, change[:strings.Index(change, ".")])
		}
	}
	p.compare("changes", changes, []string{"Name: stew", "Price: 7", "Price: 9"}, false)
	p.do("informerscope", "run", "--figure", "saved.json", "--", "go", "run", "./figures/pointer")
	names, _ := filepath.Glob(filepath.Join(p.dir, "rec", "*", "*"))
	for _, name := range append(names, filepath.Join(p.dir, "figure.html"), filepath.Join(p.dir, "saved.json")) {
		if text := p.read(name); strings.Contains(text, password) || strings.Contains(text, "bob x1") {
			t.Errorf("%s has a password", name)
		}
	}
}

func TestFigureHasItsSourceInAnyFolder(t *testing.T) {
	p := pinned(t).with("figures")
	for _, folder := range []string{"ann@vendor.example", "vendor/posts", "post@v1.0.0"} {
		moved := project{TB: t, dir: filepath.Join(t.TempDir(), folder)}
		p.must(os.CopyFS(moved.dir, os.DirFS(p.dir)))
		moved.checkFigure("queue")
	}
}

func TestSavedFigureReplacesOnlyASavedFigure(t *testing.T) {
	p := pinned(t).with("figures")
	p.write("package.json", `{"name": "blog"}`)
	if _, stderr, code := p.try("informerscope", "run", "--figure", "package.json", "--", "echo"); code != 2 || !strings.Contains(stderr, "not a saved figure") {
		t.Errorf("exit %d with %q", code, stderr)
	}
	for _, name := range []string{"index", "queue"} {
		p.do("informerscope", "run", "--figure", "saved.json", "--", "go", "run", "./figures/"+name)
	}
	saved := p.read(filepath.Join(p.dir, "saved.json"))
	if !strings.Contains(saved, `"queue/main.go"`) || strings.Contains(saved, filepath.Base(p.dir)) {
		t.Errorf("the file lacks the second program, or names its folder:\n%s", saved)
	}
}
