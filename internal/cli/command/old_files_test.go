package command

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
)

// writers has a row for each way to write one file. VARIANT makes the second output differ from the first.
var writers = []struct {
	line, file string
	variants   [2]string
	isCapture  bool
}{
	{"export VARIANT -o FILE", "x.jsonl", [2]string{"S02", "S03"}, true},
	{"export VARIANT -o FILE", "x.jsonl.gz", [2]string{"S02", "S03"}, true},
	{"export VARIANT -o FILE", "x.zip", [2]string{"S02", "S03"}, true},
	{"export VARIANT -o FILE", "x.html", [2]string{"S02", "S03"}, true},
	{"export VARIANT -o FILE", "x.json", [2]string{"S02", "S03"}, false},
	{"export VARIANT -o - --anonymise --mapping FILE", "x.json", [2]string{"S02", "sample"}, true},
	{"record VARIANT --demo --for 300ms -o FILE", "x.jsonl.gz", [2]string{"nodes", "namespaces"}, true},
	{"play VARIANT --trace FILE", "x.jsonl", [2]string{"S02", "S03"}, true},
	{"play VARIANT --trace FILE", "x.json", [2]string{"S02", "S03"}, false},
	{"explore S02 --states VARIANT -o FILE", "x.svg", [2]string{"2", "3"}, false},
	{"explore S02 --states VARIANT -o FILE", "x.dot", [2]string{"2", "3"}, false},
	{"render VARIANT -o FILE", "x.svg", [2]string{"S02", "S03"}, false},
	{"render VARIANT -o FILE --animate", "x.svg", [2]string{"S02", "S03"}, false},
	{"render VARIANT -o FILE --scale 0.25", "x.png", [2]string{"S02", "S03"}, false},
	{"render VARIANT -o FILE --cut --width 160", "x.gif", [2]string{"S02", "S03"}, false},
	{"render VARIANT -o FILE", "x.html", [2]string{"S02", "S03"}, false},
	{"render VARIANT -o .", "dirty-and-processing.svg", [2]string{"S02", "S02 --step 1"}, false},
	{"render sample --clip VARIANT --speed 10 -o FILE", "x.html", [2]string{"2s..3s", "3s..4s"}, false},
	{"render sample --clip VARIANT --speed 10 -o FILE", "x.svg", [2]string{"2s..3s", "3s..4s"}, false},
}

var keptAs = regexp.MustCompile(`kept the earlier \S+ as (\S+)`)

func TestNoOutputDestroysAFileThatCannotBeMadeAgain(t *testing.T) {
	_, capture, _ := command(t, "", "record", "pods", "--demo", "--for", "300ms", "-o", "-")
	for _, w := range writers {
		t.Run(w.line+" "+w.file, func(t *testing.T) {
			t.Chdir(t.TempDir())
			// write runs the command, and returns the content of the file that it has kept.
			write := func(variant, wantCode int) (kept string) {
				t.Helper()
				line := strings.NewReplacer("VARIANT", w.variants[variant], "FILE", w.file).Replace(w.line)
				code, _, stderr := command(t, "", strings.Fields(line)...)
				if strings.Contains(stderr, "needs the web app") {
					t.Skip("run make wasm first")
				}
				if code != wantCode || code != 0 && !strings.Contains(stderr, w.file+" exists") {
					t.Fatalf("exit code %d, want %d: %s", code, wantCode, stderr)
				}
				if name := keptAs.FindStringSubmatch(stderr); name != nil {
					kept = clitest.Content(t, name[1])
				}
				return kept
			}
			const own = `{"name": "blog"}`
			putFile(t, w.file, own)
			write(0, 2)
			if files, _ := filepath.Glob("*"); len(files) != 1 || clitest.Content(t, w.file) != own {
				t.Fatalf("a refusal has left %v", files)
			}

			putFile(t, w.file, capture)
			if write(0, 0) != capture {
				t.Error("a capture was not kept")
			}
			first := clitest.Content(t, w.file)
			kept := write(1, 0)
			if (kept == first) != w.isCapture || clitest.Content(t, w.file) == first {
				t.Errorf("the second output has kept %.80q", kept)
			}
		})
	}
}

func putFile(t *testing.T, name, content string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

// Each command would otherwise fail for another reason, or run for a long time.
func TestAFileInTheWayStopsACommandBeforeItsWork(t *testing.T) {
	for line, file := range map[string]string{
		"watch --kubeconfig missing -o deploy.yaml":             "deploy.yaml",
		"record pods --kubeconfig missing -o main.go":           "main.go",
		"export missing -o go.mod":                              "go.mod",
		"export missing -o - --anonymise --mapping notes.md":    "notes.md",
		"play missing --trace package.json":                     "package.json",
		"explore missing -o logo.svg":                           "logo.svg",
		"render missing -o index.html":                          "index.html",
		"render mine.iq --format svg -o mine.iq":                "mine.iq",
		"run --figure index.html -- missing":                    "index.html",
		"run --figure package.json -- missing":                  "package.json",
		"run --figure queue.html -o . -- missing":               "program.json",
		"site --lessons missing --scenarios missing --output .": "index.html",
	} {
		t.Chdir(t.TempDir())
		putFile(t, file, "Add a\n")
		code, _, stderr := command(t, "", strings.Fields(line)...)
		isExplained := strings.Contains(stderr, file) && strings.Contains(stderr, "choose another")
		if code == 0 || !isExplained || clitest.Content(t, file) != "Add a\n" {
			t.Errorf("%s: exit code %d: %s", line, code, stderr)
		}
	}
}

func TestAnInputThatIsAlsoTheOutputIsKept(t *testing.T) {
	t.Chdir(t.TempDir())
	_, capture, _ := command(t, "", "record", "nodes", "--demo", "--for", "300ms", "-o", "-")
	putFile(t, "x.jsonl", capture)
	_, _, stderr := command(t, "", "render", "x.jsonl", "--format", "svg", "-o", "x.jsonl")
	if name := keptAs.FindStringSubmatch(stderr); name == nil || clitest.Content(t, name[1]) != capture {
		t.Errorf("the input was not kept: %s", stderr)
	}
}
