package main

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// These tests make an incompatible edit in an overlay of the working tree and expect the check to
// report it.

const baseline = "testdata/releases/f850b58"

// mutate returns the working tree with a regular expression replaced in the files that match glob.
func mutate(t *testing.T, glob, pattern, replacement string) checkout {
	t.Helper()
	c, re := newCheckout(workingTree.dir, t.TempDir()), regexp.MustCompile(pattern)
	c.overlay = map[string]string{}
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

func wantChange(t *testing.T, changes []string, prefix string) {
	t.Helper()
	if !slices.ContainsFunc(changes, func(c string) bool { return strings.HasPrefix(c, prefix) && !accepted(t, baseline, c) }) {
		t.Errorf("the check did not report %q; it reported:\n%s", prefix, strings.Join(changes, "\n"))
	}
}

func TestCatchesAPIChanges(t *testing.T) {
	slow(t)
	linux, js := platforms[0], platforms[1]
	for _, tc := range []struct {
		name                            string
		on                              platform
		pkg, pattern, replacement, want string
	}{
		{"removed function", linux, "core/trace", `func ReadJSON\(`, "func removed(", "core/trace.ReadJSON: removed"},
		{"renumbered constant", linux, "core/trace", `(None +Op = iota.*\n)`, "${1}inserted\n", "core/trace.QueueAdd: value changed"},
		{"struct no longer comparable", linux, "core/trace", `type Event struct \{`, "$0\nadded []int", "core/trace.Event: old is comparable"},
		{"removed browser-only function", js, "wasm/graph", `func Start\(`, "func removed(", "wasm/graph.Start: removed"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			current, err := mutate(t, tc.pkg+"/*.go", tc.pattern, tc.replacement).loadAPI(tc.on, "./"+tc.pkg)
			if err != nil {
				t.Fatal(err)
			}
			changes, err := apiChanges(baseline, tc.on, current)
			if err != nil {
				t.Fatal(err)
			}
			wantChange(t, changes, tc.want)
		})
	}
}

func TestCatchesRemovedFlag(t *testing.T) {
	slow(t)
	current, err := mutate(t, "server/serve/*.go", `.*BoolVar\(.*"verbose".*`, "").commands("./server")
	if err != nil {
		t.Fatal(err)
	}
	wantChange(t, broken(fixture(t, baseline, "commands.txt"), current), "informerscope serve --verbose: removed")
}

func TestCatchesInsertedLessonStep(t *testing.T) {
	slow(t)
	current, err := mutate(t, "scenarios/lessons/forgotten-done.iq", `(?m)^== others`, "Add a\n\n$0").probe("app", "", "links")
	if err != nil {
		t.Fatal(err)
	}
	changes := broken(fixture(t, baseline, "app.txt"), current)
	wantChange(t, changes, "#s=forgotten-done&engine=workqueue&queue=client-go&step=4: changed")
	wantChange(t, changes, "forgotten-done @b: changed")
}

func TestCatchesRemovedJSONField(t *testing.T) {
	slow(t)
	const release = "testdata/releases/7d711ee1"
	c := mutate(t, "internal/diagnosis/analysis/report/*.go", `json:"(advice|site,omitempty)"`, `json:"-"`)
	command, err := c.newCLI()
	if err != nil {
		t.Fatal(err)
	}
	current, err := command.observe(release, "files.zip", cli.analyzeFields)
	if err != nil {
		t.Fatal(err)
	}
	changes := broken(fixture(t, release, "analyze.txt"), current)
	wantChange(t, changes, "analyze --json .findings[].advice (string): removed")
	wantChange(t, changes, "analyze --json .findings[].evidence.site (string): removed")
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
	const release = "testdata/releases/88867d14"
	for _, tc := range []struct{ name, method, edit, want string }{
		{"direct calls", "Event", "if r.event(seq).Op == DirectBegin { return Event{Seq: seq} }", `^direct: .*\(direct\.begin\): removed`},
		{"fakes", "AddComponent", `c.Cluster = ""`, `^direct: .*part \d+: changed from .*fake`},
		{"changes in fakes", "AddDiff", "d.Changes = nil", `^direct: .*\(object\.seen\): changed from .*spec\.nodeName`},
		{"object fields", "AddObject", `o.Body = ""`, `^by-index\.jsonl: .*: changed from .*body=.*nginx`},
		{"lookup results", "List", "n = 0", `^by-index\.jsonl: .*\(index\.result\): changed from .*pod-3`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := mutate(t, "core/trace/*.go", `func \(r \*Recorder\) `+tc.method+`\(.*\{`, "$0\n"+tc.edit)
			current, err := cli{checkout: c}.observe(release, "details.zip", cli.detailEvents)
			if err != nil {
				t.Fatal(err)
			}
			if !slices.ContainsFunc(broken(fixture(t, release, "details.txt"), current), regexp.MustCompile(tc.want).MatchString) {
				t.Errorf("the check reported nothing that matches %s", tc.want)
			}
		})
	}
}

