package search

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAStoredAnswerIsAListItemUnderItsQuestion(t *testing.T) {
	queries := []string{"how do I stop retrying after 5 failures", "Does the workqueue survive a restart"}
	eachQuery(t, "paraphrases.txt", func(query string, _ []string) { queries = append(queries, query) })
	for _, lang := range scenarios.Languages {
		d := &Dialog{Stage: stage.New(screen.Context{})}
		d.Hash.Lang = lang
		d.Env.Text = text.In
		shown := 0
		for _, query := range queries {
			results := d.SearchResults(query)
			page := domtest.Text(results)
			for _, topic := range topics() {
				note := topic.Note(lang)
				if note == "" || !strings.Contains(page, note) {
					continue
				}
				shown++
				item := domtest.Find("data-topic", topic.ID, results)
				if item == nil || !strings.HasPrefix(item.HTML(), "<li ") || strings.Count(page, note) != 1 {
					t.Fatalf("%q shows the answer of %s outside a list item of its own", query, topic.ID)
				}
				before, _, _ := strings.Cut(domtest.Text(item), note)
				if !strings.HasPrefix(withoutSpaces(before), withoutSpaces(topic.Title(lang))) {
					t.Errorf("%q shows the answer of %s under %q, want its own question", query, topic.ID, before)
				}
			}
		}
		if shown < len(queries)/2 {
			t.Errorf("%d queries show only %d answers in %s", len(queries), shown, lang)
		}
	}
}

func withoutSpaces(s string) string { return strings.Join(strings.Fields(s), "") }
