package search

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// sources says which of our modules pins each module of topics.txt, and where its messages are.
var sources = map[string]struct{ pinnedIn, folders string }{
	"k8s.io/client-go":               {".", "discovery rest tools"},
	"k8s.io/apimachinery":            {".", "pkg"},
	"k8s.io/apiserver":               {"tools/cluster", "pkg/admission/plugin/namespace pkg/endpoints pkg/registry pkg/storage"},
	"k8s.io/apiextensions-api":       {"tools/cluster", ""},
	"k8s.io/apiextensions-apiserver": {"tools/cluster", "pkg/apiserver"},
	"k8s.io/kubernetes":              {"tools/cluster", "plugin/pkg/admission/gc"},
	"sigs.k8s.io/controller-runtime": {"internal/testing/conformance/priority", "pkg"},
	"std":                            {".", "context internal/runtime/maps runtime/error.go runtime/panic.go runtime/map.go syscall"},
}

func moduleDir(t *testing.T, module string) string {
	cmd := exec.Command("go", "mod", "download", "-json", module)
	if module == "std" {
		cmd = exec.Command("go", "list", "-f", `{"Dir": {{printf "%q" .Root}}}`, "context")
	}
	cmd.Dir = filepath.Join("../../..", sources[module].pinnedIn)
	var found struct{ Dir string }
	if out, err := cmd.Output(); err != nil || json.Unmarshal(out, &found) != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	if module == "std" {
		return filepath.Join(found.Dir, "src")
	}
	return found.Dir
}

// quotedLines returns the lines of a module that have a string and are not comments or tests.
func quotedLines(t *testing.T, module string) (lines []string) {
	dir := moduleDir(t, module)
	for folder := range strings.FieldsSeq(sources[module].folders) {
		err := filepath.WalkDir(filepath.Join(dir, folder), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			data, err := os.ReadFile(path)
			for line := range strings.Lines(string(data)) {
				if at := strings.Index(line, `"`); at >= 0 && !strings.Contains(line[:at], "//") {
					lines = append(lines, line[at:])
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return lines
}

func TestMessagesAreInThePinnedLibraries(t *testing.T) {
	if runtime.GOOS == "js" {
		t.Skip("WebAssembly cannot start the go command; the native tests run this")
	}
	if testing.Short() {
		t.Skip("downloads and reads the libraries")
	}
	lines := map[string][]string{}
	for module := range sources {
		lines[module] = quotedLines(t, module)
	}
	for _, topic := range topics() {
		for _, m := range topic.errors {
			hasAllParts := func(line string) (ok bool) {
				for part := range strings.SplitSeq(m.pattern, "*") {
					if _, line, ok = strings.Cut(line, strings.TrimSpace(part)); !ok {
						break
					}
				}
				return ok
			}
			if !slices.ContainsFunc(lines[m.module], hasAllParts) {
				t.Errorf("%s: %s has no message %q", topic.ID, m.module, m.pattern)
			}
		}
	}
}

func TestMessageIsFoundInALogLine(t *testing.T) {
	for _, topic := range topics() {
		for _, m := range topic.errors {
			line := `E0412 10:15:02.123456 1 main.go:97] "setup" err="` + strings.ReplaceAll(m.pattern, "*", `widgets.example.com "web"`) + `" namespace="shop"`
			if r := Find(line); r.Unsure || len(r.Topics) == 0 || r.Topics[0].Topic != topic {
				t.Errorf("%s finds %v, want the topic %s", line, answers(r), topic.ID)
			}
		}
	}
}

func TestTheCauseOfAWrappedMessageWins(t *testing.T) {
	for line, want := range map[string]string{
		`ERROR Reconciler error {"controller": "widget", "error": "Index with name field:spec.node does not exist"}`:                    "missing-index",
		`"Failed to watch" err="failed to list *v1.Pod: pods is forbidden: User \"x\" cannot list resource \"pods\" in API group \"\""`: "forbidden",
		`"Failed to renew lease" lock="kube-system/x" err="context deadline exceeded"`:                                                  "lost-lease",
		`"Failed to watch" err="client rate limiter Wait returned an error: context canceled"`:                                          "throttling",
		`"Failed to watch" err="a cause that nobody has heard of"`:                                                                      "failed-to-watch",
	} {
		if r := Find(line); len(r.Topics) == 0 || r.Topics[0].ID != want {
			t.Errorf("%s finds %v, want the topic %s", line, answers(r), want)
		}
	}
}
