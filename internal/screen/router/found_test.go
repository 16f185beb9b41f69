package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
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
			p.Hash.Lang = lang
			for _, s := range search.Find(query).Steps {
				if s.Lesson == nil {
					continue
				}
				quote := text.Plain(s.Caption(lang))
				if quote == "" {
					continue
				}
				p.Update(start, screen.Opened{Hash: p.Href(route.Hash{Page: "lesson", Lesson: s.Lesson.ID, Step: s.N, Queue: s.Queue, Engine: s.Engine})})
				if _, _, caption := p.Mode().Headline(); !strings.Contains(text.Plain(caption), quote) || p.Notice() != "" {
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
	p.Update(start, screen.Opened{Hash: "#s=S02"})
	p.Update(start, screen.Key{Name: "/"})
	if p.Search.Lookup.Panel != search.SearchPanel || p.Took(screen.Key{Name: "ArrowRight"}) {
		t.Fatalf("the dialog is %+v; it should be open and keep the arrow keys", p.Search.Lookup)
	}
	p.Update(start, search.SetQuery{Text: "webhook"})
	if p.Update(start, search.FindOpen{}); p.Search.Lookup.Panel == "" {
		t.Error("Enter opened a lesson for a topic that is not covered")
	}
	if p.Update(start, screen.Opened{Hash: "#p=course"}); p.Search.Lookup.Panel != "" {
		t.Error("the dialog stays open on another page")
	}
}
