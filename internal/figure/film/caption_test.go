package film

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/story/keycolour"
	"github.com/informerscope/informerscope/scenarios"
)

func TestCodeStyleSurvivesALineBreak(t *testing.T) {
	var code []string
	for _, line := range draw.WrapProse(captionRuns("**W1 takes `a`.** Then a `pod, ok := obj.(*v1.Pod)` fails.", keycolour.Keys{}), 14, 130) {
		for _, r := range line {
			if r.Mono {
				code = append(code, r.Text)
			}
		}
	}
	if len(code) < 3 || strings.Join(code, " ") != "a pod, ok := obj.(*v1.Pod)" {
		t.Errorf("code runs = %q, want the key and the wrapped statement", code)
	}
}

func TestEveryCaptionWrapsWithoutLoss(t *testing.T) {
	const phone = 374
	for _, l := range scenarios.List() {
		for _, lang := range []string{"en", "zh"} {
			for _, it := range l.Items {
				caption, got := l.Text(lang, it.Beat), ""
				for _, line := range draw.WrapProse(captionRuns(caption, keycolour.Keys{}), saidSize, phone) {
					got += draw.TextOf(line)
					// Closing punctuation may hang over the edge.
					if w := draw.Width(line, saidSize); w > phone+2*saidSize {
						t.Errorf("%s: %q is %.0f px wide, want %d", l.ID, draw.TextOf(line), w, phone)
					}
				}
				if want := Plain(caption); strings.ReplaceAll(got, " ", "") != strings.ReplaceAll(want, " ", "") || strings.Contains(got, "`") {
					t.Errorf("%s: drew %q, want %q", l.ID, got, want)
				}
			}
		}
	}
}

func TestTitleKeepsTwoNumbersApart(t *testing.T) {
	own, err := scenarios.Parse("x.iq", "id: mine\nnumber: 2\ntitle: 410 Gone\n\nAdd a\n")
	if err != nil {
		t.Fatal(err)
	}
	f := Film{Lesson: own}
	if got, want := f.title("en"), "2 · 410"; !strings.HasPrefix(got, want) {
		t.Errorf("title = %q, want prefix %q", got, want)
	}
}
