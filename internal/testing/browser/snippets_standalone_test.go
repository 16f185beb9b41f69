//go:build browser && snippets

package browser

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Each tool builds a site with a standalone file, as the reference of embeds says.
func TestSnippetOfAStandaloneFile(t *testing.T) {
	_, content, snippet := standaloneFile(t, "status-loop")
	reference, err := os.ReadFile(filepath.Join(Root(t), "docs/reference/embed-api.md"))
	if err != nil {
		t.Fatal(err)
	}
	documented := func(code string) string {
		if !strings.Contains(string(reference), "`"+code+"`") {
			t.Errorf("the reference does not say %s", code)
		}
		return code
	}
	withSource := func(src string) string { return strings.Replace(snippet, `src="lesson.html"`, documented(src), 1) }
	for name, added := range map[string]map[string]string{
		"hugo": {
			documented("static/") + "lesson.html":     reporting(content),
			documented("layouts/shortcodes/raw.html"): documented("{{ .Inner }}"),
			"content/post.md":                         "---\ntitle: Post\n---\n\n" + documented("{{< raw >}}") + withSource(`src="/lesson.html"`) + documented("{{< /raw >}}"),
		},
		"mkdocs": {"docs/lesson.html": reporting(content), "docs/post.md": "# Post\n\n" + withSource(`src="../lesson.html"`)},
	} {
		t.Run(name, func(t *testing.T) {
			use := tools[name]
			maps.Copy(added, use.files)
			use.at = "post/"
			p := Open(t, use.make(t, added), Options{Before: hearsPosition})
			p.Wait(`window.position?.startsWith("step 0 ")`)
			clickStepInFrame(p)
			p.Wait(`window.position.startsWith("step 1 ")`)
			p.Shot("snippet-standalone-" + name)
		})
	}
}
