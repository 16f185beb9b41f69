package scene

import "testing"

func TestLayoutSizeKeepsItsReleasedValues(t *testing.T) {
	for layout, want := range map[Layout][2]float64{Wide: {880, 496}, Embed: {624, 252}, Phone: {374, 448}, Live: {920, 560}} {
		if w, h := layout.Size(); [2]float64{w, h} != want {
			t.Errorf("Layout(%d).Size() = %v, %v; want %v", layout, w, h, want)
		}
	}
}
