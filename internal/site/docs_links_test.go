package site

import (
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/posts"
	postfigure "github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/site/figurehost"
)

var repository = os.DirFS("../..")

// allDocs returns the paths of the manual and of the Markdown files that lead to it.
func allDocs(t *testing.T) []string {
	t.Helper()
	names := slices.Sorted(maps.Keys(texts(t)))
	for _, pattern := range []string{"*.md", "core/*.md"} {
		found, err := fs.Glob(repository, pattern)
		if err != nil || len(found) == 0 {
			t.Fatalf("%s: %d files, %v", pattern, len(found), err)
		}
		names = append(names, found...)
	}
	return names
}

func renderedFile(t *testing.T, name string) string {
	t.Helper()
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		t.Fatal(err)
	}
	body, err := renderMarkdown(string(text))
	if err != nil {
		t.Fatal(err)
	}
	return body
}

// figureAnchors returns the markup of a page's named figures, which has the targets of the links to their steps.
func figureAnchors(t *testing.T, name string) (markup string) {
	text, _ := fs.ReadFile(repository, name) // renderedFile has read it
	read, err := post.Read(name, text, post.Any)
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range read.Blocks {
		if b.Settings["id"] == "" {
			continue
		}
		job, err := posts.Page{Post: read, Folder: repository, Path: name}.Job(b, postfigure.Options{Format: postfigure.SVG})
		if err != nil {
			t.Fatal(err)
		}
		job.Purpose = postfigure.Trial
		drawing, err := postfigure.Draw(t.Context(), job, figurehost.New(t.Context(), os.DirFS("../../web")))
		if err != nil {
			t.Fatal(err)
		}
		anchors, _, _ := strings.Cut(drawing.Markup(""), "<picture>")
		markup += anchors
	}
	return markup
}

func TestDocsLinksWorkInTheRepository(t *testing.T) {
	bodies := map[string]string{}
	rendered := func(name string) string {
		if bodies[name] == "" {
			bodies[name] = renderedFile(t, name) + figureAnchors(t, name)
		}
		return bodies[name]
	}
	for _, name := range allDocs(t) {
		for _, a := range attributes(t, []byte(rendered(name))) {
			if a.name != "href" && a.name != "src" {
				continue
			}
			u, err := url.Parse(a.value)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if u.IsAbs() {
				continue
			}
			target := name
			if u.Path != "" {
				target = path.Join(path.Dir(name), u.Path)
			}
			if _, err := fs.Stat(repository, target); err != nil {
				t.Errorf("%s: %v", name, err)
			} else if u.Fragment != "" && !strings.Contains(rendered(target), ` id="`+u.Fragment+`"`) {
				t.Errorf("%s: %s has no section %q", name, target, u.Fragment)
			}
		}
	}
}

func TestDocsNameExistingPathsAndMakeTargets(t *testing.T) {
	included, err := fs.Glob(repository, "build/make/*.mk")
	if err != nil {
		t.Fatal(err)
	}
	var makefile []byte
	for _, name := range append(included, "Makefile") {
		text, err := fs.ReadFile(repository, name)
		if err != nil {
			t.Fatal(err)
		}
		makefile = slices.Concat(makefile, []byte("\n"), text)
	}
	target := regexp.MustCompile(`(?m)(?:<code[^>]*>|^)make ([a-z-]+)`)
	source := regexp.MustCompile(`<code>((?:build|cmd|core|deploy|internal|scenarios|server|wasm|web)/[\w/.-]*\w)</code>`)
	for _, name := range allDocs(t) {
		body := generatedSection.ReplaceAllString(renderedFile(t, name), "")
		for _, m := range target.FindAllStringSubmatch(body, -1) {
			if !strings.Contains(string(makefile), "\n"+m[1]+":") {
				t.Errorf("%s: there is no make target %q", name, m[1])
			}
		}
		for _, m := range source.FindAllStringSubmatch(body, -1) {
			if _, err := fs.Stat(repository, m[1]); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func TestDocsKeepReleasedPaths(t *testing.T) {
	published := strings.Fields("docs/index docs/benchmarks docs/deviations docs/versions zh/docs/index zh/docs/versions")
	for name := range strings.FieldsSeq("quick-start authors teachers operators hosting developers scenarios trace links keys commands glossary faq") {
		published = append(published, "docs/"+name, "zh/docs/"+name)
	}
	tree := madeSite(t)
	for _, name := range published {
		if tree.Get(name+".html") == nil {
			t.Errorf("the site has no %s.html", name)
		}
	}
}

func TestDocsTableCellsKeepTheirText(t *testing.T) {
	for _, c := range []struct{ markdown, want string }{
		{markdownProse("<name> a|b [x](y) &amp;"), "&lt;name&gt; a|b [x](y) &amp;amp;"},
		{markdownProse("**完成。**然后 `a<b`"), "<b>完成。</b>然后 <code>a&lt;b</code>"},
		{markdownCode("a|b\n`c`"), "<code>a|b</code><br><code>`c`</code>"},
	} {
		got, err := renderMarkdown("| h |\n|---|\n| " + markdownCell(c.markdown) + " |\n")
		if err != nil || !strings.Contains(got, "<td>"+c.want+"</td>") {
			t.Errorf("%q renders as %q, %v; want the cell %q", c.markdown, got, err, c.want)
		}
	}
}
