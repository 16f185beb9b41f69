package render

import (
	"fmt"
	"image/gif"
	"image/png"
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

// programs has recordings of internal/cli/runcmd/testdata/figures in their first format. Never record them again.
const programs = "testdata/programs-v1/"

func storedPrograms(t *testing.T) (names []string) {
	entries, err := os.ReadDir(programs)
	if err != nil || len(entries) == 0 {
		t.Fatal("no recordings: ", err)
	}
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}

func drawProgram(t *testing.T, dir, format string, flags ...string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "figure."+format)
	if code, _, stderr := command(t, "", append([]string{"render", dir, "-o", file}, flags...)...); code != 0 {
		t.Fatalf("render %s %q = %d %s", dir, flags, code, stderr)
	}
	return clitest.Content(t, file)
}

// editedProgram returns a copy of a recording, in which change has rewritten the files that match a pattern.
func editedProgram(t *testing.T, name, pattern string, change func(string) string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(programs+name)); err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(filepath.Join(dir, pattern))
	for _, file := range files {
		if err := os.WriteFile(file, []byte(change(clitest.Content(t, file))), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestProgramFiguresSayWhatHappened(t *testing.T) {
	for _, name := range storedPrograms(t) {
		page := checkProgramSteps(t, programs+name, name)
		if output, err := os.ReadFile(programs + name + "/output.txt"); err == nil {
			figuretext.CheckResults(t, page, string(output))
		}
	}
}

// checkProgramSteps compares the captions and the lines of a figure with a golden, and returns its page.
func checkProgramSteps(t *testing.T, recording, name string) string {
	t.Helper()
	page := drawProgram(t, recording, "html")
	chinese := figuretext.Steps(drawProgram(t, recording, "html", "--lang=zh"))
	var text strings.Builder
	for n, step := range figuretext.Steps(page) {
		if chinese[n].Caption == step.Caption || strings.Contains(chinese[n].Caption+chinese[n].Result, "program.") {
			t.Errorf("%s: step %d is not translated: %+v", name, n, chinese[n])
		}
		fmt.Fprintln(&text, n, step.Caption)
		if step.Line != "" {
			fmt.Fprintln(&text, strings.TrimRight("    "+step.Line+" | "+step.Result+" | "+step.Into, " |"))
		}
	}
	clitest.Golden(t, "program-steps/"+name+".txt", text.String())
	return page
}

func TestProgramFiguresShowOnlyWhatTheProgramUses(t *testing.T) {
	for name, want := range map[string]struct{ shown, absent string }{
		"queue":    {"delay heap", "API server"},
		"workers":  {"blocked in", "wakes up"},
		"cases":    {"Workqueue", "another queue"},
		"index":    {"city", "Workqueue"},
		"fifo":     {"DeltaFIFO", "API server"},
		"informer": {"ListWatch", "API server"},
		"fake":     {"Fake client", "API server"},
	} {
		words := drawProgram(t, programs+name, "html")
		if !strings.Contains(words, want.shown) || strings.Contains(words, want.absent) {
			t.Errorf("%s should have %q and lack %q", name, want.shown, want.absent)
		}
	}
}

func TestAProgramsResultsBelongToOneStructure(t *testing.T) {
	steps := strings.Split(drawProgram(t, programs+"limiters", "html"), "<li data-step=")[1:]
	if count := ">returns 1</small>"; !strings.Contains(steps[2], count) || strings.Contains(steps[3], count) {
		t.Error("the first limiter's failure count stands beside the call of the second")
	}
}

func TestProgramFiguresInOtherFormats(t *testing.T) {
	const dir, line = programs + "panic", `q.Add("tea")`
	if svg := drawProgram(t, dir, "svg", "--animate"); !strings.Contains(clitest.WellFormed(t, svg), line) || !strings.Contains(svg, "<animateMotion") {
		t.Error("the SVG lacks the source or does not move")
	}
	if _, err := png.Decode(strings.NewReader(drawProgram(t, dir, "png"))); err != nil {
		t.Error(err)
	}
	if clip, err := gif.DecodeAll(strings.NewReader(drawProgram(t, dir, "gif"))); err != nil || len(clip.Image) < 4 {
		t.Errorf("the GIF has too few frames: %v", err)
	}
	if page := drawProgram(t, dir, "html", "--code=false"); strings.Contains(page, "key.(int)") || strings.Contains(page, "os.Args") {
		t.Error("--code=false left the source in the figure")
	}
	if page := drawProgram(t, programs+"index", "html"); !strings.Contains(page, "Name, City string") || strings.Contains(page, "tools/cache&#34;") {
		t.Error("the page does not have the whole program without its imports")
	}
	if page := drawProgram(t, dir, "html"); strings.Contains(page, "example.com/figures") {
		t.Error("the figure has the path of the source")
	}
}

func TestProgramRecordingsReadTheSameHoweverTheyWereSaved(t *testing.T) {
	want := drawProgram(t, programs+"index", "html")
	for name, change := range map[string]func(string) string{
		"CRLF": strings.NewReplacer("\n", "\r\n").Replace,
		"BOM":  func(s string) string { return "\ufeff" + s },
		"UTF-16": func(s string) string {
			encoded, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(s)
			return encoded
		},
		"no last newline": func(s string) string { return strings.TrimSuffix(s, "\n") },
	} {
		for _, pattern := range []string{"program.json", "*/*.jsonl"} {
			if drawProgram(t, editedProgram(t, "index", pattern, change), "html") != want {
				t.Errorf("%s in %s changes the figure", name, pattern)
			}
		}
	}
}

func TestDamagedProgramRecordingsNameTheCause(t *testing.T) {
	replace := func(old, text string) func(string) string {
		return func(s string) string { return regexp.MustCompile(old).ReplaceAllString(s, text) }
	}
	for _, c := range []struct {
		pattern, want string
		change        func(string) string
	}{
		{"program.json", "program.json is damaged", replace(`"sources"`, "")},
		{"program.json", "update informerscope", replace(`"version": 1`, `"version": 2`)},
		{"program.json", "outside the recording", replace(`"queue-`, `"../queue-`)},
		{"program.json", "copy the recording's whole folder", replace(`"queue-`, `"gone-`)},
		{"*/calls.jsonl", "calls.jsonl:2: the line is damaged", replace(`^(.*\n)\{`, "$1")},
		{"*/calls.jsonl", `unknown op "Call"`, replace(`"op":"call"`, `"op":"Call"`)},
		{"*/calls.jsonl", "lacks its first line", replace(`^.*\n`, "")},
	} {
		code, _, stderr := command(t, "", "render", editedProgram(t, "queue", c.pattern, c.change), "-o", "-")
		if code != 1 || !strings.Contains(stderr, c.want) {
			t.Errorf("exit %d with %q, want %q", code, stderr, c.want)
		}
	}
}

// A process can be killed at any byte, and a line can be lost.
func TestIncompleteProgramRecordingsNeverCrash(t *testing.T) {
	for _, name := range []string{"queue", "fifo", "informer"} {
		files, _ := filepath.Glob(programs + name + "/*/calls.jsonl")
		lines := strings.SplitAfter(clitest.Content(t, files[0]), "\n")
		for i := 2; i < len(lines); i += 3 {
			cut := strings.Join(lines[:i], "") + lines[i][:len(lines[i])/2]
			lacking := strings.Join(slices.Delete(slices.Clone(lines), i, i+1), "")
			for _, text := range []string{cut, lacking} {
				dir := editedProgram(t, name, "*/calls.jsonl", func(string) string { return text })
				code, svg, stderr := command(t, "", "render", dir, "-o", "-")
				if isDrawn := code == 0 && strings.Contains(svg, "<svg"); !isDrawn && !strings.Contains(stderr, "the program called no") {
					t.Errorf("%s, line %d: exit %d with %q", name, i, code, stderr)
				}
			}
		}
	}
}

func TestFlagsThatDoNotFitAProgram(t *testing.T) {
	for flag, want := range map[string]string{
		"--anonymise":     "cannot be anonymised",
		"--engine=atomic": "does not apply to a program's figure",
		"--view=fifo":     "does not show all that the program uses",
	} {
		if code, _, stderr := command(t, "", "render", programs+"queue", "-o", "-", flag); code == 0 || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit %d with %q", flag, code, stderr)
		}
	}
	for file, isValid := range map[string]bool{"a.html": true, "A.SVG": true, "a.txt": false, "a": false, "-": false} {
		if err := (Figures{}).Check([]string{"--output=" + file}); (err == nil) != isValid {
			t.Errorf("--figure %s: %v", file, err)
		}
	}
}
