package corepath_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/scenarios"
)

// A step without a caption gets a generated sentence. The path leaves the details of backoff to this branch.
func TestEveryStepOfExponentialBackoffHasACaption(t *testing.T) {
	l := scenarios.Find("backoff-ladder")
	for n, it := range l.Items {
		if en, zh := l.Text("en", it.Beat), l.Text("zh", it.Beat); en == "" || zh == "" || zh == en {
			t.Errorf("step %d has the captions %q and %q", n, en, zh)
		}
	}
}

func TestAStepOfManyCommandsIsAnnounced(t *testing.T) {
	const most = 4
	next := map[string]*regexp.Regexp{"en": regexp.MustCompile(`Next,|next step`), "zh": regexp.MustCompile(`接下来|下一步`)}
	for _, l := range corepath.Lessons() {
		for n, it := range l.Items {
			if len(it.Calls) <= most || it.Gate != nil {
				continue
			}
			for _, lang := range scenarios.Languages {
				if before := l.Text(lang, l.Items[n-1].Beat); !next[lang].MatchString(before) {
					t.Errorf("%s@%d runs %d commands, and the caption before it does not say so: %s", l.ID, n, len(it.Calls), before)
				}
			}
		}
	}
}

func TestTheCacheIsNotCalledTheStore(t *testing.T) {
	noun := regexp.MustCompile(`(^|[^.\w])store\b`) // Store and r.store are identifiers
	for _, l := range corepath.Lessons() {
		for _, lang := range scenarios.Languages {
			for _, said := range prose(l, lang) {
				if noun.MatchString(said) {
					t.Errorf(`%s (%s) says "store": %s`, l.ID, lang, said)
				}
			}
		}
	}
}

// The picture of the API server names a second cache, which is easy to mistake for the informer's.
func TestACaptionSaysWhoseTheWatchCacheIs(t *testing.T) {
	l := scenarios.Find("first-light")
	for lang, want := range map[string]string{"en": "API server has its own watch cache", "zh": "API server 另有自己的 watch 缓存"} {
		if caption := l.Text(lang, l.Items[0].Beat); !strings.Contains(caption, want) {
			t.Errorf("the first caption is %q, want %q in it", caption, want)
		}
	}
}

// prose returns a lesson's title, captions, questions and actions.
func prose(l *scenarios.Lesson, lang string) []string {
	all := []string{l.Text(lang, "title"), l.Text(lang, "question")}
	for _, it := range l.Items {
		all = append(all, l.Text(lang, it.Chapter), l.Text(lang, it.Beat))
		for _, engine := range l.Engines {
			all = append(all, l.Said(lang, it.Beat, engine))
		}
		if g := it.Gate; g != nil {
			all = append(all, l.Text(lang, g.ID))
			for i, option := range l.Options(lang, g.ID) {
				all = append(all, option, l.Why(lang, g.ID, i))
			}
		}
	}
	for _, a := range corepath.Actions(l) {
		all = append(all, a.LabelIn(lang), a.CaptionIn(lang))
	}
	return all
}
