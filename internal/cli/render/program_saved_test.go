package render

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/testing/figuretext"
)

// savedFigures has what "run --figure" saved of internal/cli/runcmd/testdata/figures in its first format. Never save
// them again.
const savedFigures = "testdata/saved-v1/"

func writeTemp(t *testing.T, dir, name, content string) string {
	t.Helper()
	name = filepath.Join(dir, name)
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestSavedFiguresSayWhatHappened(t *testing.T) {
	names, _ := filepath.Glob(savedFigures + "*.json")
	if len(names) == 0 {
		t.Fatal("no saved figures")
	}
	for _, name := range names {
		checkProgramSteps(t, name, "saved-"+strings.TrimSuffix(filepath.Base(name), ".json"))
	}
}

func TestSavedFiguresShowOnlyWhatTheProgramUses(t *testing.T) {
	for name, want := range map[string]struct{ shown, absent string }{
		"plainfifo":            {"key only|cache.Heap", "Added|DeltaFIFO|knownObjects"},
		"realfifo":             {"RealFIFO|knownObjects", "DeltaFIFO"},
		"informers":            {">Service informer<|>Node informer<", ">Informer<"},
		"reflector-store":      {">Reflector<|>Store<", "FIFO<|Handler|fails"},
		"reflector-expiring":   {">Reflector<|cache.ExpirationCache", "FIFO<|>Store<"},
		"reflector-forbidden":  {"403 Forbidden|request fails", "retry in|user "},
		"reflector-deltas":     {">Reflector<|>DeltaFIFO<|>Store<", "Handler|processLoop"},
		"reflector-legacy":     {">Sync<", "resync"},
		"crowd":                {"has passed|not Done yet", "has no delay"},
		"pointer":              {"Name: stew", "knownObjects"},
		"reflector-plain":      {">Reflector<|>FIFO<", ">Store<|Added|dedupDeltas"},
		"reflector-controller": {">Pod Controller<|>RealFIFO<|>Workqueue<", "Handler"},
	} {
		page := drawProgram(t, savedFigures+name+".json", "html", "--code=false")
		_, page, _ = strings.Cut(page, "<li data-step=")
		page, _, _ = strings.Cut(page, "<script")
		for word := range strings.SplitSeq(want.shown, "|") {
			if !strings.Contains(page, word) {
				t.Errorf("%s lacks %q", name, word)
			}
		}
		for word := range strings.SplitSeq(want.absent, "|") {
			if strings.Contains(page, word) {
				t.Errorf("%s has %q", name, word)
			}
		}
	}
}

func TestAWorkerThatWaitsIsNotBusy(t *testing.T) {
	text := clitest.WellFormed(t, drawProgram(t, savedFigures+"crowd.json", "svg", "--step=last", "--code=false"))
	if !strings.Contains(text, "workers busy: 0 of 12") {
		t.Errorf("the picture says %q", text)
	}
}

// Go gives each processor its own range of goroutine IDs, so a later goroutine can have a lower one.
func TestWorkersAreNumberedByTheirStart(t *testing.T) {
	saved := clitest.Content(t, savedFigures+"crowd.json")
	first := regexp.MustCompile(`("g":\d+,)"id":\d+,"name":"Get"`).FindStringSubmatch(saved)[1]
	renumbered := writeTemp(t, t.TempDir(), "a.json", strings.ReplaceAll(saved, first, `"g":900,`))
	for _, step := range figuretext.Steps(drawProgram(t, renumbered, "html")) {
		if strings.HasSuffix(step.Result, "returns tea") {
			if step.Result != "W1: returns tea" {
				t.Errorf("the first worker's result is %q", step.Result)
			}
			return
		}
	}
	t.Error("no worker takes tea")
}

func TestSavingKeepsAProgramsFigure(t *testing.T) {
	for _, name := range storedPrograms(t) {
		file := filepath.Join(t.TempDir(), "figure.json")
		parent := Command(nil)
		parent.SetContext(t.Context())
		parent.SetErr(new(bytes.Buffer))
		if err := (Figures{}).Draw(parent, programs+name, []string{"--output=" + file}); err != nil {
			t.Fatal(err)
		}
		if drawProgram(t, file, "html") != drawProgram(t, programs+name, "html") {
			t.Errorf("%s: the saved figure differs from that of the recording", name)
		}
		if saved := clitest.Content(t, file); strings.Contains(saved, `"file":"example.com`) || strings.Contains(saved, `"pid"`) {
			t.Errorf("%s: the file names a path or a process", name)
		}
	}
}

func TestASavedFigureIsABlock(t *testing.T) {
	dir := t.TempDir()
	writeTemp(t, dir, "fifo.json", clitest.Content(t, savedFigures+"plainfifo.json"))
	render := func(options string) (code int, stderr string, files []string) {
		out := t.TempDir()
		post := writeTemp(t, dir, "post.md", "```informerscope\nfile: fifo.json\n"+options+"\n```\n")
		code, _, stderr = command(t, "", "render", post, "-o", out)
		names, _ := filepath.Glob(filepath.Join(out, "*", "*.*"))
		for _, name := range names {
			if !strings.HasPrefix(filepath.Base(name), ".") {
				files = append(files, clitest.Content(t, name))
			}
		}
		return code, stderr, files
	}
	for options, want := range map[string]string{
		"":                               "Pop skips it",
		"format: svg\nstep: 4":           "line.Update(order",
		"format: svg\nstep: 4\nlang: zh": "Update 替换",
	} {
		code, stderr, files := render(options)
		if code != 0 || !slices.ContainsFunc(files, func(file string) bool { return strings.Contains(file, want) }) {
			t.Errorf("%q: exit %d with %q, and no file has %q", options, code, stderr, want)
		}
	}
	writeTemp(t, dir, "main.go", "package main\n\nfunc main() {}\n")
	if _, _, stderr := command(t, "", "render", writeTemp(t, dir, "go.md", "```informerscope\nfile: main.go\n```\n"), "-o", t.TempDir()); !strings.Contains(stderr, "--figure main.json") {
		t.Errorf("a block with Go source gets %q", stderr)
	}
	for options, want := range map[string]string{
		"engine: classic": "post.md:3: engine does not apply to a program's figure",
		"view: workqueue": "post.md:3: view workqueue does not show all that the program uses",
		"step: 99":        "post.md:3: step",
	} {
		if code, stderr, _ := render(options); code == 0 || !strings.Contains(stderr, want) {
			t.Errorf("%q: exit %d with %q, want %q", options, code, stderr, want)
		}
	}
}

func TestSavedFiguresReadTheSameHoweverTheyWereSaved(t *testing.T) {
	const name, format = savedFigures + "reflector-controller.json", `"format": "informerscope-program-figure"`
	text, want := clitest.Content(t, name), figuretext.Steps(drawProgram(t, name, "html"))
	var value any
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		t.Fatal(err)
	}
	sorted, _ := json.MarshalIndent(value, "", "    ")
	wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	for how, changed := range map[string]string{
		"CRLF": strings.ReplaceAll(text, "\n", "\r\n"), "BOM": "\ufeff" + text, "UTF-16": wide, "formatted": string(sorted),
		"format last": strings.Replace(strings.TrimSuffix(text, "}\n"), format+",", "", 1) + "," + format + "}",
	} {
		if got := figuretext.Steps(drawProgram(t, writeTemp(t, t.TempDir(), "a.json", changed), "html")); !slices.Equal(got, want) {
			t.Errorf("%s changes the figure", how)
		}
	}
}

