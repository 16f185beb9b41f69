package player

import (
	"image/color"
	"slices"
	"testing"
)

func TestTheDiagramFollowsTheSystemsColours(t *testing.T) {
	for name, prefs := range map[string]Prefs{
		"dark":          {Lang: "en", Dark: true},
		"high contrast": {Lang: "en", Contrast: true},
		"forced":        {Lang: "en", Forced: true, Fg: color.RGBA{G: 255, A: 255}},
	} {
		p := opened("s=owns&step=3")
		for _, want := range []bool{true, false} { // the second message changes nothing
			effects := p.Update(noon, Preferred{Prefs: prefs})
			if shown, scrubbed := slices.Contains(effects, Effect(Show{})), slices.Contains(effects, Effect(Scrub{})); shown != want || scrubbed != want {
				t.Errorf("%s: the diagram is drawn: %t, and the timeline: %t; want %t", name, shown, scrubbed, want)
			}
		}
	}
}
