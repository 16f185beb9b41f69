package corepath_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// timelineWidths has the timeline's width in each of the windows.
var timelineWidths = map[string]float64{"laptop": 712, "sideways": 600, "phone": 358}

func openedIn(link, window string) *router.Router {
	p := router.New(screen.Env{Text: func(lang, key string, args ...string) string { return text.For(lang).Text(key, args...) }})
	p.Update(time.Time{}, screen.Opened{Hash: link})
	p.Update(time.Time{}, windows[window])
	return p
}

func wordsOf(shape draw.Shape) (words string) {
	for _, run := range shape.Runs {
		words += run.Text
	}
	return words
}

func edgesOf(label draw.Shape) (left, right float64) {
	width := draw.Width(label.Runs, label.Size)
	left = label.X
	switch label.Anchor {
	case draw.Middle:
		left -= width / 2
	case draw.End:
		left -= width
	}
	return left, left + width
}

// crosses reports whether an edge of a frame runs through a label.
func crosses(frame, label draw.Shape) bool {
	left, right := edgesOf(label)
	top, bottom := label.Y-label.Size, label.Y
	overlaps := left < frame.X+frame.W && right > frame.X && top < frame.Y+frame.H && bottom > frame.Y
	isInside := left >= frame.X && right <= frame.X+frame.W && bottom <= frame.Y+frame.H
	return overlaps && !isInside
}

func TestNoTextOfATimelineIsCutOrCrossed(t *testing.T) {
	frames := 0
	for _, l := range corepath.Lessons() {
		for _, lang := range scenarios.Languages {
			for window, width := range timelineWidths {
				p := openedIn("#motion=none&s="+l.ID+"&lang="+lang, window)
				for n := range l.Items {
					p.Update(time.Time{}, stage.Seek{N: n})
					where := fmt.Sprintf("%s@%d (%s, %s)", l.ID, n, lang, window)
					shapes, _ := p.Scrubber.Draw(width)
					frame := slices.IndexFunc(shapes, func(s draw.Shape) bool {
						return s.Kind == draw.Rect && s.Fill == draw.None && s.Stroke == draw.Text
					})
					if frame >= 0 {
						frames++
					}
					for _, shape := range shapes {
						words := wordsOf(shape)
						left, right := edgesOf(shape)
						sticksOut := words != "" && (left < -1 || right > width+1)
						if sticksOut || strings.Contains(words, "…") {
							t.Errorf("%s: %q is cut", where, words)
						}
						if words != "" && frame >= 0 && crosses(shapes[frame], shape) {
							t.Errorf("%s: the step's frame crosses %q", where, words)
						}
					}
				}
			}
		}
	}
	if frames == 0 {
		t.Error("no timeline has a frame around its step")
	}
}

func TestATimelineWithLittleRoomNamesAWorkersCall(t *testing.T) {
	for _, lang := range scenarios.Languages {
		shapes, _ := openedIn("#s=forget-and-done&step=9&lang="+lang, "laptop").Scrubber.Draw(timelineWidths["laptop"])
		var calls []string
		for _, shape := range shapes {
			if words := wordsOf(shape); strings.HasSuffix(words, "(a)") {
				calls = append(calls, words)
			}
		}
		if want := []string{"Done(a)", "Forget(a)", "Done(a)"}; !slices.Equal(calls, want) {
			t.Errorf("%s: the labels name %v, want %v", lang, calls, want)
		}
	}
}
