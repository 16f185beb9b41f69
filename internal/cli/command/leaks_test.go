package command

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/informerscope/informerscope/internal/figure"
)

// output is one way to write a file with default settings.
type output struct {
	// covers names the flags, formats and downloads that the row tests. See requiredRows.
	covers string
	// write writes into the folder out. The inputs are in the current folder; see plant.
	write func(t *testing.T, out string)
}

var outputs = map[string]output{
	"watch":         {"watch:output", untilWatched("watch pods -n shop --serve=false -o OUT/w.jsonl")},
	"watch, zipped": {"", untilWatched("watch pods -n shop --serve=false -o OUT/w.jsonl.zip")},
	"watch, HTML":   {"", untilWatched("watch pods -n shop --serve=false -o OUT/w.html")},
	"record":        {"record:output", untilWatched("record pods -n shop -o OUT/t.jsonl.gz")},
	"public server": {"", served("serve --public --resources pods")},
	"public replay": {"", served("serve --public --replay trace.jsonl")},

	"export a watch":               {"export:output export:watch", runs("export watch.jsonl -o OUT/w.jsonl.gz")},
	"export a watch, HTML":         {"export:html", runs("export watch.jsonl -o OUT/w.html")},
	"export a watch, Perfetto":     {"export:perfetto", runs("export watch.jsonl -o OUT/w.json")},
	"export a watch, cut":          {"", runs("export watch.jsonl --finding 1 -o OUT/cut.jsonl")},
	"export a watch, mapping":      {"export:mapping", runs("export watch.jsonl --anonymise --mapping OUT/names.json -o OUT/w.jsonl")},
	"export kubectl's output":      {"export:trace", runs("export kubectl.json -o OUT/t.jsonl")},
	"export a trace":               {"", runs("export trace.jsonl -o OUT/t.jsonl")},
	"export a trace, HTML":         {"", runs("export trace.jsonl -o OUT/t.html")},
	"export a recording":           {"", runs("export recording.jsonl -o OUT/r.jsonl")},
	"export a recording, cut":      {"", runs("export recording.jsonl --key shop/web -o OUT/r.jsonl")},
	"export a recording, HTML":     {"", runs("export recording.jsonl -o OUT/r.html")},
	"export a recording, Perfetto": {"", runs("export recording.jsonl -o OUT/r.json")},
	"export a recording, mapping":  {"", runs("export recording.jsonl --anonymise --mapping OUT/names.json -o OUT/r.jsonl")},

	"analyze, text":     {"analyze:text", runs("analyze watch.jsonl --all", "analyze recording.jsonl --all")},
	"analyze, JSON":     {"analyze:json", runs("analyze watch.jsonl --json", "analyze recording.jsonl --json")},
	"analyze, Markdown": {"analyze:markdown", runs("analyze watch.jsonl --format markdown", "analyze recording.jsonl --format markdown")},
	"analyze, GitHub":   {"analyze:github", runs("analyze watch.jsonl --format github", "analyze recording.jsonl --format github")},
	"why":               {"", runs("why watch.jsonl pod/web -n shop --all", "why watch.jsonl pod/web -n shop --json")},

	"play":    {"play:trace", runs("play kubectl.json --trace OUT/a.jsonl", "play trace.jsonl --trace OUT/b.jsonl", "play trace.jsonl --trace OUT/c.json", "play own/mine.iq --trace OUT/d.jsonl")},
	"explore": {"explore:output", runs("explore own/mine.iq -o OUT/orders.svg", "explore own/mine.iq -o OUT/orders.dot")},
	"site":    {"site:output", runs("site -o OUT/site --scenarios own --lessons mine --lang en --fast")},

	"render, SVG":     {"render:output render:svg", renders("svg")},
	"render, PNG":     {"render:png", renders("png")},
	"render, HTML":    {"render:html", renders("html")},
	"render, GIF":     {"render:gif", runs("render own/mine.iq --width 160 --cut -o OUT/a.gif")},
	"render, WebM":    {"render:webm", withProgram("ffmpeg", runs("render own/mine.iq --width 160 --cut -o OUT/a.webm"))},
	"render a clip":   {"", runs("render trace.jsonl --clip 0s..2s -o OUT/clip.svg", "render trace.jsonl --clip 0s..2s -o OUT/clip.html")},
	"render a post":   {"render:assets-dir", runs("render post.md --app=false -o OUT/post.md --assets-dir OUT/assets --assets-url /assets")},
	"render a plan":   {"", runs("render plan.md --app=false -o OUT/plan.md")},
	"a program's run": {"run:figure", savesProgram},

	"Share, SVG":       {"share:svg", sharesBoth("svg")},
	"Share, PNG":       {"share:png", sharesBoth("png")},
	"Share, HTML":      {"share:html", sharesBoth("html")},
	"Share, trace":     {"share:trace", sharesBoth("trace")},
	"Share, Perfetto":  {"share:chrome", sharesBoth("chrome")},
	"Share, animation": {"film:svg", sharesAnimation},
	"viewer, image":    {"viewer:save-image", savesInViewer("save-image")},
	"viewer, figure":   {"viewer:save-html", savesInViewer("save-html")},
	"viewer, cut":      {"viewer:save-cut", savesInViewer("save-cut")},
	"viewer, report":   {"viewer:save-report", savesInViewer("save-report")},
}

