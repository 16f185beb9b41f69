package site

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/site/lessonfiles"
	"github.com/informerscope/informerscope/internal/text/locales"
	"github.com/informerscope/informerscope/scenarios"
)

func mustMake(t *testing.T, o Options) *Tree {
	t.Helper()
	tree, err := Make(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

func mustWrite(t *testing.T, name, content string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestCommandWritesAnEmbedOnlyFolder(t *testing.T) {
	o, dir := options(t), t.TempDir()
	run := func(args ...string) (int, string) {
		var stderr strings.Builder
		return cli.Run(t.Context(), Command(o.Index, o.Web, o.Docs), append(args, "-o", dir), nil, io.Discard, &stderr), stderr.String()
	}
	for flag, want := range map[string]string{"--lessons=nope": `unknown lesson "nope"`, "--lessons=": "--lessons is empty", "--lang=fr": `unknown language "fr"`} {
		if code, stderr := run(flag); code != 2 || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit code %d, %q; want 2 and %q", flag, code, stderr, want)
		}
	}
	code, stderr := run("--embed-only", "--lessons=1.1", "--lang=en", "--no-precompress")
	if code != 0 || !strings.Contains(stderr, "lesson 1 of 1") {
		t.Fatalf("exit code %d: %s", code, stderr)
	}
	names, err := filesIn(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"index.html", "_headers", "v1/index.html", "v1/embed.js", "s/three-adds-one-job/index.html", "s/three-adds-one-job/2.svg"} {
		if !slices.Contains(names, want) {
			t.Errorf("%s is missing", want)
		}
	}
	var compressed []string
	for _, name := range names {
		if strings.Contains(name, "dirty-and-processing") || strings.HasPrefix(name, "zh/") || strings.HasPrefix(name, "docs/") || name == worker || path.Ext(name) == ".wasm" || path.Base(name) == standaloneName {
			t.Errorf("%s was not asked for", name)
		}
		if packed(name) && path.Ext(strings.TrimSuffix(name, ".gz")) != ".txt" && !strings.HasSuffix(name, ".json.gz") {
			compressed = append(compressed, path.Base(name))
		}
	}
	if !slices.Equal(compressed, []string{"app.wasm.gz", "diagnosis.wasm.gz"}) {
		t.Errorf("compressed files: %q, want only the binaries and the app's data", compressed)
	}
}

func TestCommandWritesOneCopyOfEachFileUnlessAsked(t *testing.T) {
	t.Parallel()
	o := options(t)
	o.Web.(fstest.MapFS)[wasmFile] = &fstest.MapFile{Data: make([]byte, 2*little)}
	for flag, want := range map[string][]string{
		"--fast":           {"app.wasm.gz"},
		"--no-precompress": {"app.wasm", "app.wasm.gz"},
		"--precompress":    {"app.wasm", "app.wasm.br", "app.wasm.gz"},

		"--embed-only --keep-wasm":                  {"app.wasm", "app.wasm.br", "app.wasm.gz"},
		"--embed-only --no-precompress":             {"app.wasm.gz"},
		"--embed-only --keep-wasm --no-precompress": {"app.wasm", "app.wasm.gz"},
	} {
		dir := t.TempDir()
		args := append(strings.Fields(flag), "--fast", "--lessons=1.1", "--lang=en", "-o", dir)
		var stderr strings.Builder
		if code := cli.Run(t.Context(), Command(o.Index, o.Web, o.Docs), args, nil, io.Discard, &stderr); code != 0 {
			t.Fatalf("%s: exit code %d: %s", flag, code, &stderr)
		}
		names, err := filesIn(dir)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, name := range names {
			if strings.HasPrefix(path.Base(name), "app.wasm") {
				got = append(got, path.Base(name))
			}
			hasTwin := packed(name) && slices.Contains(names, strings.TrimSuffix(name, path.Ext(name)))
			if hasTwin && flag == "--fast" {
				t.Errorf("by default, %s is a second copy", name)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s writes %q, want %q", flag, got, want)
		}
	}
}

func TestCompressedCopiesMatchAndReportProgress(t *testing.T) {
	o := options(t)
	o.EmbedOnly, o.Copies, o.Only, o.Quality = true, Precompressed, []string{}, 5
	o.Web.(fstest.MapFS)[wasmFile].Data = bytes.Repeat([]byte("\x00asm"), largeFile)
	o.Web.(fstest.MapFS)[wasmFile+".gz"] = &fstest.MapFile{Data: gzipped([]byte("an older build"), 1)}
	var lines []string
	o.Progress = func(line string) { lines = append(lines, line) }
	tree, checked := mustMake(t, o), 0
	for _, name := range tree.Names() {
		if tree.Get(name+".br") == nil {
			continue
		}
		checked++
		gz, err := gzip.NewReader(bytes.NewReader(tree.Get(name + ".gz")))
		if err != nil {
			t.Fatalf("%s.gz: %v", name, err)
		}
		for ext, r := range map[string]io.Reader{".gz": gz, ".br": brotli.NewReader(bytes.NewReader(tree.Get(name + ".br")))} {
			if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, tree.Get(name)) {
				t.Errorf("%s%s differs from the original (error: %v)", name, ext, err)
			}
		}
	}
	if checked < 5 {
		t.Errorf("only %d files were compressed", checked)
	}
	for _, want := range []string{"compressing app.wasm: 25%", "compressing app.wasm: 100%", "compressing pages, scripts and images: 100%"} {
		if !slices.Contains(lines, want) {
			t.Errorf("progress lacks %q: %q", want, lines)
		}
	}
}

func TestSingleLanguageSiteHasNoBrokenLinks(t *testing.T) {
	for lang, omitted := range map[string]string{"en": "zh/index.html", "zh": "s/three-adds-one-job/0.svg"} {
		o := options(t)
		o.Only, o.Languages, o.Base = few[:1], []string{lang}, "https://example.org/iq/"
		tree := mustMake(t, o)
		if tree.Get(omitted) != nil || tree.Get(lessonFolder(lang, few[0])+"0.svg") == nil {
			t.Errorf("--lang %s wrote the wrong language", lang)
		}
		crawlSite(t, tree, "/")
	}
}

func TestServeAndSiteHaveTheSameLessonFiles(t *testing.T) {
	const id = "dirty-and-processing"
	tree, lib, checked := madeSite(t), lessonfiles.NewLibrary(built(t)), 0
	for _, name := range tree.Names() {
		file, ok := strings.CutPrefix(name, lessonFolder("zh", id))
		if !ok || path.Ext(file) != ".svg" && path.Ext(file) != ".iq" {
			continue
		}
		checked++
		if got, err := lib.Read("zh", id, file); err != nil || !bytes.Equal(got, tree.Get(name)) {
			t.Errorf("%s differs on serve (error: %v)", name, err)
		}
	}
	if checked < 20 {
		t.Errorf("only %d files were compared", checked)
	}
	if got, err := lib.Read("en", id, "3.png"); err != nil || !bytes.HasPrefix(got, []byte("\x89PNG")) {
		t.Errorf("3.png on serve: %.8q, %v", got, err)
	}
	for _, name := range []string{"web/embed.js", "web/dist/stills/" + id + "/5.svg"} {
		if tree.Get(name) == nil {
			t.Errorf("the site lacks serve's URL %s", name)
		}
	}
}

func TestBaseReplacesHost(t *testing.T) {
	tree := madeSite(t)
	for _, name := range tree.Names() {
		if page := tree.Get(name); strings.Contains(name, "docs/") && (bytes.Contains(page, []byte("//HOST")) || bytes.Contains(page, []byte("HOST/v1")) || bytes.Contains(page, []byte(">HOST<"))) {
			t.Errorf("%s still has the HOST placeholder", name)
		}
	}
	if !bytes.Contains(tree.Get("docs/embed-api.html"), []byte("https://example.org/iq/v1/embed.js")) {
		t.Error("the snippets do not use --base")
	}
}

func TestHeadersFileIsUpdatedUntilTheUserEditsIt(t *testing.T) {
	generated := madeSite(t).Get(HeadersFile)
	if !bytes.Contains(generated, []byte("\n/iq/*\n  Access-Control-Allow-Origin: *\n")) {
		t.Errorf("_headers does not allow other origins under --base:\n%s", generated)
	}
	dir, tree := t.TempDir(), &Tree{}
	tree.Put(HeadersFile, generated)
	older := string(withChecksum([]byte("/*\n")))
	for before, want := range map[string]string{older: string(generated), older + "  X: y\n": older + "  X: y\n", "mine": "mine"} {
		mustWrite(t, filepath.Join(dir, ".informerscope-site.json"), `["_headers"]`)
		mustWrite(t, filepath.Join(dir, HeadersFile), before)
		if err := Write(t.Context(), tree, dir); err != nil {
			t.Fatal(err)
		}
		if got, _ := os.ReadFile(filepath.Join(dir, HeadersFile)); string(got) != want {
			t.Errorf("_headers was %q and is %q, want %q", before, got, want)
		}
	}
}

func TestUntitledLessonIsShownByID(t *testing.T) {
	o := options(t)
	o.Scenarios, o.Only, o.Languages = t.TempDir(), []string{"my-lesson"}, []string{"en"}
	mustWrite(t, filepath.Join(o.Scenarios, "mine.iq"), "id: my-lesson\n\nAdd a\n")
	tree := mustMake(t, o)
	for name, want := range map[string]string{
		"s/my-lesson/index.html": "<title>my-lesson · ", "s/my-lesson/handout.html": "#p=handout&amp;src=..%2Fs%2Fmy-lesson%2Fmy-lesson.iq&amp;lang=en", "course/index.html": "my-lesson</a>",
	} {
		page := string(tree.Get(name))
		if !strings.Contains(page, want) {
			t.Errorf("%s lacks %q", name, want)
		}
		for _, empty := range []string{"<h1></h1>", `"lead"></p>`, `content=""`, `alt=""`, "<figcaption></"} {
			if strings.Contains(page, empty) {
				t.Errorf("%s contains %s", name, empty)
			}
		}
	}
}

func TestLessonPreviewRevealsNoAnswer(t *testing.T) {
	for _, l := range scenarios.InOrder() {
		f, err := lessonfiles.Record(l)
		if err != nil {
			t.Fatal(err)
		}
		for n, step := range f.Run.Steps[:lessonfiles.Preview(f)+1] {
			if step.Gate != nil {
				t.Errorf("%s: the preview comes after the question at step %d", l.ID, n)
			}
		}
	}
	if _, rest, _ := strings.Cut(string(madeSite(t).Get("s/dirty-and-processing/index.html")), "<img "); !strings.HasPrefix(rest, `src="2.svg"`) {
		t.Errorf("the first image is %.20s, want the step before the first question", rest)
	}
}

func TestHomePageSaysWhatThisIsAndWhereToStart(t *testing.T) {
	home := string(madeSite(t).Get("index.html"))
	for _, want := range []string{
		`<title>[^<]*Kubernetes`, `<h1>[^<]*Kubernetes`, `name="description" content="[^"]*Kubernetes`, `href="https://github.com/informerscope/informerscope"`,
		`Core path`, `My controller has a problem`, `<li><a href="./v1/#s=[\w-]+&amp;step=`,
	} {
		if !regexp.MustCompile(want).MatchString(home) {
			t.Errorf("the home page does not match %s", want)
		}
	}
}

// The binary has each feature's messages as a separate file, in no particular order.
func TestMergedCatalogMatchesItsFiles(t *testing.T) {
	names, _ := filepath.Glob("../text/locales/*/en.json")
	var program []byte
	for _, name := range append(names, "../text/locales/en.json") {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		program = append(program, data...)
	}
	catalog, _ := locales.JSON("en")
	if !containsMessages(program, catalog) {
		t.Error("a current binary is reported as outdated")
	}
	if containsMessages(bytes.ReplaceAll(program, []byte("Kubernetes"), nil), catalog) {
		t.Error("a changed message is not noticed")
	}
}

// filesIn returns the files that the site in dir lists as its own.
func filesIn(dir string) (names []string, err error) {
	data, err := os.ReadFile(filepath.Join(dir, ".informerscope-site.json"))
	if err == nil {
		err = json.Unmarshal(data, &names)
	}
	return names, err
}
