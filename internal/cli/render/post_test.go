package render

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli/clitest"
)

func block(lines ...string) string {
	return "```informerscope\n" + strings.Join(lines, "\n") + "\n```\n"
}

func put(t testing.TB, name, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

// renderSVG renders posts with images, which needs no web folder. It checks the exit code and returns standard error.
func renderSVG(t *testing.T, want int, args string) string {
	t.Helper()
	code, _, stderr := command(t, "", strings.Fields("render --format svg "+args)...)
	if code != want {
		t.Fatalf("render %s = %d, want %d: %s", args, code, want, stderr)
	}
	return stderr
}

func wantAll(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("%q is missing from:\n%.3000s", part, got)
		}
	}
}

// snapshot returns the time and the content of each file in the current directory.
func snapshot(t *testing.T) map[string]string {
	files := map[string]string{}
	if err := filepath.Walk(".", func(name string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().IsRegular() {
			files[name] = info.ModTime().String() + clitest.Content(t, name)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return files
}

var figureURL = regexp.MustCompile(`[./]*informerscope-figures/[\w.-]+`)

// figuresOf returns the content of all files to which a post refers.
func figuresOf(t *testing.T, name string) (all string) {
	t.Helper()
	for _, url := range figureURL.FindAllString(clitest.Content(t, name), -1) {
		all += clitest.Content(t, filepath.Join(filepath.Dir(name), url))
	}
	return all
}

// Authors keep their posts, so add to this fixture but do not change it.
func TestPostOfTheFirstVersion(t *testing.T) {
	out := filepath.Join(t.TempDir(), "post.md")
	if code, stdout, stderr := command(t, "", "render", "testdata/post-v1/post.md", "-o", out); code != 0 || stdout != "" || strings.Contains(stderr, "note:") {
		t.Fatal(code, stdout, stderr)
	}
	parts := strings.Split(clitest.Content(t, out), "\n\n")
	for i, want := range [][]string{
		{"title: Blocks"},
		{"<informerscope-figure", "-phone.svg", "-dark.svg"},
		{"<informerscope-figure", `alt="An index by node"`},
		{"> <div"},
		{"- ![", ".png)"},
		{"<p><picture>", "它在等待"},
		{"<informerscope-figure", "<picture>", "-dark.svg"},
		{"```iq\nAdd listing\n```\n"},
	} {
		wantAll(t, parts[i], want...)
	}
	wantAll(t, figuresOf(t, out), `data-theme=\"dark\"`, "prefers-reduced-motion")
}

func TestPostImagesHaveTheirSizeInEveryFormat(t *testing.T) {
	dir := t.TempDir()
	put(t, dir+"/p.md", block("from: 1", "step: 1", "cut: true", "theme: light", "Add a"))
	for format, widths := range map[string][2]string{"svg": {"338", "656"}, "png": {"338", "656"}, "gif": {"338", "660"}} {
		renderSVG(t, 0, dir+"/p.md -o "+dir+"/out.md --format "+format)
		wantAll(t, clitest.Content(t, dir+"/out.md"), "-phone."+format+`" width="`+widths[0], `width="`+widths[1])
	}
}

func TestPostFiguresLinkToTheAppAndAreReproducible(t *testing.T) {
	dir := t.TempDir()
	put(t, dir+"/p.md", block("Add a"))
	for _, out := range []string{"/a/p.md", "/b/p.md"} {
		if err := renderQuietly(t.Context(), dir+"/p.md", "-o", dir+out, "--base=https://app.example/", "--code=false", "--playable=false"); err != nil {
			t.Fatal(err)
		}
	}
	first := figuresOf(t, dir+"/a/p.md")
	if wantAll(t, first, "https://app.example/v1/#"); first != figuresOf(t, dir+"/b/p.md") {
		t.Error("two runs drew different figures")
	}
}

func TestPostsReuseFiguresAndDeleteOnlyTheirOwn(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a.md", block("Add shared")+block("file: sub/own.iq"))
	put(t, "sub/b.md", block("Add shared"))
	put(t, "sub/own.iq", "Add first")
	put(t, "text.md", "No figures")
	put(t, "out/informerscope-figures/0123456789abcdef.svg", "not ours")
	render := func(drawn, images int) {
		t.Helper()
		wantAll(t, renderSVG(t, 0, ". -o out --layout phone --theme light"), fmt.Sprintf("(%d drawn", drawn))
		if found, _ := filepath.Glob("out/*/*.svg"); len(found) != images+1 {
			t.Errorf("got %v, want %d images and the user's", found, images)
		}
	}
	render(2, 2)
	before := snapshot(t)
	if render(0, 2); !maps.Equal(before, snapshot(t)) {
		t.Error("unchanged posts were written again")
	}
	put(t, "sub/own.iq", "Add second")
	put(t, "a.md", block("file: sub/own.iq"))
	render(1, 2)
	wantAll(t, figuresOf(t, "out/a.md")+figuresOf(t, "out/sub/b.md"), "second", "shared")
	put(t, "out/"+figureURL.FindString(clitest.Content(t, "out/a.md")), "damaged")
	put(t, "sub/b.md", "No figures")
	render(1, 1)
}

func TestPostErrorsNameEveryLineAndChangeNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "in/p.md", block("Add a"))
	renderSVG(t, 0, "in -o out")
	put(t, "outside.iq", "Add a")
	put(t, "in/bad.iq", "Add a\nW1 Gte\nAdd b")
	if err := os.Symlink("../outside.iq", "in/link.iq"); err != nil {
		t.Skip(err)
	}
	source := "---\ntitle: x\n---\n" + block("alt: x", "seed: 1", "seed: 2", "", "Add a") + block("Add fine")
	want := []string{"p.md:7: seed is already set on line 6"}
	for text, message := range map[string]string{ // ! marks the line
		"alt: x\nAdd a\n!Ad b\nAdd c":     "",
		"!Ad b\nAdd c":                    "",
		"!Ad b\n\nAdd c":                  "",
		"Add a\n!Dnoe a":                  "",
		"Add a\n\n!Frobnicate the key.":   "",
		"alt: x\n!step: 9\nAdd a":         "step 9",
		"!theme: drak\nAdd a":             `theme "drak"`,
		"!scale: big\nAdd a":              `scale "big"`,
		"!format: webm\nAdd a":            `format "webm"`,
		"load: polling\n!objects: plenty": "",
		"!figure: workqeue":               "no figure",
		"!file: bad.iq":                   "bad.iq:2: ",
		"!file: none.iq":                  "none.iq: no such file",
		"!file: ../outside.iq":            "../outside.iq is outside",
		"!file: link.iq":                  "link.iq: a symbolic link",
	} {
		before, after, _ := strings.Cut(block(text), "!")
		want = append(want, fmt.Sprintf("p.md:%d: %s", strings.Count(source+before, "\n")+1, message))
		source += before + after
	}
	put(t, "in/p.md", source)
	before := snapshot(t)
	wantAll(t, renderSVG(t, 1, "in -o out"), want...)
	if !maps.Equal(before, snapshot(t)) {
		t.Error("the output has changed")
	}
}

func TestPostIsNeverOverwritten(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "in/p.md", block("Add a"))
	put(t, "in/other.md", block("Add b"))
	put(t, "in/sub/p.md", "Only text")
	if err := os.Symlink("in", "link"); err != nil {
		t.Skip(err)
	}
	for _, args := range []string{"in/p.md -o in/p.md", "in/p.md -o in", "in/p.md -o link/p.md", "in/p.md -o in/other.md", "in -o link", "in -o in/sub",
		"in/sub/p.md -o in/sub/p.md", "in/p.md -o new/../in/p.md"} {
		wantAll(t, renderSVG(t, 2, args), "would overwrite")
	}
}