// withoutRow says why a flag with a path, or a download, needs no row in outputs.
var withoutRow = map[string]string{
	"kubeconfig": "an input", "source": "an input", "font": "an input", "replay": "an input", "plan": "an input", "scenarios": "an input",

	"serve:write-kubeconfig": "it holds the server's own token, for the user's own kubectl",
	"run:output":             "it builds a program; see TestSecretStaysOutOfTheFigureAndItsRecording in runcmd",
	"share:iq":               "it saves the author's own text, with its comments",
	"film:gif":               "the browser encodes the frames of film:svg",
	"film:webm":              "the browser encodes the frames of film:svg",

	"internal/screen/share/download.go": "the rows of Share",
	"internal/screen/live/save.go":      "it draws summaries, which have no object",
	"internal/screen/course/notes.go":   "it saves a built-in plan",
	"internal/screen/votes/csv.go":      "it saves the questions and the numbers of votes",
}

func TestNoOutputHoldsACredentialOrANote(t *testing.T) {
	plant(t)
	for name, row := range outputs {
		t.Run(name, func(t *testing.T) {
			out := t.TempDir()
			row.write(t, out)
			size := 0
			err := filepath.WalkDir(out, func(file string, entry fs.DirEntry, err error) error {
				if err != nil || entry.IsDir() {
					return err
				}
				data, err := os.ReadFile(file)
				if size += len(data); plantedIn(data) != nil {
					t.Errorf("%s holds %q", entry.Name(), plantedIn(data))
				}
				return err
			})
			if err != nil || size == 0 {
				t.Errorf("%d bytes were written, with the error %v", size, err)
			}
		})
	}
}

func TestEveryOutputHasARow(t *testing.T) {
	covered := map[string]bool{}
	for _, row := range outputs {
		for name := range strings.FieldsSeq(row.covers) {
			covered[name] = true
		}
	}
	required := requiredRows(t)
	for _, name := range required {
		_, flag, _ := strings.Cut(name, ":")
		if !covered[name] && withoutRow[name] == "" && withoutRow[flag] != "an input" {
			t.Errorf("add a row that covers %s to outputs", name)
		}
	}
	for name := range covered {
		if !slices.Contains(required, name) {
			t.Errorf("a row covers %s, which does not exist", name)
		}
	}
}

