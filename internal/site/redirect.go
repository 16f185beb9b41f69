package site

import (
	"path"
	"regexp"

	"github.com/informerscope/informerscope/scenarios"
)

// redirectPage sends a visitor to the web app. It replaces a page that was not selected,
// because snippets and the docs link to its URL.
type redirectPage struct {
	page
	Target string
}

func (s *site) redirect(p page, target string) error {
	return s.render(p.Name, "redirect.html", redirectPage{page: p, Target: target})
}

// embedHome writes the home page of an embed-only folder.
func (s *site) embedHome() error {
	p := s.page(scenarios.Languages[0], "index.html")
	p.Title = p.T("front.title")
	return s.redirect(p, p.Program)
}

// redirectOmitted keeps links to the lessons that were not selected working.
func (s *site) redirectOmitted() error {
	for _, lang := range scenarios.Languages {
		if s.omitsLanguageOf(langFolder(lang)) {
			continue
		}
		for _, l := range scenarios.InOrder() {
			p := s.page(lang, lessonFolder(lang, l.ID)+"index.html")
			if s.tree.Get(p.Name) != nil {
				continue
			}
			p.Title = lessonTitle(l, lang)
			if err := s.redirect(p, p.App("s="+l.ID)); err != nil {
				return err
			}
		}
	}
	return nil
}

// lessonFileLink matches a relative link to a file in a lesson's folder, and captures the folder.
var lessonFileLink = regexp.MustCompile(`href="((?:\.\./)+(?:\w+/)?s/[\w-]+/)[\w.-]+"`)

// relinkOmitted points links to the files of an omitted lesson at that lesson's redirect page.
func (s *site) relinkOmitted(name string, html []byte) []byte {
	return lessonFileLink.ReplaceAllFunc(html, func(link []byte) []byte {
		folder := string(lessonFileLink.FindSubmatch(link)[1])
		if s.tree.Get(path.Join(path.Dir(name), folder, "handout.html")) != nil {
			return link
		}
		return []byte(`href="` + folder + `"`)
	})
}
