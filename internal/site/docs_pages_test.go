package site

import (
	"html"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/scenarios"
)

func TestTheTraceSectionsCoverBothFormats(t *testing.T) {
	for _, c := range []struct{ en, zh, format1, format2 string }{
		{"definitions", "定义", "refs", "oldHash"},
		{"events", "事件", "seq", "dt"},
		{"ops", "操作", "queue.add", "write.send"},
	} {
		for name, id := range map[string]string{"docs/trace.html": c.en, "zh/docs/trace.html": c.zh} {
			_, section, _ := strings.Cut(string(madeSite(t).Get(name)), `<h2 id="`+id+`">`)
			section, _, _ = strings.Cut(section, "<h2")
			for _, term := range []string{c.format1, c.format2} {
				if !strings.Contains(section, "<code>"+term+"</code>") {
					t.Errorf("%s#%s lacks %s", name, id, term)
				}
			}
		}
	}
}

func TestTheAnswersPageHasEveryShortAnswer(t *testing.T) {
	for _, lang := range scenarios.Languages {
		body := html.UnescapeString(string(madeSite(t).Get(langFolder(lang) + "docs/answers.html")))
		for _, topic := range search.Answers() {
			_, entry, _ := strings.Cut(body, `<a id="`+topic.ID+`">`)
			entry, _, _ = strings.Cut(entry, "<a id=")
			entry, _, _ = strings.Cut(entry, "</article>")
			if !strings.Contains(entry, topic.Title(lang)) || !strings.Contains(entry, topic.Note(lang)) {
				t.Errorf("%s: %s lacks its question or answer: %s", lang, topic.ID, entry)
			}
			if n := strings.Count(body, ` id="`+topic.ID+`"`); n != 1 {
				t.Errorf("%s: the anchor %s occurs %d times", lang, topic.ID, n)
			}
			if linked := strings.Contains(entry, "v1/#p="); linked == (topic.Coverage == search.Told) {
				t.Errorf("%s: %s must link to a lesson only if one shows it: %s", lang, topic.ID, entry)
			}
		}
		if strings.Contains(body, localApp) {
			t.Errorf("%s: the published page links to a local server", lang)
		}
		if n := strings.Count(body, "<h3"); n < 150 {
			t.Errorf("%s: only %d answers", lang, n)
		}
	}
}
