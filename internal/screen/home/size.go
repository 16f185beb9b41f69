package home

import (
	"fmt"
	"math"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

// The room that web/home.css needs around the graph of an embed, in px.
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

// FluidFrame fills the {style} of an iframe's template, so that the frame is high enough in a column of any width.
func FluidFrame(iframe string) string {
	flat := demo.Compact
	ifFlat := fmt.Sprintf("%.0fcqw + %dpx", 100*flat.H/flat.W, aroundFlat)
	ifTall := fmt.Sprintf("min((%.0fpx - 100cqw)*9999,%.0fcqw + %dpx,%dpx)", flat.From, 100*demo.Tall.H/demo.Tall.W, aroundTall-embedMargins, EmbedHeight(flat.From-1))
	style := "width:100%;border:0;height:max(" + ifFlat + "," + ifTall + ")"
	return `<div style="container-type:inline-size">` + strings.Replace(iframe, "{style}", style, 1) + "</div>"
}
