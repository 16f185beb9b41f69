package playground

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

// Slot is the room that a diagram keeps free for a group of buttons.
type Slot struct {
	Name string
	layout.Rect
	Scale            float64 // of the buttons
	IsLower, IsRight bool    // the half of the stage that it is in; a menu opens towards the other half
}

// Slots returns the slots of a diagram of w×h px, in CSS px of a stage of boxW×boxH.
func Slots(shapes []draw.Shape, w, h, boxW, boxH float64) (slots []Slot) {
	scale := min(boxW/(w+2*scene.Margin), boxH/(h+2*scene.Margin))
	left, top := (boxW-w*scale)/2, (boxH-h*scale)/2
	for i := range shapes {
		name, ok := strings.CutPrefix(shapes[i].ID, flow.SlotPrefix)
		if !ok {
			continue
		}
		s := shapes[i].Scaled(scale)
		r := layout.Rect{X: left + s.X, Y: top + s.Y, W: s.W, H: s.H}
		slots = append(slots, Slot{Name: name, Rect: r, Scale: 2 * s.R / flow.ButtonH, IsLower: r.Y > boxH/2, IsRight: r.X > boxW/2})
	}
	return slots
}

func find(slots []Slot, name string) (Slot, bool) {
	i := slices.IndexFunc(slots, func(s Slot) bool { return s.Name == name })
	if i < 0 {
		return Slot{}, false
	}
	return slots[i], true
}

// PartAt returns the ID of the part that holds the shapes with an ID, or "". The diagram must have areas.
func PartAt(shapes []draw.Shape, id string) string {
	if part, ok := strings.CutPrefix(id, flow.AreaPrefix); ok {
		return part
	}
	x, y, ok := draw.Centre(shapes, id)
	if !ok || id == "" {
		return ""
	}
	for _, s := range slices.Backward(shapes) {
		part, isArea := strings.CutPrefix(s.ID, flow.AreaPrefix)
		if isArea && s.X <= x && x <= s.X+s.W && s.Y <= y && y <= s.Y+s.H {
			return part
		}
	}
	return ""
}
