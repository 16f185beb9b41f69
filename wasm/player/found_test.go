package player

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// A result quotes the caption that its link opens, in the user's language, whatever the language of the query.
func TestSearchResultQuotesTheStepItOpens(t *testing.T) {
	checked := 0
	for _, query := range []string{"client-go", "resync", "relist", "410", "tombstone", "dirty processing", "DeltaFIFO", "RequeueAfter", "退避", "缓存"} {
		for _, lang := range scenarios.Languages {
			p := newPlayer()
			p.Find, p.Hash.Lang = query, lang
			found := p.Found()
			for _, s := range search.Find(query).Steps {
				if s.Lesson == nil {
					continue
				}
				quote := found.Line(s.Lesson)
				if quote == "" {
					continue
				}
				p.Update(start, Opened{Hash: p.Link(Hash{Page: "lesson", Lesson: s.Lesson.ID, Step: s.N, Queue: s.Queue, Engine: s.Engine})})
				if _, _, caption := p.Headline(); !strings.Contains(text.Plain(caption), quote) || p.Notice() != "" {
					t.Errorf("%q quotes %q, but %s shows %q %s", query, quote, p.Hash, caption, p.Notice())
				}
				checked++
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d results were checked", checked)
	}
}

func TestLookupDialogKeepsKeysAndClosesOnNavigation(t *testing.T) {
	p := newPlayer()
	p.Update(start, Opened{Hash: "#s=S02"})
	p.Update(start, Key{Name: "/"})
	if p.Lookup.Panel != SearchPanel || p.Took(Key{Name: "ArrowRight"}) {
		t.Fatalf("the dialog is %+v; it should be open and keep the arrow keys", p.Lookup)
	}
	p.Update(start, SetQuery{Text: "webhook"})
	if p.Update(start, FindOpen{}); p.Lookup.Panel == "" {
		t.Error("Enter opened a lesson for a topic that is not covered")
	}
	if p.Update(start, Opened{Hash: "#p=course"}); p.Lookup.Panel != "" {
		t.Error("the dialog stays open on another page")
	}
}