func TestPostWithAPastedScenarioIsStillOneImage(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "p.md", "Try this:\n"+block("id: mine", "", "Add a"))
	renderSVG(t, 0, "p.md -o one.svg")
	renderSVG(t, 0, "p.md -o out/")
	clitest.WellFormed(t, clitest.Content(t, "one.svg"))
	clitest.WellFormed(t, clitest.Content(t, "out/mine.svg"))
	put(t, "p.md", block("figure: workqueue"))
	wantAll(t, renderSVG(t, 1, "p.md -o one.svg"), "-o out/post.md")
}

func renderQuietly(ctx context.Context, args ...string) error {
	cmd := Command(os.DirFS("../../../web"))
	cmd.SetArgs(args)
	cmd.SetErr(io.Discard)
	return cmd.ExecuteContext(ctx)
}

// Users have copies of the adapters, so these requests must keep working.
func TestPostRequestsOfAdapters(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "src/sub/p.md", "---\nlang: zh\n---\n"+block("figure: workqueue"))
	body, _ := json.Marshal(block("figure: workqueue"))
	page := `{"path": "sub/p.md", "root": "/blog/", "skipsUnpublished": true, "markdown": ` + string(body) + `}`
	book := `[{"root": "."}, {"x": 1, "sections": ["Separator", {"Chapter": {"path": null, "sub_items": [{"Chapter": {"path": "sub/p.md", "content": ` + string(body) + `}}]}}]}]`
	for _, c := range []struct{ args, request, url, field string }{
		{"hexo src", page, "(/blog/informerscope-figures/", `"files":{"informerscope-figures/`},
		{"mkdocs src", page, "(/blog/informerscope-figures/", `"markdown":`},
		{"mdbook", book, "(../informerscope-figures/", `"x":1`},
	} {
		args := strings.Fields("render --plain --generator " + c.args)
		_, stdout, stderr := command(t, c.request, args...)
		wantAll(t, stdout+stderr, c.url, c.field, "处理")
		_, _, stderr = command(t, c.request, append(args, "--step=99")...)
		wantAll(t, stderr, "p.md:5: ")
	}
	renderSVG(t, 0, "--generator mdbook supports html")
	renderSVG(t, 0, "--generator hugo src")
	wantAll(t, clitest.Content(t, "assets/informerscope-figures.json"), `"4c47f28ae36e6f27ed4f47f3b220660e52ee4df582d03d54b612d000ac5ac9d2"`, `"/informerscope-figures/`)
}

