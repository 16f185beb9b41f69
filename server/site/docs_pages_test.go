package site

import (
	"html"
	"net/url"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/scenarios"
)

func TestMovedPagesRedirectAndKeepTheirSections(t *testing.T) {
	tree := madeSite(t)
	for _, c := range []struct{ old, target, section string }{
		{"docs/examples.html", "docs/embed-api.html", "a-quiz"},
		{"docs/drop-in.html", "docs/developers.html", "how-it-works"},
		{"docs/recording.html", "docs/traces.html", "replay-a-trace"},
		{"docs/weight.html", "docs/benchmarks.html", "live-view"},
		{"zh/docs/examples.html", "zh/docs/embed-api.html", "高亮代码"},
		{"zh/docs/drop-in.html", "zh/docs/developers.html", "原理"},
		{"zh/docs/recording.html", "zh/docs/traces.html", "回放"},
	} {
		script := map[string]string{}
		for _, a := range attributes(t, tree.Get(c.old)) {
			script[a.name] = a.value
		}
		to, err := (&url.URL{Path: "/" + c.old}).Parse(script["data-default"])
		if err != nil || to.Path != "/"+c.target {
			t.Errorf("%s redirects to %v (%v), want %s", c.old, to, err, c.target)
		}
		if _, ok := script["data-keep-section"]; !ok {
			t.Errorf("%s drops the section of a link", c.old)
		}
		if !strings.Contains(string(tree.Get(c.target)), ` id="`+c.section+`"`) {
			t.Errorf("%s lacks the section %q of %s", c.target, c.section, c.old)
		}
	}
}

func TestTheAnswersPageHasEveryShortAnswer(t *testing.T) {
	for _, lang := range scenarios.Languages {
		body := html.UnescapeString(string(madeSite(t).Get(langFolder(lang) + "docs/answers.html")))
		for _, topic := range search.Answers() {
			_, entry, _ := strings.Cut(body, `<h3 id="`+topic.ID+`">`)
			entry, _, _ = strings.Cut(entry, "<h3")
			entry, _, _ = strings.Cut(entry, "</article>")
			if !strings.Contains(entry, topic.Title(lang)) || !strings.Contains(entry, topic.Note(lang)) {
				t.Errorf("%s: %s lacks its question or answer: %s", lang, topic.ID, entry)
			}
			if linked := strings.Contains(entry, "v1/#p="); linked == (topic.Coverage == search.Told) {
				t.Errorf("%s: %s must link to a lesson only if one shows it: %s", lang, topic.ID, entry)
			}
		}
		if n := strings.Count(body, "<h3"); n < 150 {
			t.Errorf("%s: only %d answers", lang, n)
		}
	}
}
