package site

import "github.com/informerscope/informerscope/scenarios"

// redirectPage sends a visitor to the web app. It replaces a page that was not selected,
// because snippets and the docs link to its URL.
type redirectPage struct {
	page
	Target string
}

func (s *site) redirect(p page, target string) error {
	return s.render(p.Name, "redirect.html", redirectPage{p, target})
}

// embedHome writes the home page of an embed-only folder.
func (s *site) embedHome() error {
	p := s.page(scenarios.Languages[0], "index.html")
	p.Title = p.T("site.title")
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
