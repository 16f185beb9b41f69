package standalone

import (
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Figure is a step's diagram in one layout.
type Figure struct {
	Shapes []draw.Shape
	W, H   float64
	Label  string         // for screen readers
	Moves  []diagram.Move // from the previous step
	Marks  iter.Seq[Mark] // or nil; it draws each mark when asked, because a step can have a thousand
	Values []Value
	Clip   *animation.Clip // leads to Shapes instead of Moves

	IsSequence bool            // see SequenceOf
	rows       func() []string // of a sequence, for screen readers
	printed    *printedFigure  // nil until the figure has its markup
}

// ms returns the length of the figure's motion.
func (f Figure) ms() int {
	if f.printed != nil {
		return f.printed.ms
	}
	if f.Clip != nil {
		return f.Clip.Ms
	}
	return int(diagram.Total(f.Moves))
}

// FocusID is the ID of a shape to keep in view if the figure scrolls.
const FocusID = "focus"

func round(v float64) string { return strconv.Itoa(int(math.Round(v))) }

// svg returns the figure as SVG, and the shape of each element. The prefix keeps its ids apart from those of
// other figures.
func (f Figure) svg(class, prefix string, all *tables) (*dom.Node, []*draw.Shape) {
	a := f.animation()
	tree, drawn := f.tree(a, prefix)
	all.paints.compact(&tree)
	addValues(&tree, f.Values)
	if f.IsSequence {
		addStepLinks(&tree, f.Shapes)
		tree.Children = all.shared.elements(class, tree.Children)
	}
	svg := dom.Drawing(&tree).Set("class", class).Set("aria-label", f.Label)
	svg.Set("style", "--natural:"+round(f.H+2*scene.Margin)+"px")
	if a.Ms() > 0 {
		svg.Set("data-ms", strconv.Itoa(a.Ms()))
	}
	if f.Clip != nil {
		svg.Set("data-ms", strconv.Itoa(f.Clip.Ms)).Set("data-clip", "")
	}
	var stops []string
	for _, stop := range diagram.Stops(f.Moves) {
		stops = append(stops, round(stop.Ms)+" "+stop.Text)
	}
	if stops != nil {
		svg.Set("data-stops", strings.Join(stops, "\n"))
	}
	return svg, drawn
}

func (f Figure) tree(a *animation.Animation, prefix string) (svg svgwriter.Node, drawn []*draw.Shape) {
	svg = a.Tree(svgwriter.Options{W: f.W, H: f.H, Margin: scene.Margin, Inherit: true, Prefix: prefix}, scripted{&drawn})
	return svg, drawn
}

// animation returns the figure's motion. Its still marks the tracks that tokens took.
func (f Figure) animation() *animation.Animation {
	shapes, moves := withoutLinks(f.Shapes), slices.Clone(f.Moves)
	for i, m := range moves {
		moves[i].Shapes = withoutLinks(m.Shapes)
	}
	var a animation.Animation
	a.Play(shapes, moves)
	a.SetStill(diagram.MarkLastTrip(shapes, moves))
	return &a
}

// scripted writes an animation as attributes for web/player/diagram.js.
type scripted struct{ drawn *[]*draw.Shape }

func set(n *svgwriter.Node, name, value string) {
	n.Attrs = append(n.Attrs, svgwriter.Attr{Name: name, Value: value})
}

func (f scripted) Shape(element *svgwriter.Node, s *draw.Shape) {
	*f.drawn = append(*f.drawn, s)
	switch {
	case s.ID == sequence.LaterID:
		set(element, "data-id", laterID)
	case s.ID == FocusID, s.ID == sequence.MarkID, isSubject(*s):
		set(element, "data-id", FocusID)
	}
	setKey(element, s)
}

func setKey(element *svgwriter.Node, s *draw.Shape) {
	if diagram.IsBody(s) {
		set(element, "data-key", text.Visible(s.Key))
	}
}

func (scripted) Toggle(group *svgwriter.Node, _ bool, intervals []int) {
	set(group, "data-toggle", joinTimes(intervals))
}

func joinTimes(times []int) string {
	words := make([]string, len(times))
	for i, ms := range times {
		words[i] = strconv.Itoa(ms)
	}
	return strings.Join(words, " ")
}

func (scripted) Effect(group *svgwriter.Node, e *animation.Effect) {
	easing := "out"
	if e.EasesIn {
		easing = "in-out"
	}
	const opacity = "" // the players of published figures expect this field
	set(group, "data-effect", strings.Join([]string{strconv.Itoa(e.StartMs), strconv.Itoa(e.DurMs), easing, e.Path, opacity}, ","))
}

func withoutLinks(shapes []draw.Shape) []draw.Shape {
	if !slices.ContainsFunc(shapes, isLink) {
		return shapes
	}
	return slices.DeleteFunc(slices.Clone(shapes), isLink)
}

// isLink reports whether a shape is a label that opens a part in the web app. A file cannot open it.
func isLink(s draw.Shape) bool {
	return strings.HasPrefix(s.ID, "open") && len(s.Runs) == 1 && strings.HasSuffix(s.Runs[0].Text, "›")
}

// isSubject reports whether a shape is the outline of what the caption is about.
func isSubject(s draw.Shape) bool {
	return s.Kind == draw.Rect && s.StrokeWidth >= 2.5 && slices.Contains([]draw.Ink{draw.Proc, draw.Err, draw.OK, draw.Dirty, draw.Text}, s.Stroke)
}
