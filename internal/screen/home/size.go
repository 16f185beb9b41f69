package home

import (
	"fmt"
	"math"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// The room that web/app/home.css needs around the graph of an embed, in px.
const (
	embedMargins  = 16
	aroundFlat    = 110
	aroundTall    = 230
	maxTallWidth  = 420
	lowWindow     = 480 // a lower window has no room for the tall or the wide graph
	narrowestFlat = 480
)

// SizeFor returns the size at which a window draws the graph.
func SizeFor(w, h float64) demo.Size {
	if h < lowWindow && w >= narrowestFlat {
		return demo.Compact
	}
	return demo.SizeFor(w)
}

// embedSize is like SizeFor, but the graph grows for a link's workers and names as far as its frame is higher than usual.
func embedSize(w, h float64, own demo.Link) demo.Size {
	size := SizeFor(w, h)
	if size == demo.Tall { // a flat frame that has grown still gets the flat graph
		grownBy := (demo.Compact.For(own).H - demo.Compact.H) * w / demo.Compact.W
		size = SizeFor(w, h-grownBy)
	}
	room := (h - aroundFlat) * size.W / w
	if size == demo.Tall {
		room = (h - aroundTall) * size.W / min(w, maxTallWidth)
	}
	size.H = max(size.H, min(size.For(own).H, math.Floor(room)))
	return size
}

// EmbedHeight returns the height at which an embed of a width shows everything.
func EmbedHeight(w float64) int {
	size := demo.SizeFor(w)
	width := w - embedMargins
	if size == demo.Tall {
		return int(math.Ceil(min(width, maxTallWidth)*size.H/size.W)) + aroundTall
	}
	return int(math.Ceil(width*size.H/size.W)) + aroundFlat
}

// FluidHeight is EmbedHeight for a column of any width.
func FluidHeight() link.Height { return fluidHeight(int(demo.Compact.From), demo.Link{}) }

// fluidHeight is tall below a width. In a frame below lowWindow, the graph is also flat at a smaller width than usual.
func fluidHeight(flatFrom int, own demo.Link) link.Height {
	flat, tall := demo.Compact.For(own), demo.Tall.For(own)
	highest := int(math.Ceil(maxTallWidth*tall.H/tall.W)) + aroundTall
	ifFlat := fmt.Sprintf("%.0fcqw + %dpx", 100*flat.H/flat.W, aroundFlat)
	ifTall := fmt.Sprintf("min(%.0fcqw + %dpx,%dpx)", 100*tall.H/tall.W, aroundTall-embedMargins, highest)
	return link.Height(ifFlat).Below(flatFrom, link.Height(ifTall))
}
