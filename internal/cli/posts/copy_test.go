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

// renderSVG checks the exit code, and that standard error has some texts.
func renderSVG(t *testing.T, wantCode int, args string, says ...string) {
	t.Helper()
	code, _, stderr := clitest.Run(t, render.Command(os.DirFS(web)), "", strings.Fields("render --format svg "+args)...)
	for _, text := range says {
		if !strings.Contains(stderr, text) {
			t.Errorf("render %s does not say %q: %s", args, text, stderr)
		}
	}
	if code != wantCode {
		t.Fatalf("render %s = %d, want %d: %s", args, code, wantCode, stderr)
	}
}

func wantFiles(t *testing.T, pattern string, want int) {
	t.Helper()
	if got, _ := filepath.Glob(pattern); len(got) != want {
		t.Errorf("got %v, want %d files", got, want)
	}
}

func wantContent(t *testing.T, name, want string) {
	t.Helper()
	if got := clitest.Content(t, name); got != want {
		t.Errorf("%s has %q, want %q", name, got, want)
	}
}

func TestAnAuthorsFileIsNotReplaced(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "README.md", "By hand")
	put(t, "docs/README.md", "Manual")
	put(t, "docs/p.md", "Text\n\n"+block("Add a"))
	renderSVG(t, 2, "docs -o .", "README.md, which is not render's copy of docs/README.md")
	renderSVG(t, 2, "docs/README.md -o ./", "would overwrite")
	wantContent(t, "README.md", "By hand")
	wantFiles(t, "*", 2)

	renderSVG(t, 0, "docs -o out")
	put(t, "docs/README.md", "New manual")
	put(t, "out/p.md", strings.ReplaceAll(clitest.Content(t, "out/p.md"), "\n", "\r\n")) // as Git does
	put(t, "docs/p.md", "New text\n\n"+block("Add a"))
	renderSVG(t, 0, "docs -o out")
	wantContent(t, "out/README.md", "New manual")

	must(t, os.RemoveAll("out/informerscope-figures"))
	renderSVG(t, 0, "docs -o out --theme dark")
	put(t, "out/README.md", "New manual, corrected")
	renderSVG(t, 2, "docs -o out", "out/README.md, which was edited")
	renderSVG(t, 2, "docs/README.md -o out/README.md", "out/README.md, which was edited")
	wantContent(t, "out/README.md", "New manual, corrected")
}

func TestAFileThatTheOutputNamesIsReplacedOnlyIfItIsOurs(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "post.md", block("Add a"))
	put(t, "notes.md", "By hand")
	renderSVG(t, 2, "post.md -o notes.md", "notes.md, which is not render's copy")
	wantContent(t, "notes.md", "By hand")
	wantFiles(t, "*", 2)

	put(t, "empty.md", "")
	renderSVG(t, 0, "post.md -o empty.md")
	put(t, "post.md", "New text\n\n"+block("Add b"))
	renderSVG(t, 0, "post.md -o empty.md")
	wantFiles(t, "informerscope-figures/.posts/*", 1)
}

func TestAFigureIsDeletedOnlyWhenNothingNamesIt(t *testing.T) {
	t.Chdir(t.TempDir())
	const images = "out/informerscope-figures/*.svg"
	put(t, "a.md", block("Add a"))
	put(t, "b.md", block("Add b"))
	renderSVG(t, 0, "a.md -o out/ --plain")
	must(t, os.Rename("out/a.md", "out/published.md"))
	renderSVG(t, 0, "b.md -o out/ --plain --prune", "kept 1 file of old figures, which out/published.md links to")
	put(t, "a.md", block("Add changed"))
	renderSVG(t, 0, "a.md -o out/ --plain", "kept 1 file")
	wantFiles(t, images, 3)

	put(t, "b.md", block("Add changed"))
	renderSVG(t, 0, "b.md -o out/ --plain", "deleted 1 file")
	must(t, os.Remove("out/published.md"))
	must(t, os.Remove("out/a.md"))
	renderSVG(t, 0, "b.md -o out/ --plain")
	wantFiles(t, images, 3)
	renderSVG(t, 0, "b.md -o out/ --plain --prune", "deleted 2 files")
	wantFiles(t, "out/informerscope-figures/b-01-*.svg", 1)
	wantFiles(t, "out/informerscope-figures/.posts/*", 1)
}

func TestANamesakeDoesNotDeleteAPostsFigures(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "go/index.md", block("Add a"))
	put(t, "k8s/index.md", block("Add b"))
	renderSVG(t, 0, "go -o out --plain")
	renderSVG(t, 0, "k8s -o out --plain", "out/index.md was the copy of go/index.md")
	renderSVG(t, 0, "k8s -o out --plain")
	wantFiles(t, "out/*/go-01-*", 1)
	renderSVG(t, 0, "k8s -o out --plain --prune", "deleted 1 file")
}

