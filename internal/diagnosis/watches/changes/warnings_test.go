package changes

import (
	"maps"
	"testing"
)

func TestWarningsAreCountedAsEachNamespaceListsThem(t *testing.T) {
	w := newWorld(t)
	w.fightIn(t, "shop", "Widget")
	w.fightIn(t, "shop", "Gizmo")
	w.fightIn(t, "bank", "Widget")
	w.fightIn(t, "", "Gadget")
	counts := w.WarningCounts()
	if want := map[string]int{"": 3, "shop": 2, "bank": 1}; !maps.Equal(counts, want) {
		t.Errorf("got %v, want %v", counts, want)
	}
	for _, namespace := range []string{"", "shop", "bank", "empty"} {
		if listed := len(w.SummaryIn(namespace, 0).Findings); listed != counts[namespace] {
			t.Errorf("%q lists %d findings, and counts %d", namespace, listed, counts[namespace])
		}
	}
}
