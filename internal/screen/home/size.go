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
func FluidHeight() link.Height { return fluidHeight(int(demo.Compact.From)) }

// fluidHeight is tall below a width. In a frame below lowWindow, the graph is also flat at a smaller width than usual.
func fluidHeight(flatFrom int) link.Height {
	flat := demo.Compact
	ifFlat := fmt.Sprintf("%.0fcqw + %dpx", 100*flat.H/flat.W, aroundFlat)
	ifTall := fmt.Sprintf("min(%.0fcqw + %dpx,%dpx)", 100*demo.Tall.H/demo.Tall.W, aroundTall-embedMargins, EmbedHeight(flat.From-1))
	return link.Height(ifFlat).Below(flatFrom, link.Height(ifTall))
}
