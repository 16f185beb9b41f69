package tour

import (
	"fmt"
	"math"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// The heights of the graph, px. The widths are the home page's.
const (
	flatH    = 380
	compactH = 226
)

var tallH = map[running.Part]float64{
	running.InformerPart: 440, running.QueuePart: 410, running.DirtyPart: 410, running.ProcessingPart: 470, running.HeapPart: 450, running.IndexPart: 530,
}

// GraphSize returns the size of a part's graph where the home page has another. Part 0 is the home page's graph.
func GraphSize(part running.Part, size demo.Size) demo.Size {
	switch {
	case part == 0:
	case size == demo.Tall:
		size.H = tallH[part]
	case size == demo.Compact:
		size.H = compactH
	default:
		size.H = flatH
	}
	return size
}

// The room that an embed needs, px. It is the same for all stops, so that the host page does not move.
const (
	flatShare  = 0.55 // of the width,
	aroundFlat = 132  // and this much more,
	flatEmbed  = 650  // up to this
	tallEmbed  = 960
)

// EmbedHeight returns the height at which an embed of a width shows everything.
func EmbedHeight(w float64) int {
	if demo.SizeFor(w) == demo.Tall {
		return tallEmbed
	}
	return min(int(math.Ceil(w*flatShare))+aroundFlat, flatEmbed)
}

// FluidHeight is EmbedHeight for a column of any width.
func FluidHeight() link.Height { return fluidHeight(int(demo.Compact.From)) }

// fluidHeight is tall below a width.
func fluidHeight(flatFrom int) link.Height {
	ifFlat := link.Height(fmt.Sprintf("min(%.0fcqw + %dpx,%dpx)", 100*flatShare, aroundFlat, flatEmbed))
	return ifFlat.Below(flatFrom, link.Pixels(tallEmbed))
}