func TestDamagedSavedFiguresNameTheCause(t *testing.T) {
	text := clitest.Content(t, savedFigures+"realfifo.json")
	for want, damaged := range map[string]string{
		"a.json is damaged":            text[:len(text)/2],
		"update informerscope":         strings.Replace(text, `"version": 1`, `"version": 2`, 1),
		"only a part of a recording":   clitest.Content(t, programs+"queue/program.json"),
		`unknown op "Call"`:            strings.Replace(text, `"op":"call"`, `"op":"Call"`, 1),
		"a.json is damaged (trace":     strings.Replace(text, "informerscope-trace", "other", 1),
		"the program called no workqu": `{"format": "informerscope-program-figure", "version": 1}`,
	} {
		if code, _, stderr := command(t, "", "render", writeTemp(t, t.TempDir(), "a.json", damaged), "-o", "-"); code != 1 || !strings.Contains(stderr, want) {
			t.Errorf("exit %d with %q, want %q", code, stderr, want)
		}
	}
}

// A merge can lose a line.
func TestIncompleteSavedFiguresNeverCrash(t *testing.T) {
	for _, name := range []string{"plainfifo", "realfifo", "reflector-controller"} {
		lines := strings.SplitAfter(clitest.Content(t, savedFigures+name+".json"), "\n")
		for i := 9; i < len(lines); i += 7 {
			file := writeTemp(t, t.TempDir(), "a.json", strings.Join(slices.Delete(slices.Clone(lines), i, i+1), ""))
			if code, svg, stderr := command(t, "", "render", file, "-o", "-"); !strings.Contains(svg, "<svg") && !strings.Contains(stderr, "a.json") {
				t.Errorf("%s without line %d: exit %d with %q", name, i+1, code, stderr)
			}
		}
	}
}