// requiredRows lists every flag that takes a path, every format, and every download of the web app.
func requiredRows(t *testing.T) (names []string) {
	for _, cmd := range Root().Commands() {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if kind, _ := pflag.UnquoteUsage(f); slices.Contains([]string{"file", "directory", "folder"}, kind) {
				names = append(names, cmd.Name()+":"+f.Name)
			}
		})
		if name := cmd.Name(); name == "export" || name == "analyze" {
			for _, format := range formatsOf(t, cmd) {
				names = append(names, name+":"+format)
			}
		}
	}
	for _, format := range figure.FormatNames(false) {
		names = append(names, "render:"+format)
	}
	downloads := map[string]*regexp.Regexp{
		"share:":  regexp.MustCompile(`fileButton\("(\w+)"`),
		"film:":   regexp.MustCompile(`MakeFilm\{Kind: "(\w+)"`),
		"viewer:": regexp.MustCompile(`\bSave\w+ += "(save-\w+)"`),
	}
	err := fs.WalkDir(os.DirFS(repository), "internal", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return err
		}
		text := readText(t, filepath.Join(repository, file))
		for prefix, pattern := range downloads {
			for _, match := range pattern.FindAllStringSubmatch(text, -1) {
				names = append(names, prefix+match[1])
			}
		}
		if strings.Contains(text, "effect.Download{") {
			names = append(names, file)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func formatsOf(t *testing.T, cmd *cobra.Command) []string {
	complete, exists := cmd.GetFlagCompletionFunc("format")
	if !exists {
		t.Fatalf("%s does not list its formats", cmd.Name())
	}
	formats, _ := complete(cmd, nil, "")
	return formats
}

func TestAMaskedFileHasTheFindingsOfItsOriginal(t *testing.T) {
	plant(t)
	for _, input := range []string{"watch.jsonl", "kubectl.json", "recording.jsonl"} {
		out := t.TempDir()
		runs("export "+input+" -o OUT/"+input+"l")(t, out)
		var findings [2]string
		for i, file := range []string{input, filepath.Join(out, input+"l")} {
			_, report, _ := command(t, "", "analyze", file, "--json")
			_, findings[i], _ = strings.Cut(strings.ReplaceAll(report, file, "FILE"), `"findings"`)
		}
		if findings[0] != findings[1] || !strings.Contains(findings[0], `"warning"`) {
			t.Errorf("%s has the findings\n%s\nand its export\n%s", input, findings[0], findings[1])
		}
	}
}

func TestAMaskedFileDoesNotDependOnTheValues(t *testing.T) {
	plant(t)
	other := strings.ReplaceAll(readText(t, "watch.jsonl"), marker, "x9Y2-a-much-longer-value-")
	_, first, _ := command(t, "", "export", "watch.jsonl", "-o", "-")
	_, second, _ := command(t, other, "export", "-", "-o", "-")
	if first != second || !strings.Contains(first, "***2***") {
		t.Errorf("the exports differ, or have no marks:\n%.2000s\n%.2000s", first, second)
	}
}

func TestAFlagKeepsTheCredentials(t *testing.T) {
	plant(t)
	for name, write := range map[string]func(*testing.T, string){
		"f.html":  untilWatched("watch pods -n shop --serve=false --keep-credentials -o OUT/f.html"),
		"f.jsonl": untilWatched("record pods -n shop --keep-credentials -o OUT/f.jsonl"),
		"w.zip":   runs("export watch.jsonl --keep-credentials -o OUT/w.zip"),
		"r.jsonl": runs("export recording.jsonl --keep-credentials -o OUT/r.jsonl"),
		"pods":    served("serve --resources pods"),
	} {
		out := t.TempDir()
		if write(t, out); plantedIn([]byte(readText(t, filepath.Join(out, name)))) == nil {
			t.Errorf("%s has no credential", name)
		}
	}
}

// renders draws each kind of input in a format.
func renders(format string) func(*testing.T, string) {
	var lines []string
	for i, input := range []string{"own/mine.iq", "trace.jsonl", "kubectl.json", "watch.jsonl --finding 1", "recording.jsonl --finding 1", "program"} {
		if isTrace := input == "trace.jsonl" || input == "kubectl.json"; isTrace && format == figure.HTML {
			input += " --to 30"
		}
		lines = append(lines, "render "+input+" -o OUT/"+string(rune('a'+i))+"."+format)
	}
	return runs(lines...)
}

func withProgram(program string, write func(*testing.T, string)) func(*testing.T, string) {
	return func(t *testing.T, out string) {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("the format needs %s", program)
		}
		write(t, out)
	}
}
