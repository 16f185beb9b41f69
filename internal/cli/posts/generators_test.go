package posts_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/render"
)

// adapter sends a generator's request to the command.
func adapter(t *testing.T, args string, request any) (code int, stdout, stderr string) {
	t.Helper()
	data, err := json.Marshal(request)
	must(t, err)
	return clitest.Run(t, render.Command(os.DirFS(web)), string(data), strings.Fields("render --format svg --theme light --layout phone "+args)...)
}

func TestAHexoAdapterThatPublishesDraftsIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "source/p.md", block("Add a"))
	code, stdout, stderr := adapter(t, "source --generator hexo", map[string]string{"path": "p.md", "markdown": block("Add a")})
	if code != 1 || stdout != "" || !strings.Contains(stderr, `require("informerscope/hexo")(hexo);`) {
		t.Errorf("got %d, %q and %q", code, stdout, stderr)
	}
}

func TestABookHasOnlyTheFiguresOfItsChapters(t *testing.T) {
	t.Chdir(t.TempDir())
	build := func(names ...string) {
		t.Helper()
		var items []any
		for _, name := range names {
			items = append(items, map[string]any{"Chapter": map[string]string{"path": name + ".md", "content": block("Add " + name)}})
		}
		if code, _, stderr := adapter(t, "--generator mdbook", []any{map[string]string{"root": "."}, map[string]any{"items": items}}); code != 0 {
			t.Fatal(stderr)
		}
		wantFiles(t, "src/informerscope-figures/*.svg", len(names)+1)
		wantFiles(t, "src/informerscope-figures/.posts/*", len(names))
	}
	for _, name := range []string{"kept", "unlisted", "deleted"} {
		put(t, "src/"+name+".md", block("Add "+name))
	}
	put(t, "src/informerscope-figures/logo.svg", "mine")
	build("kept", "unlisted", "deleted", "generated") // another preprocessor has made the last, which has no file
	must(t, os.Remove("src/deleted.md"))
	build("kept", "generated")
	build()
}

func TestHugosFiguresLeaveItsStaticFolder(t *testing.T) {
	current := clitest.Content(t, "../../../examples/adapters/hugo/render-codeblock-informerscope.html")
	t.Chdir(t.TempDir())
	const hook = "layouts/_default/_markup/render-codeblock-informerscope.html"
	put(t, "content/kept.md", block("Add kept"))
	put(t, "content/deleted.md", block("Add deleted"))
	// A release wrote the same folder to static, and Hugo copied it.
	renderSVG(t, 0, "content --generator hugo --theme dark --layout phone")
	must(t, os.Rename("assets", "static"))
	must(t, os.Remove("static/informerscope-figures.json"))
	must(t, os.CopyFS("public", os.DirFS("static")))
	must(t, os.Remove("content/deleted.md"))
	for _, folder := range []string{"static", "public"} {
		put(t, folder+"/informerscope-figures/0123456789abcdef.svg", "mine")
	}

	put(t, hook, `{{ resources.Get "informerscope-figures.json" }}`)
	renderSVG(t, 1, "content --generator hugo", filepath.FromSlash(hook), "generators.md#hugo")
	wantFiles(t, "static/informerscope-figures/*.svg", 3)

	put(t, hook, current)
	renderSVG(t, 0, "content --generator hugo --theme light --layout phone", "Hugo publishes 1 file in static")
	for _, folder := range []string{"static", "public"} {
		wantFiles(t, folder+"/informerscope-figures/*", 1)
		wantContent(t, folder+"/informerscope-figures/0123456789abcdef.svg", "mine")
	}
	wantFiles(t, "assets/informerscope-figures/*.svg", 1)
	renderSVG(t, 2, "content --generator hugo --assets-dir static/media", "does not apply to Hugo")
}

func TestHugosIndexHasTheErrors(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "content/a-broken.md", block("Ad a"))
	put(t, "content/good.md", block("Add good"))
	put(t, "content/plan.md", "---\nplan: true\n---\n"+block("Add planned"))
	renderSVG(t, 0, "content --generator hugo --theme light --layout phone", "warning: content/a-broken.md:2: ", "warning: content/plan.md:2: ")
	wantFiles(t, "assets/informerscope-figures/*.svg", 1)
	index := clitest.Content(t, "assets/informerscope-figures.json")
	for _, want := range []string{`"error": "content/a-broken.md:2: `, `"/content/plan.md": "content/plan.md:2: `} {
		if !strings.Contains(index, want) {
			t.Errorf("the index lacks %s:\n%s", want, index)
		}
	}
}
