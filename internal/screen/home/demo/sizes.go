package demo

// Size is a size at which the home page draws the graph, which it then scales to fit.
type Size struct {
	Name string
	W, H float64
	From float64 // the narrowest window that uses it, in CSS pixels
}

// The sizes are fixed, so that the pre-rendered animation and the app draw the same picture.
var (
	Wide    = Size{Name: "wide", W: 1318, H: 436, From: 1280}
	Medium  = Size{Name: "medium", W: 960, H: 420, From: 940}
	Compact = Size{Name: "compact", W: 624, H: 250, From: 600}
	Tall    = Size{Name: "tall", W: 358, H: 560}

	Sizes = []Size{Wide, Medium, Compact, Tall} // widest first
)

// SizeFor returns the size for the width of a window.
func SizeFor(width float64) Size {
	for _, size := range Sizes {
		if width >= size.From {
			return size
		}
	}
	return Tall
}
