package render

import (
	"html"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/text"
)

func TestRenderTakesAFiguresName(t *testing.T) {
	_, doc := renderHTML(t, "", "DeltaFIFO", "--lang", "zh", "--base", "https://docs.example.org/")
	first := find(doc, "li")[0]
	if caption := textOf(find(first, "p.caption")...); !strings.HasPrefix(caption, "DeltaFIFO 把 key") {
		t.Errorf("the first caption is %q", caption)
	}
	if links := find(first, "a"); len(links) != 1 || !strings.Contains(attr(links[0], "href"), "&iq=") {
		t.Error("want a link that holds the scenario")
	}
	if code, svg, stderr := command(t, "", "render", "indexer", "-o", "-"); code != 0 || !strings.Contains(svg, "ByIndex finds") {
		t.Errorf("want an image of the lookup; got exit code %d, %s", code, stderr)
	}
}

func TestTheCodeBlockOfEachFigureDrawsTheGallerysStep(t *testing.T) {
	folder := t.TempDir()
	var post strings.Builder
	for _, f := range catalog.All {
		post.WriteString(f.CodeBlock() + "\n\n")
	}
	source, out := filepath.Join(folder, "post.md"), filepath.Join(folder, "out", "post.md")
	if err := os.WriteFile(source, []byte(post.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, _, stderr := command(t, "", "render", source, "-o", out, "--format", "svg", "--plain"); code != 0 {
		t.Fatalf("exit code %d: %s", code, stderr)
	}
	written, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	images := strings.Split(strings.TrimSpace(string(written)), "\n\n")
	if len(images) != len(catalog.All) {
		t.Fatalf("%d images, want %d", len(images), len(catalog.All))
	}
	for i, f := range catalog.All {
		shown, err := export.RunFigure(f, "en")
		if err != nil {
			t.Fatal(err)
		}
		if alt := html.UnescapeString(images[i]); !strings.Contains(alt, text.Plain(shown.Caption)) {
			t.Errorf("%s: the post has %s, want the caption %q", f.ID, images[i], shown.Caption)
		}
	}
}

func TestTheGuidesListEveryFigure(t *testing.T) {
	for _, name := range []string{"guides/embedding.md", "zh/guides/embedding.md"} {
		guide, err := os.ReadFile("../../../docs/" + name)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range catalog.All {
			if !strings.Contains(string(guide), "`"+f.ID+"`") {
				t.Errorf("%s does not list %s", name, f.ID)
			}
		}
	}
}

func TestTheChineseManualRendersInChinese(t *testing.T) {
	pages, _ := filepath.Glob("../../../docs/zh/*.md") // the patterns are valid
	guides, _ := filepath.Glob("../../../docs/zh/guides/*.md")
	commands := 0
	for _, name := range append(pages, guides...) {
		page, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(page)) {
			if !strings.HasPrefix(strings.TrimSpace(line), "informerscope render ") {
				continue
			}
			commands++
			if !strings.Contains(line, "--lang zh") {
				t.Errorf("%s: add --lang zh to %s", name, line)
			}
		}
	}
	if commands == 0 {
		t.Error("found no command")
	}
}

func TestOnlyAStepAboutSyncNamesItsFields(t *testing.T) {
	for id, want := range map[string]bool{"has-synced": true, "first-light": false} {
		_, svg, stderr := command(t, "", "render", id, "--engine", "classic", "--step", "2", "-o", "-")
		if svg == "" || strings.Contains(svg, ">initialPopulationCount<") != want {
			t.Errorf("%s: want the count to be named: %t %s", id, want, stderr)
		}
	}
}