func TestAPostElsewhereInTheSiteKeepsItsFigures(t *testing.T) {
	t.Chdir(t.TempDir())
	const args = "drafts -o site/_posts --assets-dir site/assets --assets-url /assets --plain"
	put(t, "drafts/a.md", block("Add a"))
	renderSVG(t, 0, args)
	must(t, os.Rename("site/_posts/a.md", "site/about.md"))
	put(t, "drafts/a.md", block("Add b"))
	renderSVG(t, 0, args, "which site/about.md links to")
	put(t, "site/.jekyll-cache/entry", clitest.Content(t, "site/about.md"))
	must(t, os.Remove("site/about.md"))
	renderSVG(t, 0, args, "deleted 1 file")
}

func TestOutputsDoNotBecomeInputs(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a.md", block("Add a"))
	put(t, "text.md", "No figures")
	elsewhere := t.TempDir()
	put(t, elsewhere+"/b.md", block("Add b"))
	if err := os.Symlink(elsewhere, "linked"); err != nil {
		t.Skip(err)
	}
	for _, out := range []string{"out", "out2", "out"} {
		renderSVG(t, 0, ". -o "+out, "skipped linked: it is a symbolic link to a folder")
	}
	wantFiles(t, "out*/*.md", 4)
	wantFiles(t, "out*/out*", 0)
}

// asVersion0 turns an output folder into one whose records have no sums, and omit the posts without figures.
func asVersion0(t *testing.T, out string) {
	names, _ := filepath.Glob(out + "/informerscope-figures/.posts/*")
	for _, name := range names {
		var record struct {
			Post    string
			Figures map[string]any
		}
		must(t, json.Unmarshal([]byte(clitest.Content(t, name)), &record))
		data, _ := json.Marshal(record)
		if put(t, name, string(data)); record.Figures == nil {
			must(t, os.Remove(name))
		}
	}
}

func TestAFileThatVersion0DidNotRecordIsKept(t *testing.T) {
	t.Chdir(t.TempDir())
	const long = "a\nb\nc\nd\n"
	put(t, "in/p.md", block("Add a"))
	put(t, "in/changed.md", long+"Old\n")
	put(t, "in/unchanged.md", "Same")
	put(t, "in/drawn.md", "No figure yet")
	renderSVG(t, 0, "in -o out")
	asVersion0(t, "out")
	put(t, "out/own.md", "By hand") // as after a checkout, it is as old as the copies
	put(t, "in/p.md", "New text\n\n"+block("Add b"))
	put(t, "in/changed.md", long+"New\n")
	put(t, "in/drawn.md", "Now with a figure\n\n"+block("Add c"))
	put(t, "in/own.md", "Namesake")
	renderSVG(t, 0, "in/p.md -o out/") // no record of version 0 is left
	for range 2 {
		renderSVG(t, 0, "in -o out", "out/own.md was not updated", "out/changed.md was not updated", "out/drawn.md was not updated")
		wantContent(t, "out/drawn.md", "No figure yet")
		wantContent(t, "out/own.md", "By hand")
		wantContent(t, "out/changed.md", long+"Old\n")
	}
	if got := clitest.Content(t, "out/p.md"); !strings.HasPrefix(got, "New text") {
		t.Errorf("the recorded copy was not updated: %s", got)
	}

	must(t, os.Remove("out/changed.md"))
	put(t, "in/unchanged.md", "Edited later")
	renderSVG(t, 0, "in -o out --prune")
	wantContent(t, "out/changed.md", long+"New\n")
	wantContent(t, "out/unchanged.md", "Edited later")
	wantContent(t, "out/own.md", "By hand")
}

func TestAPlainImageIsNamedAfterItsPostAndPlace(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "in/工作队列 (1).md", block("Add a")+block("Add a"))
	put(t, "in/retries/_index.md", block("Add a"))
	renderSVG(t, 0, "in -o out --plain")
	for _, start := range []string{"工作队列-1-01-", "工作队列-1-02-", "retries-01-"} {
		wantFiles(t, "out/informerscope-figures/"+start+"*.svg", 1)
	}
}

func TestAPostInMDXGetsPlainImages(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "p.mdx", "<Note>\n"+strings.TrimSpace(block("Add a"))+"\n</Note>\n")
	renderSVG(t, 0, "p.mdx -o out/")
	if got := clitest.Content(t, "out/p.mdx"); !strings.HasPrefix(got, "<Note>\n\n![") {
		t.Errorf("got %s", got)
	}
}

func TestSeveralBlocksAreNotOneScenario(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "p.md", block("Add a")+block("Add b"))
	renderSVG(t, 1, "p.md -o one.svg", "several figures, at lines 1 and 5", "-o out/post.md")
}

func TestACopyInVitePressNamesThePlugin(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "post.md", block("Add a"))
	put(t, "docs/.vitepress/config.mjs", "")
	for args, wantsWarning := range map[string]bool{"-o docs/notes/": true, "-o docs/images/ --format svg": false, "-o out/": false} {
		_, _, stderr := clitest.Run(t, render.Command(os.DirFS(web)), "", strings.Fields("render post.md --app=false "+args)...)
		if strings.Contains(stderr, "informerscope/markdown-it") != wantsWarning {
			t.Errorf("render %s says %s", args, stderr)
		}
	}
}
