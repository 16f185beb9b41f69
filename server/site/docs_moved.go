package site

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"

	"github.com/informerscope/informerscope/scenarios"
)

// movedPages lists the released pages whose text is now elsewhere. Each Markdown file holds one line
// of links to the new place, for readers of the repository, and the site redirects to the first link.
var movedPages = []docPage{
	{name: "examples", file: "guides/embed-examples.md"},
	{name: "drop-in", file: "guides/drop-in.md"},
	{name: "recording", file: "guides/recording.md"},
	{name: "troubleshooting", file: "guides/troubleshooting.md"},
	{name: "trace-2", file: "reference/trace-format-2.md"},
	{name: "weight", file: "web-performance.md"},
}

// movedLink captures the text and the target of a Markdown link.
var movedLink = regexp.MustCompile(`\[([^\]]+)\]\(([^)]+)\)`)

// redirectMovedDocs writes a redirect at the URL of each moved page.
func (s *site) redirectMovedDocs() error {
	for _, lang := range scenarios.Languages {
		for _, d := range movedPages {
			text, err := fs.ReadFile(s.Docs, d.source(lang))
			if errors.Is(err, fs.ErrNotExist) { // the page had no translation
				continue
			}
			if err != nil {
				return err
			}
			m := movedLink.FindStringSubmatch(string(text))
			if m == nil {
				return fmt.Errorf("%s: no link to the page that replaces it", d.source(lang))
			}
			p := s.page(lang, d.url(lang))
			p.Title = m[1]
			moved := redirectPage{page: p, Target: siteHref(p, d, m[2]), Moved: true}
			if err := s.render(p.Name, "redirect.html", moved); err != nil {
				return err
			}
		}
	}
	return nil
}
