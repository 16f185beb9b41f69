package animation

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
)

// reducedMotion shows the still. An important declaration overrides an SMIL animation.
const reducedMotion = "@media (prefers-reduced-motion:reduce){.i-on{display:inline!important}.i-off{display:none!important}}"

// SVG returns a document that plays in a loop without scripts, also as an image. It shows the still under
// reduced motion and in viewers without SMIL. o.Prefix must consist of letters and digits.
func (a *Animation) SVG(o svgwriter.Options) string {
	format := smil{clock: o.Prefix + "t"}
	return format.loop(a.Tree(o, format), a.ms)
}

// loop adds the clock to a document, and prints it.
func (f smil) loop(root svgwriter.Node, ms int) string {
	clock := svgwriter.Node{Name: "set"}
	set(&clock, "id", f.clock, "attributeName", "opacity", "to", "1", "begin", "0s;"+f.clock+".end", "dur", duration(ms))
	root.Children = append(root.Children, svgwriter.Node{Name: "g", Children: []svgwriter.Node{clock}}, svgwriter.Node{Name: "style", Text: reducedMotion})
	return root.Print()
}

// smil writes animation elements that begin relative to a clock, which restarts when it ends. Each element
// is active only while it changes something, so a viewer has nothing to interpolate during a rest.
type smil struct{ clock string }

func duration(ms int) string { return strconv.Itoa(ms) + "ms" }

func (f smil) add(group *svgwriter.Node, name string, startMs, durMs int, attrs ...string) {
	element := svgwriter.Node{Name: name}
	set(&element, attrs...)
	begin := duration(startMs)
	if f.clock != "" {
		begin = f.clock + ".begin+" + begin
	}
	set(&element, "begin", begin, "dur", duration(durMs))
	group.Children = append(group.Children, element)
}

// Shape fixes the width of a text, because an image cannot load the font that the diagram was measured for.
func (smil) Shape(element *svgwriter.Node, s *draw.Shape) {
	fixWidth(element, s, draw.Width(s.Runs, s.Size))
}

func fixWidth(element *svgwriter.Node, s *draw.Shape, width float64) {
	const longestTag = 3 // bytes; stretching so few letters would distort them
	if len(s.Runs) > 1 || len(s.Runs) == 1 && len(s.Runs[0].Text) > longestTag {
		set(element, "lengthAdjust", "spacingAndGlyphs", "textLength", strconv.Itoa(Round(width)))
	}
	if len(element.Children) != 1 {
		return
	}
	span := element.Children[0] // a text in one style needs no tspan
	for _, own := range span.Attrs {
		element.Attrs = slices.DeleteFunc(element.Attrs, func(a svgwriter.Attr) bool { return a.Name == own.Name })
	}
	element.Attrs = append(element.Attrs, span.Attrs...)
	element.Text, element.Children = span.Text, nil
}

func (f smil) Toggle(group *svgwriter.Node, inStill bool, intervals []int) {
	class, display := "i-off", "inline"
	if inStill {
		class, display = "i-on", "none"
	}
	set(group, "class", class)
	for i := 0; i < len(intervals); i += 2 {
		f.add(group, "set", intervals[i], intervals[i+1]-intervals[i], "attributeName", "display", "to", display)
	}
}

func (f smil) Effect(group *svgwriter.Node, e *Effect) {
	easing := ".3333 1 .6667 1"
	if e.EasesIn {
		easing = ".3333 0 .6667 1"
	}
	f.add(group, "animateMotion", e.StartMs, e.DurMs, "calcMode", "spline", "keyPoints", "0;1", "keyTimes", "0;1", "keySplines", easing, "path", e.Path)
}
