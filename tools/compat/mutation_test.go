package main

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// These tests make an incompatible edit in an overlay of the working tree and expect the check to
// report it.

// mutate returns the working tree with a regular expression replaced in the files that match glob.
func mutate(t *testing.T, glob, pattern, replacement string) checkout {
	t.Helper()
	c, err := newCheckout(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	c.overlay = map[string]string{}
	re := regexp.MustCompile(pattern)
	names, err := filepath.Glob(filepath.Join(c.dir, glob))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if re.Match(source) {
			c.overlay[name] = filepath.Join(c.tmp, filepath.Base(name))
			if err := os.WriteFile(c.overlay[name], re.ReplaceAll(source, []byte(replacement)), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	if len(c.overlay) == 0 {
		t.Fatalf("nothing in %s matches %s", glob, pattern)
	}
	return c
}

// slow marks a test of the check itself that compiles or type-checks an edited tree.
func slow(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("builds an edited copy of the working tree")
	}
	t.Parallel()
}

func wantChange(t *testing.T, changes []string, pattern string) {
	t.Helper()
	if !slices.ContainsFunc(changes, regexp.MustCompile(pattern).MatchString) {
		t.Errorf("the check reported nothing that matches %s; it reported:\n%s", pattern, strings.Join(changes[:min(len(changes), maxReported)], "\n"))
	}
}

// wantChanges runs the check with an id, and expects a change that starts with each prefix.
func wantChanges(t *testing.T, c checkout, id string, prefixes ...string) {
	t.Helper()
	changes := changesIn(t, c, checkNamed(t, id))
	for _, prefix := range prefixes {
		wantChange(t, changes, "^"+regexp.QuoteMeta(prefix))
	}
}

func checkNamed(t *testing.T, id string) check {
	t.Helper()
	i := slices.IndexFunc(checks, func(k check) bool { return k.id() == id })
	if i < 0 {
		t.Fatalf("there is no check %s", id)
	}
	return checks[i]
}

func TestCatchesAPIChanges(t *testing.T) {
	slow(t)
	for _, tc := range []struct{ name, pkg, pattern, replacement, want string }{
		{"removed function", "core/trace", `func ReadJSON\(`, "func removed(", "core/trace.ReadJSON: removed"},
		{"renumbered constant", "core/trace", `(None +Op = iota.*\n)`, "${1}inserted\n", "core/trace.QueueAdd: value changed"},
		{"struct no longer comparable", "core/trace", `type Event struct \{`, "$0\nadded []int", "core/trace.Event: old is comparable"},
		{"method of a generic type", "core/workqueue", `(\*Typed\[T\]\) ShutDownWithDrain\()`, "${1}wait bool", "core/workqueue.(*Typed[T]).ShutDownWithDrain: changed"},
		{"documented method", "core/state", `\*System\) At\(`, "*System) removed(", "core/state.(*System).At: removed"},
		{"method with an internal result", "core/sim", `\*World\) Loop\(`, "*World) removed(", "core/sim.(*World).Loop: removed"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			changes := apiChangesIn(t, mutate(t, tc.pkg+"/*.go", tc.pattern, tc.replacement))
			wantChange(t, changes, "^"+regexp.QuoteMeta(tc.want))
		})
	}
}

func TestCatchesBrokenExamples(t *testing.T) {
	slow(t)
	renamed := mutate(t, "core/workqueue/*.go", `\bNewTrace\(`, "NewBuffer(")
	if err := renamed.compileExamples(recorded(t, examplesFile)); err == nil || !strings.Contains(err.Error(), "undefined: workqueue.NewTrace") {
		t.Errorf("an example that calls a removed function gives %v", err)
	}
	page := "# Guide\n\n- In a list:\n\n  ```go\n  package main\n\n  import _ \"" + modulePath + "/internal/text\"\n  ```\n"
	examples := txtar.Format(&txtar.Archive{Files: goBlocks("guide.md", []byte(page))})
	if err := workingTree.compileExamples(string(examples)); err == nil || !strings.Contains(err.Error(), "use of internal package") {
		t.Errorf("an example that imports an internal package gives %v", err)
	}
}

// The edits are independent, so they share one build.
func TestCatchesChangedCommands(t *testing.T) {
	slow(t)
	c := mutate(t, "internal/cli/serve/*.go", `.*BoolVar\(.*"verbose".*`, "")
	maps.Copy(c.overlay, mutate(t, "internal/diagnosis/analysis/report/*.go", `json:"(advice|site,omitempty)"`, `json:"-"`).overlay)
	maps.Copy(c.overlay, mutate(t, "server/gate/*.go", `"/readyz"`, `"/ready"`).overlay)
	wantChanges(t, c, "commands", "informerscope serve --verbose: removed")
	wantChanges(t, c, "analyze-08dd1d12", "analyze --json .findings[].advice (string): removed", "analyze --json .findings[].evidence.site (string): removed")
	wantChanges(t, c, "routes", "GET /readyz: changed")
}

func TestCatchesInsertedLessonStep(t *testing.T) {
	slow(t)
	c := mutate(t, "scenarios/lessons/forgotten-done.iq", `(?m)^== others`, "Add a\n\n$0")
	wantChanges(t, c, "links", "#s=forgotten-done&engine=workqueue&queue=client-go&step=4: changed", "forgotten-done @b: changed")
}

func TestAdditionsAreCompatible(t *testing.T) {
	got := broken("kept\t1\ngone\nchanged\t1\n", "new\nchanged\t2\nkept\t1\n")
	if want := []string{"gone: removed", `changed: changed from "1" to "2"`}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Each edit makes core/trace lose one kind of data. The check must report an event or a part that had it.
func TestCatchesDroppedDetails(t *testing.T) {
	slow(t)
	events := checkNamed(t, "details-88867d14")
	events.list = cli.detailEvents // the rest of the check needs the command, which is slow to build
	for _, tc := range []struct{ name, method, edit, want string }{
		{"direct calls", "Event", "if r.event(seq).Op == DirectBegin { return Event{Seq: seq} }", `^direct: .*\(direct\.begin\): removed`},
		{"fakes", "AddComponent", `c.Cluster = ""`, `^direct: .*part \d+: changed from .*fake`},
		{"changes in fakes", "AddDiff", "d.Changes = nil", `^direct: .*\(object\.seen\): changed from .*spec\.nodeName`},
		{"object fields", "AddObject", `o.Body = ""`, `^by-index\.jsonl: .*: changed from .*body=.*nginx`},
		{"lookup results", "List", "n = 0", `^by-index\.jsonl: .*\(index\.result\): changed from .*pod-3`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := mutate(t, "core/trace/*.go", `func \(r \*Recorder\) `+tc.method+`\(.*\{`, "$0\n"+tc.edit)
			wantChange(t, changesIn(t, c, events), tc.want)
		})
	}
}

// Each edit changes the meaning of stored files. The edits are independent, so they share one build.
func TestCatchesMisreadAuthoredFiles(t *testing.T) {
	slow(t)
	c := mutate(t, "core/load/questions.go", `Burst: +10,`, "Burst: 20,")
	maps.Copy(c.overlay, mutate(t, "scenarios/*.go", `Line: m\.source\.Number`, "$0 + 1").overlay)
	maps.Copy(c.overlay, mutate(t, "scenarios/parse_header.go", `LegacySync = .*`, "LegacySync = false").overlay)
	meaning := checkNamed(t, "authored-ba6ce9cb")
	meaning.list = func(c cli) (string, error) { return c.probe("authored", c.files) } // without the command
	changes := changesIn(t, c, meaning)
	wantChange(t, changes, `^load-defaults\.iq: burst: changed`)
	wantChange(t, changes, `^#p=load&load\.question=client-limit: the change waits: changed`)
	wantChange(t, changes, `^notes\.iq in zh, step 3: listing: changed`)
	wantChange(t, changes, `^figure-emit-replaced\.iq: changed`) // its assertions fail
}

// Each edit breaks one use of figures, or loses part of a stored file. The edits are independent, so they share one build.
func TestCatchesBrokenFiguresAndClasses(t *testing.T) {
	slow(t)
	c := mutate(t, "internal/figure/formats.go", `seconds cut`, "cut")
	for _, edit := range [][3]string{
		{"internal/cli/posts/filter.go", `"files":`, `"Files":`},
		{"internal/cli/posts/hugo.go", `Trim\(b\.Text, "\\n"\)`, `Trim(b.Text, "")`},
		{"internal/cli/posts/cleanup.go", `(?s)isUsed\[file\] = true(.*)user != ""`, `isUsed[file] = false${1}user == "-"`},
		{"internal/figure/program/program.go", `json:"ending,omitzero"`, `json:"end,omitzero"`},
		{"internal/figure/program/saved.go", `json:"sources"`, `json:"files"`},
		{"internal/cli/render/clip.go", `narrate == "off"`, `narrate == "none"`},
		{"internal/diagram/replay/saved.go", `json:"group,omitempty"`, `json:"owner,omitempty"`},
		{"internal/screen/plan/plan.go", `json:"notes,omitempty"`, `json:"text,omitempty"`},
		{"internal/screen/votes/votes.go", `json:"isRight,omitempty"`, `json:"right,omitempty"`},
	} {
		maps.Copy(c.overlay, mutate(t, edit[0], edit[1], edit[2]).overlay)
	}
	wantChanges(t, c, "posts-08dd1d12", "options: gif.md, seconds 1: changed")
	wantChanges(t, c, "adapters-08dd1d12", "mkdocs-text: .files is an object: changed", "hugo: part/page.md, file: changed")
	wantChanges(t, c, "outputs-2f4f3834", "one edited post: posts that link to a missing file: changed")
	wantChanges(t, c, "programs-2f4f3834", "panic, step 3: removed")
	wantChanges(t, c, "clips-2f4f3834", "render $F/trace.jsonl --clip 1s..2s --format svg --narrate off: changed")
	wantChanges(t, c, "runs-08dd1d12", "queue.json, source ")
	wantChanges(t, c, "live-08dd1d12", "pods.jsonl: event ")
	wantChanges(t, c, "class-08dd1d12", "stored plan .stops[0].notes: removed", "class 1 has the rows of results.csv: changed")
}
