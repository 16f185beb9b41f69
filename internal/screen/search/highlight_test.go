package search

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/text"
)

func TestHighlighter(t *testing.T) {
	for _, c := range []struct{ query, text, want string }{
		{"why is the cache stale", "The caches are stale.", "The [caches] are [stale]."},
		{"requeue", "Return RequeueAfter", "Return [Requeue]After"},
		{"缓存", "它读取缓存，而不是 API server", "它读取[缓存]，而不是 API server"},
		{"What is a controller?", "What is a controller?", "What is a [controller]?"},
		{"one key is not queued", "No key, or only one, is never queued", "No [key], or only one, is never [queued]"},
		{"", "The cache", "The cache"},
		{"cache", "\xff cache", "\xff [cache]"},
	} {
		got := ""
		for _, span := range Highlighter(c.query)(c.text) {
			if span.Match {
				span.Text = "[" + span.Text + "]"
			}
			got += span.Text
		}
		if got != c.want {
			t.Errorf("%q in %q: got %q, want %q", c.query, c.text, got, c.want)
		}
	}
}

func TestBeginnersQuestionsFindStartHere(t *testing.T) {
	fromStart := func(r Results) (titles []string) {
		for _, s := range r.Steps[:min(3, len(r.Steps))] {
			if s.Lesson == nil {
				titles = append(titles, s.StartTitle("en"))
			}
		}
		return titles
	}
	for query, want := range map[string]string{
		"What is a controller?": "1", "Why does my deleted pod come back?": "1", "什么是控制器": "1", "Why an informer and not a plain watch?": "2", "informer vs polling": "2",
		"Is it level-triggered or edge-triggered?": "3",
	} {
		if r := Find(query); !slices.Contains(fromStart(r), text.In("en", "start.lesson."+want)) || !r.Covered() {
			t.Errorf("%q finds %v, want lesson %s of Start here", query, answers(r), want)
		}
	}
	for _, query := range []string{"409", "my controller creates the same child twice"} {
		if got := fromStart(Find(query)); len(got) > 0 {
			t.Errorf("%q finds the lessons %v of Start here, want none", query, got)
		}
	}
}

func TestATopicShowsTheWordsThatMatched(t *testing.T) {
	for _, query := range []string{"OOMKilled", "level-triggered", "What is a controller?", "memory keeps growing"} {
		found := Find(query).Topics
		if len(found) == 0 || !slices.ContainsFunc(Highlighter(query)(found[0].Title("en")+" "+found[0].As), func(s Span) bool { return s.Match }) {
			t.Errorf("%q matches the topics %v, with no word highlighted", query, found)
		}
	}
}
