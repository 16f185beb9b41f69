package catalog

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/scenarios"
)

func TestAssertionsBackEveryCaption(t *testing.T) {
	for _, f := range All {
		_, l, err := f.load()
		if err != nil {
			t.Fatal(err)
		}
		if failures, untold := l.Check(), l.Untold(); len(failures)+len(untold)+len(l.Warnings("en")) > 0 {
			t.Errorf("%s: %v %v %v", f.ID, failures, untold, l.Warnings("en"))
		}
		for _, item := range l.Items[FirstStep:] {
			if item.Beat == "" || len(item.Expect) == 0 {
				t.Errorf("%s:%d: want a caption and assertions", f.ID, item.Line)
			}
		}
		if Cover(l) < FirstStep || scenarios.Find(f.Lesson) == nil || scenarios.Find(f.ID) != nil {
			t.Errorf("%s: want a marked step, an existing lesson, and an id that no lesson has", f.ID)
		}
	}
}

func TestSourceIsShortAndTakesOtherNames(t *testing.T) {
	const maxLines = 50
	rename := strings.NewReplacer("default/", "shop/", "pod-", "cart-7d9f8b6c5-", "node2", "ip-10-0-1-7.internal", "/web", "/checkout")
	for _, f := range All {
		_, original, _ := f.load()
		for _, lang := range scenarios.Languages {
			source, err := f.Source(lang)
			if err != nil || strings.Count(source, "\n") > maxLines || strings.Contains(source, "----") {
				t.Fatalf("%s: %v; want at most %d lines and no assertions:\n%s", f.ID, err, maxLines, source)
			}
			l, err := scenarios.Parse(f.ID, rename.Replace(source))
			if err != nil {
				t.Fatal(err)
			}
			if failures, warnings := l.Check(), l.Warnings(lang); len(failures)+len(warnings) > 0 {
				t.Errorf("%s: %v %v", f.ID, failures, warnings)
			}
			for _, item := range original.Items[FirstStep:] {
				if got, want := l.Text(lang, item.Beat), original.Text(lang, item.Beat); got != want {
					t.Errorf("%s: after renaming, the caption is %q, want %q", f.ID, got, want)
				}
			}
		}
	}
}
