package standalone

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// This file writes the steps of a sequence diagram for web/player/sequence.js.

// laterID marks the rectangle that makes the rows of later steps pale. The player hides it while the figure rests.
const laterID = "later"

// SequenceOf draws a step as a sequence with the rows of a range of steps, and the motion that reveals its own rows.
func SequenceOf(step stepview.Step, from, to int) Figure {
	step.Sequence.Later, step.Sequence.Height, step.Sequence.Links = stepview.LaterPale, 0, true
	step.Sequence = film.Rows(step.Sequence, from, to)
	pic := step.Draw()
	f := Figure{Shapes: pic.Shapes, W: pic.W, H: pic.H, IsSequence: true}
	f.rows = func() []string {
		// A pale picture lists only the rows so far, so no two steps could share their list.
		whole := step
		if whole.Sequence.Later == stepview.LaterPale {
			whole.Sequence.Later = stepview.LaterShown
		}
		return whole.Draw().List()
	}
	f.Label = text.In(step.Sequence.Lang, "standalone.sequence")
	if step.N > 0 {
		f.Moves = pic.Trips()
	}
	return f
}

// addStepLinks lays an area over each row, which leads to the row's step.
func addStepLinks(svg *svgwriter.Node, shapes []draw.Shape) {
	for i := range shapes {
		s := &shapes[i]
		if step, isRow := strings.CutPrefix(s.ID, sequence.StepPrefix); isRow {
			svg.Children = append(svg.Children, svgwriter.Node{Name: "rect", Attrs: []svgwriter.Attr{
				{Name: "data-go", Value: step},
				{Name: "x", Value: round(s.X)}, {Name: "width", Value: round(s.W)},
				{Name: "y", Value: round(s.Y)}, {Name: "height", Value: round(s.H)},
			}})
		}
	}
}

// sharedParts numbers the parts that the steps of a sequence have in common, by their content. The first step that has
// a part defines it, with the attribute data-part. The others get an empty element with the attribute data-same.
type sharedParts struct{ numbers map[string]int }

// find returns the attribute of a part's element, and whether that element needs the content.
func (p *sharedParts) find(content string) (attribute svgwriter.Attr, isFirst bool) {
	if number, isKnown := p.numbers[content]; isKnown {
		return svgwriter.Attr{Name: "data-same", Value: strconv.Itoa(number)}, false
	}
	if p.numbers == nil {
		p.numbers = map[string]int{}
	}
	number := len(p.numbers)
	p.numbers[content] = number
	return svgwriter.Attr{Name: "data-part", Value: strconv.Itoa(number)}, true
}

// elements returns the children of a drawing, with a part for each run of elements that do not depend on the step.
// Layouts share no parts, because a post loads only one of them.
func (p *sharedParts) elements(layout string, children []svgwriter.Node) (result []svgwriter.Node) {
	for len(children) > 0 {
		n := 0
		for n < len(children) && !dependsOnStep(&children[n]) {
			n++
		}
		if n == 0 {
			result, children = append(result, children[0]), children[1:]
			continue
		}
		group := svgwriter.Node{Name: "g", Children: children[:n]}
		attribute, isFirst := p.find(layout + group.Print())
		group.Attrs = []svgwriter.Attr{attribute}
		if !isFirst {
			group.Children = nil
		}
		result, children = append(result, group), children[n:]
	}
	return result
}

// dependsOnStep reports whether an element is the mark, the pale rectangle or a part of the step's motion, or has to do
// with an id, which only one step can have.
func dependsOnStep(element *svgwriter.Node) bool {
	for _, a := range element.Attrs {
		if a.Name == "data-id" || strings.HasPrefix(a.Value, "url(") {
			return true
		}
	}
	return element.Name == "g" || element.Name == "defs"
}

// rows returns the list that a screen reader gets instead of the drawing, or nil if there are no rows.
func (p *sharedParts) rows(rows []string) *dom.Node {
	if len(rows) == 0 {
		return nil
	}
	attribute, isFirst := p.find(strings.Join(rows, "\n"))
	list := dom.New("ol.sr rows").Set(attribute.Name, attribute.Value)
	for i := 0; isFirst && i < len(rows); i++ {
		list.Add("li", rows[i])
	}
	return list
}
