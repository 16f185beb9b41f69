package standalone

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/outline"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/still"
)

// Figure is a step's diagram in one layout.
type Figure struct {
	Shapes []draw.Shape
	W, H   float64
	Label  string       // for screen readers
	Moves  []scene.Move // from the previous step
}

// FocusID is the ID of a shape to keep in view if the figure scrolls.
const FocusID = "focus"

// A figure scrolls rather than shrink below minScale, and never grows beyond maxScale.
const minScale, maxScale = 0.8, 1.5

// pathSamples is the number of straight pieces that stand for the path of a move.
const pathSamples = 8

var moveNames = map[scene.MoveKind]string{scene.Slide: "slide", scene.Appear: "appear", scene.Leave: "leave", scene.Drop: "drop", scene.Drain: "leave", scene.Shake: "shake"}

func round(v float64) string { return strconv.Itoa(int(math.Round(v))) }

// add adds the figure as SVG. The prefix keeps its ids apart from those of other figures.
func (f Figure) add(in *dom.Node, class, prefix string) {
	shapes, moves := f.animated()
	tree := still.Tree(shapes, still.Options{W: f.W, H: f.H, Margin: scene.Margin, Inherit: true, IDs: true, Prefix: prefix})
	compact(&tree)
	svg := in.AddSVG(&tree).Set("class", class).Set("aria-label", f.Label)
	svg.Set("style", "--min:"+round(f.H*minScale)+"px;--max:"+round(f.H*maxScale)+"px")
	if len(moves) > 0 {
		svg.Set("data-moves", strings.Join(moves, ";"))
	}
}

// animated returns each move as "KIND START DURATION X,Y X,Y …", with times in ms and offsets from where
// its shapes are drawn. The ID of a shape lists its moves as "m0 m3". A shape that is visible only during
// its move also has the word "passing".
func (f Figure) animated() (shapes []draw.Shape, moves []string) {
	for _, s := range f.Shapes {
		if isLink(s) {
			continue
		}
		var words []string
		for i, m := range f.Moves {
			movesIt := m.Kind == scene.Slide && s.Piece != draw.Stem || m.Kind == scene.Shake || m.Kind == scene.Appear && (m.Piece == draw.Whole || m.Piece == s.Piece)
			if s.ID != "" && s.ID == m.ID && movesIt {
				words = append(words, "m"+strconv.Itoa(i))
			}
		}
		if s.ID == FocusID || isSubject(s) {
			words = append(words, FocusID)
		}
		s.ID = strings.Join(words, " ")
		shapes = append(shapes, s)
	}
	for i, m := range f.Moves {
		move := moveNames[m.Kind] + " " + round(m.StartMs) + " " + round(m.DurMs)
		for n := 0; len(m.Path) > 0 && n <= pathSamples; n++ {
			origin := m.Path[0]
			if m.Kind == scene.Slide {
				origin = m.Path[len(m.Path)-1]
			}
			x, y := outline.Walk(m.Path, float64(n)/pathSamples)
			move += " " + round(x-origin.X) + "," + round(y-origin.Y)
		}
		moves = append(moves, move)
		for _, s := range m.Shapes {
			s.ID = "m" + strconv.Itoa(i) + " passing"
			shapes = append(shapes, s)
		}
	}
	return shapes, moves
}

// isLink reports whether a shape is a label that opens a part in the web app. A file cannot open it.
func isLink(s draw.Shape) bool {
	return strings.HasPrefix(s.ID, "open") && len(s.Runs) == 1 && strings.HasSuffix(s.Runs[0].Text, "›")
}

// isSubject reports whether a shape is the outline of what the caption is about.
func isSubject(s draw.Shape) bool {
	return s.Kind == draw.Rect && s.StrokeWidth >= 2.5 && slices.Contains([]draw.Ink{draw.Proc, draw.Err, draw.OK, draw.Dirty, draw.Text}, s.Stroke)
}

// compact removes from a drawing what standalone.css says once for all of them.
func compact(n *still.Node) {
	n.Attrs = slices.DeleteFunc(n.Attrs, func(a still.Attr) bool { return a.Name == "xml:space" || a.Name == "xmlns" || a.Value == still.Sans })
	for i, a := range n.Attrs {
		if a.Value == still.Mono {
			n.Attrs[i] = still.Attr{Name: "class", Value: "mono"}
		}
	}
	for i := range n.Children {
		if compact(&n.Children[i]); n.Children[i].Name == "tspan" && len(n.Children[i].Attrs) == 0 {
			n.Children[i].Name = ""
		}
	}
}
