package diagram

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

func TestKeysShareAColourOnlyIfThereAreMany(t *testing.T) {
	for _, c := range []struct {
		name    string
		keys    []string
		colours int
		group   string // of the first key
	}{
		{"eight keys", numberedKeys("web-%d", 8), 8, ""},
		{"one owner", numberedKeys("web-%d", 17), 8, ""},
		{"two owners", append(numberedKeys("shop/web-7d9f-x%dk4p", 9), "shop/db-0", "shop/db-1"), 2, "shop/web-7d9f-*"},
		{"two namespaces", append(numberedKeys("shop/%d-config", 9), "blog/config"), 2, "shop/*"},
		{"many namespaces", numberedKeys("team-%d/config", 20), 8, ""},
	} {
		legend := NewLegend(c.keys)
		inks := map[draw.Ink]bool{}
		for _, key := range c.keys {
			inks[legend.Token(key).Ink] = true
		}
		if group := legend.Group(c.keys[0]); len(inks) != c.colours || group != c.group {
			t.Errorf("%s: %d colours and the group %q, want %d and %q", c.name, len(inks), group, c.colours, c.group)
		}
	}
}

func TestColoursNeverChange(t *testing.T) {
	keys := numberedKeys("team-%d/config", 3*maxGroups)
	for _, legend := range []*Legend{{}, NewLegend(keys[:3])} {
		var inks []draw.Ink
		for _, key := range keys {
			inks = append(inks, legend.Ink(key))
		}
		for i, key := range slices.Backward(keys) {
			if got := legend.Ink(key); got != inks[i] || !got.IsToken() {
				t.Fatalf("%s had the colour %v and now has %v", key, inks[i], got)
			}
		}
		if len(legend.colours) > maxGroups {
			t.Errorf("the legend holds %d groups, want at most %d", len(legend.colours), maxGroups)
		}
	}
}

func TestKeysOfKeepsTheOrderOfTheTrace(t *testing.T) {
	s := simtest.Fold(simtest.Play(t, sim.Config{Workers: []string{"W1"}}, "Add b; Add a; Add b; W1 Get"))
	if got := KeysOf(s.Recorder()); !slices.Equal(got, []string{"b", "a"}) {
		t.Errorf("got %q, want b and a", got)
	}
}
