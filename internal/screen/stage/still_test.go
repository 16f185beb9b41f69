package stage_test

import (
	"math"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

const smallestText, margins = 13, 8 // px

// smallestLabel counts the labels of a picture, and returns the size of the smallest one at a scale.
func smallestLabel(pic stage.Picture, scale float64) (labels int, size float64) {
	size = math.Inf(1)
	for _, shape := range pic.Shapes {
		if len(shape.Runs) > 0 {
			labels++
			size = min(size, shape.Size*scale)
		}
	}
	return labels, size
}

// The stage has the size that class.css gives it in a window of 360 by 740 px.
func TestEveryLessonIsLegibleOnAnAttendeesPhone(t *testing.T) {
	phone := router.Resized{W: 360, H: 740, BoxW: 360, BoxH: 388}
	for _, l := range scenarios.InOrder() {
		p := opened("#s="+l.ID+"&step="+strconv.Itoa(len(l.Items)/2), phone)
		p.WithClass = func() bool { return true }
		p.Update(noon, phone)
		pic, _ := p.Canvas.Picture()
		labels, smallest := smallestLabel(pic, min(phone.BoxW/(pic.W+margins), phone.BoxH/(pic.H+margins)))
		if labels == 0 || smallest < smallestText {
			t.Errorf("%s: the smallest of %d labels has %.2f px", l.ID, labels, smallest)
		}
	}
}

// Every quiz takes its questions from these lessons.
func TestTheDiagramOfEveryQuestionIsLegibleOnAPhone(t *testing.T) {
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
			p := router.New(screen.Env{Text: func(lang, key string, args ...string) string { return text.For(lang).Text(key, args...) }})
			p.Update(noon, router.Resized{W: width, H: phone.height})
			p.WithClass = func() bool { return phone.attends }
			p.Update(noon, screen.Opened{Hash: "#p=quiz&lang=" + lang})
			for _, q := range questions {
				pic, ok := p.Canvas.PhoneStill(q.Lesson, q.Step-1)
				labels, smallest := smallestLabel(pic, min(1, (width-margins)/pic.W))
				if !ok || labels == 0 || smallest < smallestText {
					t.Errorf("%s, step %d, %s, %.0f px: the smallest of %d labels has %.2f px", q.Lesson.ID, q.Step, lang, width, labels, smallest)
				}
			}
		}
	}
}
