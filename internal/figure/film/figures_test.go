package film_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/testing/sweep"
	"github.com/informerscope/informerscope/scenarios"
)

// eachStep calls check with every step of every lesson, on the lesson's newest engine.
func eachStep(t *testing.T, check func(f *film.Film, n int)) {
	for _, l := range scenarios.List() {
		f, err := film.Record(l, l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		for n := 1; n <= f.Last(); n++ {
			check(f, n)
		}
	}
}

func TestAnExportedStepHasItsOwnCaption(t *testing.T) {
	eachStep(t, func(f *film.Film, n int) {
		for _, lang := range []string{"en", "zh"} {
			if got := f.Beat(n, lang); f.Run.Steps[n].Beat == "" && (got == "" || got == f.Run.Beat(n, lang) || strings.Contains(got, "{")) {
				t.Errorf("%s@%d, %s: the caption is %q", f.Lesson.ID, n, lang, got)
			}
		}
	})
}

// The figures of a caption's first sentence that the diagram also shows.
var (
	lead     = regexp.MustCompile(`\*\*(.*?)\*\*`)
	version  = regexp.MustCompile(`(?:\brv |@)(\d+)`)
	dueIn    = regexp.MustCompile(`(?:due in|ready time,|delayed for|waits) (\d[\d.]* m?s)\b`)
	repeats  = regexp.MustCompile(`(\d+) (?:times|updates|writes|patches)`)
	repeated = regexp.MustCompile(`(\d+)× `)
)

func TestACaptionsFiguresAreTheDiagrams(t *testing.T) {
	checked := 0
	eachStep(t, func(f *film.Film, n int) {
		if f.Run.Steps[n].Beat == "" {
			return
		}
		caption, labels := lead.FindString(f.Beat(n, "en")), ""
		for _, s := range f.Panel(n, film.Look{}).Shapes {
			for _, r := range s.Runs {
				labels += r.Text
			}
			labels += " | "
		}
		caption, _, _ = strings.Cut(caption, "snapshot") // a paged list keeps its rv in the continue token, which is not drawn
		want := append(version.FindAllStringSubmatch(caption, -1), dueIn.FindAllStringSubmatch(caption, -1)...)
		for _, figure := range want {
			if checked++; !regexp.MustCompile(`(^|[^\d.])` + regexp.QuoteMeta(figure[1]) + `\b`).MatchString(labels) {
				t.Errorf("%s@%d: the diagram lacks the %q of %s", f.Lesson.ID, n, figure[0], caption)
			}
		}
		if said, drawn := repeats.FindStringSubmatch(caption), repeated.FindStringSubmatch(labels); said != nil && drawn != nil {
			if checked++; said[1] != drawn[1] {
				t.Errorf("%s@%d: the diagram counts %s writes, but the caption is %s", f.Lesson.ID, n, drawn[1], caption)
			}
		}
		if strings.Contains(labels, "Δ ") && f.Line.IsLoop() {
			t.Errorf("%s@%d: an unexplained symbol in %s", f.Lesson.ID, n, labels)
		}
	})
	if checked < 50 {
		t.Errorf("only %d figures were compared", checked)
	}
}

func TestNoLabelOfALessonIsCutInsideAWord(t *testing.T) {
	cut, seen := regexp.MustCompile(`\p{Latin}…\S*\p{Latin}|\p{Han}…\S`), map[string]bool{}
	eachStep(t, func(f *film.Film, n int) {
		for _, look := range sweep.InTurn(looks, n) {
			for _, s := range f.Panel(n, look).Shapes {
				for _, r := range s.Runs {
					if cut.MatchString(r.Text) && !seen[r.Text] {
						seen[r.Text] = true
						t.Errorf("%s@%d, %s, %s: %q at %v,%v", f.Lesson.ID, n, look.Layout, look.Lang, r.Text, s.X, s.Y)
					}
				}
			}
		}
	})
}
