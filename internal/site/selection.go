package site

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/scenarios"
)

// SelectionError reports an unknown language in Options.Languages, or an unknown lesson in Options.Only.
type SelectionError string

func (e SelectionError) Error() string { return string(e) }

// selectContent resolves Options.Only and Options.Languages into s.lessons and s.langs.
func (s *site) selectContent(own []*scenarios.Lesson) error {
	for _, lang := range s.Languages {
		if !slices.Contains(scenarios.Languages, lang) {
			return SelectionError(fmt.Sprintf("--lang: unknown language %q; use %s", lang, strings.Join(scenarios.Languages, " or ")))
		}
	}
	for _, lang := range scenarios.Languages {
		if len(s.Languages) == 0 || slices.Contains(s.Languages, lang) {
			s.langs = append(s.langs, lang)
		}
	}
	all := slices.Concat(scenarios.InOrder(), own)
	wanted := map[string]bool{}
	for _, id := range s.Only {
		if l := scenarios.Find(id); l != nil {
			id = l.ID
		}
		if !hasLesson(all, id) {
			return SelectionError(fmt.Sprintf("--lessons: unknown lesson %q; use an id such as dirty-and-processing, or a lesson number such as 1.2", id))
		}
		wanted[id] = true
	}
	for _, l := range own {
		if s.Only != nil && !wanted[l.ID] {
			s.Progress(fmt.Sprintf("warning: skipping %s from --scenarios because --lessons does not list it", l.ID))
		}
	}
	s.lessons = slices.DeleteFunc(all, func(l *scenarios.Lesson) bool { return s.Only != nil && !wanted[l.ID] })
	return nil
}

func hasLesson(lessons []*scenarios.Lesson, id string) bool {
	return slices.ContainsFunc(lessons, func(l *scenarios.Lesson) bool { return l.ID == id })
}

// omitsLanguageOf reports whether a page belongs to a language that was not selected. English
// pages are never omitted: they include the site's root and the untranslated docs.
func (s *site) omitsLanguageOf(name string) bool {
	for _, lang := range scenarios.Languages[1:] {
		if strings.HasPrefix(name, langFolder(lang)) {
			return !slices.Contains(s.langs, lang)
		}
	}
	return false
}

// omitsWebFile reports whether the site can do without a file of the web app.
func (s *site) omitsWebFile(name string) bool {
	if name == apparchive.Page || name == "app/post-files.js" { // only render uses them
		return true
	}
	if name == labFile || name == apparchive.Figure {
		return s.EmbedOnly
	}
	rest, isStill := strings.CutPrefix(name, "dist/stills/")
	id, _, _ := strings.Cut(rest, "/")
	isOtherLesson := scenarios.Find(id) != nil && !hasLesson(s.lessons, id)
	isUnselectedTour := id == "tour" && s.Only != nil // like such a lesson, it then has no image while it loads
	isUnusedStill := isStill && (isOtherLesson || isUnselectedTour)
	return s.EmbedOnly && isUnusedStill
}

// lessonLang returns lang if lessons are written in it, or else a language in which they are.
func (s *site) lessonLang(lang string) string {
	if slices.Contains(s.langs, lang) {
		return lang
	}
	return s.langs[0]
}

// lessonLink links to a lesson's page, or to the web app if the lesson was not selected.
func (p page) lessonLink(l *scenarios.Lesson) link {
	href := p.App("s=" + l.ID)
	if hasLesson(p.site.lessons, l.ID) {
		href = p.Root + lessonFolder(p.site.lessonLang(p.Lang), l.ID)
	}
	return link{strings.TrimSpace(corepath.OwnNumber(l) + " " + lessonTitle(l, p.Lang)), href}
}
