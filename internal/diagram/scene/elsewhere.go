package scene

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// The measures of ghosts, px.
const (
	ghostRoom   = 3   // between the outline and another token in the same place
	ghostText   = 14  // the size of a label
	ghostNameW  = 120 // the first words of a branch's name, if all of it has no place
	ghostsApart = 84  // ghosts that are closer share one name
)

// Elsewhere returns shapes with a ghost of each key that stands in another place in other, or only there.
// A ghost is a dashed outline in the key's colour, with the key's label and the name of the other branch.
// Its labels go where they cover nothing.
func Elsewhere(shapes, other []draw.Shape, future string) []draw.Shape {
	here := keyTokens(shapes)
	ghosts := slices.DeleteFunc(keyTokens(other), func(g keyToken) bool {
		return slices.ContainsFunc(here, func(t keyToken) bool { return t.id == g.id && t.Overlaps(g.Rect) })
	})
	p := newGhostPainter(shapes)
	taken := make([]bool, len(ghosts))
	for i, g := range ghosts {
		taken[i] = slices.ContainsFunc(p.used, g.Inset(layout.Even(g.W/4, g.H/4)).Overlaps)
		p.outline(g)
	}
	for i, g := range ghosts {
		p.tag(g, taken[i])
	}
	for _, g := range ghosts {
		p.name(g, future)
	}
	return p.Out
}

// keyToken is the token of a key in the workqueue.
type keyToken struct {
	layout.Rect
	id    string
	ink   draw.Ink
	label []draw.Shape // its lines; nil for a dot
}

func (t keyToken) outline() layout.Rect { return t.Inset(layout.Even(-ghostRoom, -ghostRoom)) }

// keyTokens lists the keys of a picture, without the outlines of those that have left.
func keyTokens(shapes []draw.Shape) (all []keyToken) {
	for i := range shapes {
		s := &shapes[i]
		isKey := strings.HasPrefix(s.ID, "key:") || strings.HasPrefix(s.ID, "ticket:")
		if !isKey || !diagram.IsBody(s) || !s.Fill.IsToken() {
			continue
		}
		t := keyToken{Rect: diagram.Bounds(s), id: s.ID, ink: s.Fill}
		for _, next := range shapes[i+1 : min(i+3, len(shapes))] {
			if next.Kind != draw.Words || next.Key != s.Key {
				break
			}
			t.label = append(t.label, next)
		}
		all = append(all, t)
	}
	return all
}

// ghostPainter adds ghosts to a picture.
type ghostPainter struct {
	draw.Canvas
	bounds layout.Rect
	used   []layout.Rect  // by tokens, labels and ghosts
	named  []layout.Point // the ghosts that have the name of their branch
}

func newGhostPainter(shapes []draw.Shape) *ghostPainter {
	p := &ghostPainter{Canvas: draw.Canvas{Out: slices.Clone(shapes)}}
	for i := range shapes {
		s := &shapes[i]
		p.bounds = p.bounds.Union(diagram.Bounds(s))
		if s.Kind == draw.Words || s.Key != "" {
			p.used = append(p.used, diagram.Bounds(s))
		}
	}
	return p
}

func (p *ghostPainter) outline(g keyToken) {
	r := g.outline()
	p.ID = "other:" + g.id
	p.Box(r.X, r.Y, r.W, r.H, r.H/2, draw.None, g.ink, 2).Dash = [2]float64{5, 4}
	p.used = append(p.used, r)
}

// tag writes the key's label inside its ghost, or beside it if the place is taken.
func (p *ghostPainter) tag(g keyToken, taken bool) {
	if g.label == nil {
		return
	}
	p.ID = "other:" + g.id
	if taken {
		whole := draw.Run{Bold: true, Ink: g.ink}
		for _, line := range g.label {
			whole.Text += draw.TextOf(line.Runs)
		}
		p.label(g, whole)
		return
	}
	p.Box(g.X, g.Y, g.W, g.H, g.H/2, draw.Bg, draw.None, 0) // keeps the track out of the label
	for _, line := range g.label {
		p.Words(line.X, line.Y, line.Size, draw.Middle, g.ink, draw.Run{Text: draw.TextOf(line.Runs), Bold: true, Ink: g.ink})
	}
}

// name writes the name of the branch beside a ghost, unless a neighbour in its row has it.
func (p *ghostPainter) name(g keyToken, branch string) {
	at := g.Centre()
	isNeighbour := func(n layout.Point) bool { return n.Y == at.Y && math.Abs(n.X-at.X) < ghostsApart }
	if slices.ContainsFunc(p.named, isNeighbour) {
		return
	}
	p.ID = "other:" + g.id
	whole := []draw.Run{draw.Inked(branch, draw.Text2)}
	if p.label(g, whole[0]) || p.label(g, draw.FirstWords(whole, ghostText, ghostNameW)[0]) {
		p.named = append(p.named, at)
	}
}

// label writes a text in the first free place around a ghost. It returns false if there is none.
func (p *ghostPainter) label(g keyToken, text draw.Run) bool {
	const h = ghostText + 2
	w, o := draw.Width([]draw.Run{text}, ghostText)+4, g.outline().Inset(layout.Even(-1, -1))
	x, y := o.Centre().X-w/2, o.Centre().Y-h/2
	for _, corner := range [][2]float64{
		{x, o.Bottom()}, {o.X - w, y}, {o.Right(), y}, {x, o.Y - h},
		{o.X - w, o.Bottom()}, {o.Right(), o.Bottom()}, {o.X - w, o.Y - h}, {o.Right(), o.Y - h},
		{x, o.Bottom() + h + 2}, {x, o.Y - 2*h - 2}, {x, o.Bottom() + 2*h + 4},
	} {
		r := layout.Rect{X: corner[0], Y: corner[1], W: w, H: h}
		isInside := r.X >= 0 && r.Y >= 0 && r.Right() <= p.bounds.Right() && r.Bottom() <= p.bounds.Bottom()
		if isInside && !slices.ContainsFunc(p.used, r.Overlaps) {
			p.Box(r.X, r.Y, r.W, r.H, 4, draw.Bg, draw.None, 0)
			p.Words(r.Centre().X, r.Bottom()-4, ghostText, draw.Middle, text.Ink, text)
			p.used = append(p.used, r)
			return true
		}
	}
	return false
}
