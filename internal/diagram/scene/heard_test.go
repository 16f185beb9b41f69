package scene_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// However small the picture, it says what each handler hears: a lesson about handlers is
// not drawn without them.
func TestEverySizeSaysWhatAHandlerHears(t *testing.T) {
	for _, kind := range []string{"classic", "atomic"} {
		p := relist(kind)
		for _, l := range []scene.Layout{scene.Wide, scene.Embed, scene.Phone} {
			lines := draw.Lines(scene.Build(p.s, scene.View{Layout: l, Plan: pipeline.FIFO, Prev: p.prev, Text: text.For("en").Text}))
			for _, h := range p.s.Listeners {
				if !strings.Contains(lines, "Handler "+h.Name) {
					t.Errorf("%s, layout %v: no handler %s in the picture", kind, l, h.Name)
				}
				if n := len(h.Pending); n > 0 && !strings.Contains(lines, "#note:") {
					t.Errorf("%s, layout %v: %d notices wait for %s, and none is named", kind, l, n, h.Name)
				}
			}
		}
	}
}

// Two handlers that hear the same notice are two things: a move of one is not one of the other.
func TestEachHandlerHasItsOwnNotices(t *testing.T) {
	p := relist("classic")
	twin := p.s.Listeners[0]
	twin.Name = "twin"
	p.s.Listeners = append(p.s.Listeners, twin)
	for _, l := range []scene.Layout{scene.Wide, scene.Embed, scene.Phone} {
		owner := map[string]float64{}
		for _, s := range scene.Build(p.s, scene.View{Layout: l, Plan: pipeline.FIFO, Prev: p.prev, Text: text.For("en").Text}) {
			if !strings.HasPrefix(s.ID, "note:") || s.Kind != draw.Rect {
				continue
			}
			if _, seen := owner[s.ID]; seen {
				t.Errorf("layout %v: %s stands in two rows", l, s.ID)
			}
			owner[s.ID] = s.Y
		}
		if len(owner) < 2 {
			t.Errorf("layout %v: %d notices, want some of each handler", l, len(owner))
		}
	}
}
