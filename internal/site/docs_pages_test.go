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
		{"docs/trace-2.html", "docs/trace.html", "trace-format-2"},
		{"docs/troubleshooting.html", "docs/faq.html", "troubleshoot-the-recorder"},
		{"zh/docs/trace-2.html", "zh/docs/trace.html", "trace-格式-2"},
		{"zh/docs/troubleshooting.html", "zh/docs/faq.html", "故障排查"},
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
			t.Fatalf("%s redirects to %v (%v), want %s", c.old, to, err, c.target)
		}
		if to.Fragment != "" && !strings.Contains(string(tree.Get(c.target)), ` id="`+to.Fragment+`"`) {
			t.Errorf("%s redirects to the section %q, which %s lacks", c.old, to.Fragment, c.target)
		}
		if _, ok := script["data-keep-section"]; !ok {
			t.Errorf("%s drops the section of a link", c.old)
		}
		if !strings.Contains(string(tree.Get(c.target)), ` id="`+c.section+`"`) {
			t.Errorf("%s lacks the section %q of %s", c.target, c.section, c.old)
		}
	}
}

func TestMovedSectionsKeepTheirAnchors(t *testing.T) {
	for name, anchors := range map[string]string{
		"docs/trace.html":    "header events definitions ops what-a-recording-must-contain segments read-a-trace-in-go",
		"zh/docs/trace.html": "文件头 事件 定义 操作 录制必须包含的内容 分段 在-go-中读取-trace",
		"docs/faq.html":      "web-app-and-server recorder",
		"zh/docs/faq.html":   "web-应用和服务器 排查录制问题",
	} {
		for id := range strings.FieldsSeq(anchors) {
			if n := strings.Count(string(madeSite(t).Get(name)), ` id="`+id+`"`); n != 1 {
				t.Errorf("%s has %d anchors %q, want 1", name, n, id)
			}
		}
	}
}

// The pages of both trace formats had these headings, so a link to one can mean either format.
func TestMovedTraceSectionsCoverBothFormats(t *testing.T) {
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
