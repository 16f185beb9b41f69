package pipeline

import (
	"math"
	"runtime"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

const (
	maxHeight  = 1400 // px, of a diagram that grows to fit
	maxHeights = 16   // that a Sizer remembers
)

// heightKey is a question for Height or ContentHeight.
type heightKey struct {
	layoutKey
	crop      float64
	isContent bool
}

// remembered returns the result of measure, which it calls once for each key. Every picture of a run asks all its
// chapters, so an answer must not need their layouts, which a Pool can have dropped.
func (z *Sizer) remembered(key heightKey, measure func() float64) float64 {
	if z.Steps == nil { // the layout follows a running system
		return measure()
	}
	h, isKnown := z.heights[key]
	if !isKnown {
		// A long run measures all its chapters at once. WebAssembly has no preemption, so without a pause the garbage
		// collector may not finish.
		runtime.Gosched()
		h = measure()
		if z.heights == nil || len(z.heights) >= maxHeights {
			z.heights = map[heightKey]float64{}
		}
		z.heights[key] = h
	}
	return h
}

// Height returns the height at which every step of the chapter shows all its items, up to maxHeight.
func (z *Sizer) Height(v View) float64 {
	v.Sizer = z
	return z.remembered(heightKey{keyOf(v), v.Crop, false}, func() float64 { return z.fullHeight(v) })
}

func (z *Sizer) fullHeight(v View) float64 {
	v, figure := v.resolve(Step{})
	if figure != nil {
		return max(v.H, min(figure.FullHeight, maxHeight))
	}
	shared := z.layoutFor(v)
	if shared.root == nil {
		return v.H
	}
	taller := v
	taller.H = max(v.H, shared.root.Rect.H)
	lacksSubject := slices.ContainsFunc(shared.steps, func(d *description) bool { return d.lacksSubject(shared.root) })
	closesBox := v.Plan == All && (shared.root.Find(closedInformer) != nil || shared.root.Find(closedQueue) != nil)
	if lacksSubject || closesBox || !v.holds(shared.root) || hides(shared.root) {
		grown := place(shared.steps, layout.Compact, nil).Rect
		taller.H = max(v.H, min(math.Ceil(grown.H*v.W/grown.W), maxHeight))
	}
	if v.low() && !taller.low() { // the parts then take their usual forms, which are higher
		return z.Height(taller)
	}
	return taller.H
}

// ContentHeight returns how much of the view's height the fullest step of the chapter needs.
func (z *Sizer) ContentHeight(v View) float64 {
	v.Sizer, v.Crop = z, v.H
	return z.remembered(heightKey{keyOf(v), v.Crop, true}, func() float64 { return z.contentHeight(v) })
}

func (z *Sizer) contentHeight(v View) (h float64) {
	v, figure := v.resolve(Step{})
	if figure != nil {
		return min(v.H, math.Ceil(figure.FullHeight*v.W/figure.W))
	}
	shared := z.layoutFor(v)
	for _, d := range shared.steps {
		root := shared.root
		if !d.suits(root) {
			_, root = z.place(d.Step, v)
		}
		h = max(h, root.Rect.H*v.W/root.Rect.W)
	}
	return min(v.H, math.Ceil(h))
}

// hides reports whether a layout leaves out items or figures that more height might show.
func hides(root *layout.Node) (found bool) {
	nodes := byName(root)
	for _, n := range nodes {
		if content, isPart := n.Content.(*samples); isPart {
			for _, p := range content.parts {
				_, r := fitLevel(p, n)
				countsItems := r.Hidden > 0 && p.Measure(n.Inner().W, layout.Compact).Hidden == 0
				found = found || countsItems || r.Omitted > 0
			}
		}
	}
	return found
}
