package stage_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/informerscope/informerscope/wasm/text"
)

// Every quiz takes its questions from these lessons.
func TestTheDiagramOfEveryQuestionIsLegibleOnAPhone(t *testing.T) {
	const smallestText, margins = 13, 8 // px
	questions := quiz.Questions(scenarios.InOrder()...)
	if len(questions) < 100 {
		t.Fatalf("found only %d questions", len(questions))
	}
	for _, lang := range []string{"en", "zh"} {
		for _, phone := range []struct {
			width, height float64
			attends       bool
		}{{360, 740, false}, {390, 844, false}, {360, 640, true}} {
			width := phone.width
			p := player.New(player.Env{Text: func(lang, key string, args ...string) string { return text.For(lang).Text(key, args...) }})
			p.Update(noon, player.Resized{W: width, H: phone.height})
			routerOf(p).WithClass = func() bool { return phone.attends }
			p.Update(noon, player.Opened{Hash: "#p=quiz&lang=" + lang})
			for _, q := range questions {
				pic, ok := routerOf(p).Canvas.PhoneStill(q.Lesson, q.Step-1)
				labels, smallest := 0, 100.0
				for _, shape := range pic.Shapes {
					if len(shape.Runs) > 0 {
						labels++
						smallest = min(smallest, shape.Size*min(1, (width-margins)/pic.W))
					}
				}
				if !ok || labels == 0 || smallest < smallestText {
					t.Errorf("%s, step %d, %s, %.0f px: the smallest of %d labels has %.2f px", q.Lesson.ID, q.Step, lang, width, labels, smallest)
				}
			}
		}
	}
}