// Each edit changes the meaning of stored files. The edits are independent, so they share one build.
func TestCatchesMisreadAuthoredFiles(t *testing.T) {
	slow(t)
	const release = "testdata/releases/ba6ce9cb"
	c := mutate(t, "internal/simulate/load/questions.go", `Burst: +10,`, "Burst: 20,")
	maps.Copy(c.overlay, mutate(t, "scenarios/*.go", `Line: m\.sourceLine`, "$0 + 1").overlay)
	maps.Copy(c.overlay, mutate(t, "scenarios/parse_header.go", `LegacySync = .*`, "LegacySync = false").overlay)
	read := func(c cli) (string, error) { return c.probeAuthored("read") }
	current, err := cli{checkout: c}.observe(release, "authored.zip", read)
	if err != nil {
		t.Fatal(err)
	}
	changes := broken(fixture(t, release, "authored.txt"), current)
	wantChange(t, changes, "load-defaults.iq: burst: changed")
	wantChange(t, changes, "#p=load&load.question=client-limit: the change waits: changed")
	wantChange(t, changes, "notes.iq in zh, step 3: listing: changed")
	wantChange(t, changes, "figure-emit-replaced.iq: changed") // its assertions fail
}

// Each edit breaks one use of figures. The edits are independent, so they share one build.
func TestCatchesBrokenFigures(t *testing.T) {
	slow(t)
	const release = "testdata/releases/2f4f3834"
	program, err := workingTree.find(programPackages...)
	if err != nil {
		t.Fatal(err)
	}
	c := mutate(t, "internal/figure/formats.go", `seconds cut`, "cut")
	maps.Copy(c.overlay, mutate(t, "internal/cli/posts/filter.go", `"files":`, `"Files":`).overlay)
	maps.Copy(c.overlay, mutate(t, "internal/cli/posts/hugo.go", `Trim\(b\.Text, "\\n"\)`, `Trim(b.Text, "")`).overlay)
	maps.Copy(c.overlay, mutate(t, "internal/cli/posts/cleanup.go", `(?s)isUsed\[file\] = true(.*)user != ""`, `isUsed[file] = false${1}user == "-"`).overlay)
	maps.Copy(c.overlay, mutate(t, program+"/program.go", `json:"ending,omitzero"`, `json:"end,omitzero"`).overlay)
	maps.Copy(c.overlay, mutate(t, "server/render/clip.go", `narrate == "off"`, `narrate == "none"`).overlay)
	command, err := c.newCLI()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		file, archive string
		list          func(cli) (string, error)
		want          []string
	}{
		{"posts.txt", "posts.zip", cli.posts, []string{"options: gif.md, seconds 1: changed"}},
		{"adapters.txt", "posts.zip", cli.adapters, []string{"mkdocs-text: .files is an object: changed", "hugo: part/page.md, file: changed"}},
		{"outputs.txt", "posts.zip", cli.outputs, []string{"one edited post: posts that link to a missing file: changed"}},
		{"programs.txt", "programs.zip", cli.programSteps, []string{"panic, step 3: removed"}},
		{"clips.txt", "clips.zip", cli.clips, []string{"render $F/trace.jsonl --clip 1s..2s --format svg --narrate off: changed"}},
	} {
		current, err := command.observe(release, tc.archive, tc.list)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range tc.want {
			wantChange(t, broken(fixture(t, release, tc.file), current), want)
		}
	}
}
