//go:build browser && snippets

package browser

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/clitest"
)

// dialectPosts are posts with one block each, in the spelling of spellFences. The block is a
// figure in the listed generators, and gets a warning in the others.
var dialectPosts = map[string]struct{ text, drawnBy string }{
	"below-html":  {"<center>Caption</center>\n<<<\nAdd a\n'''\n", "hexo mkdocs"},
	"below-image": {"Text\n\n<img src=\"data:,\" width=\"50%\">\n<<<\nAdd a\n'''\n\nEnd\n", "hexo mkdocs"},
	"admonition":  {"!!!note\n\n    <<<\n    Add a\n    '''\n", "hexo mkdocs"},
	"footnote":    {"Text[^n]\n\n[^n]: A note\n\n    <<<\n    Add a\n    '''\n", "hexo hugo mdbook mkdocs"},
	"definition":  {"Term\n\n:   Meaning\n\n    <<<\n    Add a\n    '''\n", "hexo hugo mdbook mkdocs"},
	"left-open":   {"'''go\nx := 1\n    '''\n\n<<<\nAdd a\n'''\n", "hexo"},
	"braces":      {"''' { .informerscope }\nAdd a\n'''\n", "hexo mdbook mkdocs"},
	"comment":     {"<!--\n\n<<<\nAdd a\n'''\n\n-->\n", ""},
	"list":        {"1. one\n    <<<\n    Add a\n    '''\n2. two\n3. three\n", "hexo hugo mdbook mkdocs"},
	"list-text":   {"- one\n  <<<\n  Add a\n  '''\n  *more*\n- two\n- three\n", "hexo hugo mdbook mkdocs"},
}

// hugoPosts reach Hugo's hook with another page than their own.
var hugoPosts = map[string]string{
	"markdownify": "{{< md >}}\n<<<\nAdd a\n'''\n{{< /md >}}\n",
	"included":    "{{< include \"/notes/footnote\" >}}\n",
}

var (
	spellFences = strings.NewReplacer("<<<", "```informerscope", "'''", "```").Replace
	tightItems  = regexp.MustCompile(`(?s)<li>one.*?</li>\s*<li>two</li>\s*<li>three</li>`)
)

func TestSnippetDialects(t *testing.T) {
	for name, site := range adapterSites {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, name, site)
			folder := filepath.Dir(p.post)
			add := func(post, text string) {
				p.write(filepath.Join(folder, post+".md"), "---\ntitle: T\n---\n\n"+spellFences(text))
			}
			summary := ""
			for post, c := range dialectPosts {
				add(post, c.text)
				summary += "- [Post](notes/" + post + ".md)\n"
			}
			build := p.builds[0]
			switch name {
			case "mdbook":
				p.write("src/SUMMARY.md", summary)
			case "mkdocs":
				p.write("mkdocs.yml", p.files["mkdocs.yml"]+"markdown_extensions: [admonition, footnotes, def_list]\n")
			case "hugo":
				for post, text := range hugoPosts {
					add(post, text)
				}
				p.write("layouts/shortcodes/md.html", "<div>{{ .Inner | markdownify }}</div>")
				p.write("layouts/shortcodes/include.html", "{{ (site.GetPage (.Get 0)).RawContent | .Page.RenderString }}")
				build = "informerscope render content --generator hugo && hugo"
			}
			said, err := p.shell(build).CombinedOutput()
			if err != nil {
				t.Fatalf("%v\n%s", err, said)
			}
			for post, c := range dialectPosts {
				html := p.built(post)
				isDrawn, isNamed := strings.Contains(html, "<informerscope-figure "), strings.Contains(string(said), post+".md:")
				if want := strings.Contains(c.drawnBy, name); isDrawn != want || isNamed == want || strings.Contains(html, "&lt;informerscope-figure") {
					t.Errorf("%s is drawn: %t, and has a warning: %t\n%s\n%s", post, isDrawn, isNamed, said, html)
				}
				if strings.HasPrefix(post, "list") && !tightItems.MatchString(html) {
					t.Errorf("%s has lost its tight list:\n%s", post, html)
				}
			}
			for post := range hugoPosts {
				if name == "hugo" && !strings.Contains(p.built(post), "<informerscope-figure ") {
					t.Errorf("%s has no figure", post)
				}
			}
		})
	}
}

func TestSnippetListsInJekyll(t *testing.T) {
	p := project{adapterSite{out: "_site"}, t, t.TempDir()}
	for _, post := range []string{"list", "list-text"} {
		p.write("drafts/"+post+".md", "---\ntitle: T\n---\n\n"+spellFences(dialectPosts[post].text))
	}
	for _, format := range []string{"html", "svg"} {
		if said, err := p.shell("informerscope render drafts -o site/notes --format " + format + " && jekyll build -s site").CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, said)
		}
		for _, post := range []string{"list", "list-text"} {
			if html := p.built(post); !tightItems.MatchString(html) || !strings.Contains(html, "<picture>") || strings.Contains(html, "&lt;") {
				t.Errorf("%s as %s:\n%s", post, format, html)
			}
		}
	}
}

// built returns the page of a post in the folder notes.
func (p project) built(post string) string {
	name := filepath.Join(p.dir, p.out, "notes", post)
	if _, err := os.Stat(name); err != nil {
		return clitest.Content(p.t, name+".html")
	}
	return clitest.Content(p.t, filepath.Join(name, "index.html"))
}
