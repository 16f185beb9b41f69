package router_test

import (
	"image/color"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestTheDiagramFollowsTheSystemsColours(t *testing.T) {
	for name, prefs := range map[string]screen.Prefs{
		"dark":          {Lang: "en", Dark: true},
		"high contrast": {Lang: "en", Contrast: true},
		"forced":        {Lang: "en", Forced: true, Fg: color.RGBA{G: 255, A: 255}},
	} {
		p := opened("s=owns&step=3")
		for _, want := range []bool{true, false} { // the second message changes nothing
			effects := p.Update(noon, router.Preferred{Prefs: prefs})
			if shown, scrubbed := slices.Contains(effects, effect.Shell(effect.Show{})), slices.Contains(effects, effect.Shell(effect.Scrub{})); shown != want || scrubbed != want {
				t.Errorf("%s: the diagram is drawn: %t, and the timeline: %t; want %t", name, shown, scrubbed, want)
			}
		}
	}
}
