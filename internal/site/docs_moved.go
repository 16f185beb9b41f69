package site

import (
	"io/fs"
	"slices"

	"github.com/informerscope/informerscope/scenarios"
)

// movedPage is a released page of the manual whose text is now part of another page.
type movedPage struct {
	name     string            // was published as docs/<name>.html
	to       string            // name of the page in docPages that has the text
	sections map[string]string // by language, the id of the section that has the text; none if it is the whole page
}

var movedPages = []movedPage{
	{"examples", "embed-api", map[string]string{"en": "embed-examples", "zh": "嵌入示例"}},
	{"drop-in", "developers", map[string]string{"en": "drop-in-replacement", "zh": "直接替换"}},
	{"recording", "traces", nil},
	{"troubleshooting", "faq", map[string]string{"en": "troubleshooting", "zh": "故障排查"}},
	{"trace-2", "trace", nil},
	{"weight", "benchmarks", map[string]string{"en": "web-app-performance"}},
}

// redirectMovedDocs writes a redirect at the URL of each moved page, in each language that its target has.
func (s *site) redirectMovedDocs() error {
	for _, lang := range scenarios.Languages {
		for _, moved := range movedPages {
			target := docPages[slices.IndexFunc(docPages, func(d docPage) bool { return d.name == moved.to })]
			if !s.hasDoc(target.url(lang)) {
				continue
			}
			text, err := fs.ReadFile(s.Docs, target.source(lang))
			if err != nil {
				return err
			}
			p := s.page(lang, docPage{name: moved.name}.url(lang))
			p.Title = docTitle(string(text))
			href := p.Root + target.url(lang)
			if section := moved.sections[lang]; section != "" {
				href += "#" + section
			}
			if err := s.render(p.Name, "redirect.html", redirectPage{page: p, Target: href, Moved: true}); err != nil {
				return err
			}
		}
	}
	return nil
}
