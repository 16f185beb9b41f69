package scene_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

func TestEveryZoneHasItsMessages(t *testing.T) {
	p := newScript("atomic")
	for _, z := range scene.Zones {
		for _, lang := range text.Langs() {
			for _, key := range []string{z.Title, z.Explain(p.s)} {
				if said := text.For(lang).Text(key); said == "" || said == key {
					t.Errorf("%s: internal/text/locales/%s.json has no %q", z.Name, lang, key)
				}
			}
		}
		if z.Code(p.s) == "" || len(z.Behind(p.s, scene.Detail{Base: 1, Cap: 1})) == 0 && z.Name != "server" {
			t.Errorf("%s: nothing is behind it", z.Name)
		}
	}
}

// Every plan has a row in every layout but Live, which shows keys alone, and every
// zone stands in one of them.
func TestEveryPartHasAPlan(t *testing.T) {
	met := map[string]bool{}
	p := many(3, 2, 2)
	for _, plan := range scene.Plans {
		sizes := map[[2]float64]bool{}
		for _, l := range []scene.Layout{scene.Wide, scene.Embed, scene.Phone} {
			v := scene.View{Layout: l, Plan: plan}
			w, h := v.Size()
			sizes[[2]float64{w, h}] = true
			shapes := append(scene.Build(p.s, v), scene.Build(s14().s, v)...)
			for _, title := range scene.Titles(shapes) {
				met[title.Zone] = true
			}
		}
		if len(sizes) != 3 {
			t.Errorf("%s has %d sizes in 3 layouts", plan, len(sizes))
		}
	}
	for _, z := range scene.Zones {
		if !met[z.Name] {
			t.Errorf("no picture has a title of %s", z.Name)
		}
	}
}
