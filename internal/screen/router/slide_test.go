package router

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
)

func openIn(w, h float64, link string) *Router {
	r := New(screen.Env{Text: text.In})
	r.Update(time.Time{}, Resized{W: w, H: h})
	r.Update(time.Time{}, screen.Opened{Hash: link})
	return r
}

func TestPPresentsAScreenWithoutAStage(t *testing.T) {
	for _, page := range []string{"home", "tour", "load"} {
		r := openIn(1920, 1080, "#p="+page)
		r.Update(time.Time{}, screen.Key{Name: "p"})
		onward := r.Href(route.Hash{Page: "lesson"})
		if !r.IsSlide() || !strings.Contains(r.URL, "present=1") || !strings.Contains(onward, "present=1") {
			t.Errorf("%s: P leads to %s, with the link %s", page, r.URL, onward)
		}
		for _, on := range []keyboard.Target{{}, {Tag: "select"}, {Tag: "input", Type: "range"}} {
			for _, key := range []string{"PageDown", "PageUp", "Escape", "b"} {
				if !r.Took(screen.Key{Name: key, On: on}) {
					t.Errorf("%s leaves %s to %+v", page, key, on)
				}
			}
		}
		r.Update(time.Time{}, LeftFullscreen{})
		if r.IsSlide() || strings.Contains(r.URL, "present") {
			t.Errorf("%s: leaving full screen leads to %s", page, r.URL)
		}
	}
}

func TestAnEmbedOrAPhoneIsNoSlide(t *testing.T) {
	if openIn(1920, 1080, "#embed&present=1").IsSlide() || openIn(390, 800, "#present=1").IsSlide() {
		t.Error("got a slide")
	}
}

func TestFullScreenThatARecordingAskedForEndsTheNextPresentation(t *testing.T) {
	r := openIn(1920, 1080, "#p=controller&rec=sample&present=1")
	r.Update(time.Time{}, screen.Opened{Hash: "#p=tour&present=1"})
	if r.Update(time.Time{}, LeftFullscreen{}); r.Hash.Present {
		t.Error("the tour is still presented")
	}
}