func TestPostReferenceShowsTheAdapters(t *testing.T) {
	adapters, _ := filepath.Glob("../../../examples/adapters/*/*.*")
	if len(adapters) != len(generators) {
		t.Fatalf("got the adapters %v", adapters)
	}
	for _, docs := range []string{"../../../docs", "../../../docs/zh"} {
		wantAll(t, clitest.Content(t, docs+"/guides/posts.md"), clitest.Content(t, "../../../examples/blog/pages.yml"))
		for _, adapter := range adapters {
			want := clitest.Content(t, adapter)
			if strings.Contains(adapter, hexo) { // the reference shows the plugin, and links to the adapter
				want = strings.TrimPrefix(adapter, "../../..")
			}
			wantAll(t, clitest.Content(t, docs+"/reference/generators.md"), want)
		}
	}
}

// BenchmarkPost renders interactive figures. The targets are at most 0.1 for unchanged/first, and 11 for tenfold/first.
func BenchmarkPost(b *testing.B) {
	const blocks, repeats = 4, 10
	write := func(n int) (dir string) {
		var source strings.Builder
		for i := range n {
			add := fmt.Sprintf("Add k%02d", i)
			source.WriteString(block(add, "Add db", "W1 Get", add, "W1 Done"))
		}
		dir = b.TempDir()
		put(b, dir+"/post.md", source.String())
		return dir
	}
	seconds := func(dir string) float64 {
		start := time.Now()
		if err := renderQuietly(b.Context(), dir+"/post.md", "-o", dir+"/out/post.md"); err != nil {
			b.Fatal(err)
		}
		return time.Since(start).Seconds()
	}
	var first, unchanged, tenfold float64
	for b.Loop() {
		// The short posts surround the long one and take as long in total, so that other load affects both alike.
		for i := range repeats {
			if i == repeats/2 {
				tenfold += seconds(write(10 * blocks))
			}
			dir := write(blocks)
			first += seconds(dir) / repeats
			unchanged += seconds(dir) / repeats
		}
	}
	b.ReportMetric(first/float64(b.N), "s/first")
	b.ReportMetric(unchanged/first, "unchanged/first")
	b.ReportMetric(tenfold/first, "tenfold/first")
}
