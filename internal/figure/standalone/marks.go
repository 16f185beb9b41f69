package standalone

import (
	"iter"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Mark is what a figure shows at a line of source. Its times refer to the figure's motion, ms.
type Mark struct {
	At     float64
	Shapes []draw.Shape // the picture, if it is not the frame of At

	From, To float64 // the stretch that leads here from the previous mark
	// If Trips is set, the stretch shows only the tokens that set out at these times, above the previous picture.
	Trips []float64
}

// markTable collects the shapes that only the pictures of marks have.
type markTable struct {
	spares  []svgwriter.Node
	spareOf map[string]int // by animation.LookOf
}

// encode returns the marks of a figure whose elements draw some shapes. A mark is At, From, To and Trips, and then a
// bar and its picture.
func (t *markTable) encode(marks iter.Seq[Mark], drawn []*draw.Shape) string {
	if marks == nil {
		return ""
	}
	own := make(map[string]int, len(drawn))
	for i := range drawn {
		if drawn[i].Hatch == draw.None { // a hatch takes a second element
			own[animation.LookOf(drawn[i])] = i
		}
	}
	var encoded []string
	for mark := range marks {
		letCollectorRun()
		var times []int
		for _, ms := range append([]float64{mark.At, mark.From, mark.To}, mark.Trips...) {
			times = append(times, animation.Round(ms))
		}
		encoded = append(encoded, joinTimes(times)+"|"+t.picture(withoutLinks(mark.Shapes), own))
	}
	return strings.Join(encoded, ",")
}

// picture lists the elements of some shapes. "f" is the figure's next element, and "s" is the next spare one. A
// number before the letter skips so many.
func (t *markTable) picture(shapes []draw.Shape, own map[string]int) string {
	var b strings.Builder
	var look []byte
	next := map[byte]int{}
	for i := range shapes {
		look = animation.AppendLook(look[:0], &shapes[i])
		list := byte('f')
		index, isOwn := own[string(look)]
		if !isOwn {
			index, list = t.spare(look, &shapes[i]), 's'
		}
		if index < 0 {
			continue
		}
		if index != next[list] {
			b.WriteString(strconv.Itoa(index - next[list]))
		}
		b.WriteByte(list)
		next[list] = index + 1
	}
	return b.String()
}

// spare returns the index of a shape's spare element, or -1 if the shape is invisible.
func (t *markTable) spare(look []byte, s *draw.Shape) int {
	if index, isKnown := t.spareOf[string(look)]; isKnown {
		return index
	}
	index := len(t.spares)
	elements := svgwriter.Tree([]draw.Shape{*s}, svgwriter.Options{Inherit: true, Prefix: "s" + strconv.Itoa(index)}).Children
	if len(elements) == 0 {
		return -1
	}
	element := svgwriter.Node{Name: "g", Children: elements}
	if len(elements) == 1 {
		element = elements[0]
	}
	setKey(&element, s)
	t.spares = append(t.spares, element)
	if t.spareOf == nil {
		t.spareOf = map[string]int{}
	}
	t.spareOf[string(look)] = index
	return index
}

// template returns the spare elements, with the marks of some printed steps.
func (t *markTable) template(steps []Step, p *paints) *dom.Node {
	var figures []string
	for i := range steps {
		if s := &steps[i]; s.Card == nil {
			figures = append(figures, s.Wide.printed.marks, s.Narrow.printed.marks)
		}
	}
	svg := dom.SVG("svg")
	for i := range t.spares {
		p.compact(&t.spares[i])
		svg.Append(dom.Drawing(&t.spares[i]).Printed())
	}
	return dom.New("template").Set("data-marks", strings.Join(figures, ";")).Append(svg)
}
