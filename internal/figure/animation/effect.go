package animation

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Effect moves or fades shapes. They are unchanged before it starts, and no longer visible after it ends.
type Effect struct {
	StartMs, DurMs int
	Path           string // SVG path data of the offset, or ""
	EasesIn        bool   // every motion eases out; see diagram.Position
	Opacity        string // values at equal intervals, separated by semicolons, or ""
}

// effectOf returns the effect of a move in a motion that starts at some time, or nil if it has none.
func effectOf(m *diagram.Move, motionStart int) *Effect {
	e := &Effect{StartMs: motionStart + int(m.StartMs), DurMs: int(m.DurMs), Path: offsets(m.Path), EasesIn: m.Kind == diagram.Travel}
	switch m.Kind {
	case diagram.Appear:
		e.Path, e.Opacity = "", "0;1"
	case diagram.Leave, diagram.Drop:
		e.Opacity = "1;1;0"
	case diagram.Drain:
		e.Opacity = "1;0"
	case diagram.Shake:
		e.Path = "M0 0H4H-1H0"
	}
	if e.DurMs == 0 || e.Path == "" && e.Opacity == "" {
		return nil
	}
	return e
}

// offsets returns a path relative to its first point, or "" if it never leaves that point.
func offsets(path []draw.Seg) string {
	data, leaves := "M0 0", false
	point := func(x, y float64) string {
		p := number(x-path[0].X) + " " + number(y-path[0].Y)
		leaves = leaves || p != "0 0"
		return p
	}
	for i := 1; i < len(path); i++ {
		switch g := path[i]; g.Op {
		case 'Q':
			data += "Q" + point(g.X1, g.Y1) + " " + point(g.X, g.Y)
		case 'C':
			data += "C" + point(g.X1, g.Y1) + " " + point(g.X2, g.Y2) + " " + point(g.X, g.Y)
		default:
			data += "L" + point(g.X, g.Y)
		}
	}
	if !leaves {
		return ""
	}
	return data
}

// number prints a length with at most one decimal.
func number(px float64) string {
	tenths := int(math.Round(px * 10))
	return strconv.FormatFloat(float64(tenths)/10, 'f', -1, 64)
}

// withEffects returns resting shapes with the effects that each has yet to finish at a time. A shape that
// slides stands at the start of its path, above the others. A shape that appears later is left out.
func withEffects(resting []draw.Shape, moves []diagram.Move, effects []*Effect, ms float64) (shapes []draw.Shape, ofShape [][]*Effect) {
	unfinished := map[string][]int{}
	for i := range moves {
		m := &moves[i]
		changesShapes := m.Kind == diagram.Slide || m.Kind == diagram.Appear || m.Kind == diagram.Shake
		if changesShapes && m.ID != "" && effects[i] != nil && ms < m.StartMs+m.DurMs {
			unfinished[m.ID] = append(unfinished[m.ID], i)
		}
	}
	if len(unfinished) == 0 {
		return resting, nil
	}
	var above []draw.Shape
	var ofAbove [][]*Effect
	for _, s := range resting {
		var own []*Effect
		slides, appearsLater := false, false
		for _, i := range unfinished[s.ID] {
			switch m := &moves[i]; {
			case m.Kind == diagram.Slide && s.Piece != draw.Stem:
				first, last := m.Path[0], m.Path[len(m.Path)-1]
				s, slides = s.Shifted(first.X-last.X, first.Y-last.Y), true
			case m.Kind == diagram.Appear && (m.Piece == draw.Whole || m.Piece == s.Piece):
				appearsLater = appearsLater || ms < m.StartMs
			case m.Kind != diagram.Shake:
				continue
			}
			own = append(own, effects[i])
		}
		switch {
		case appearsLater:
		case slides:
			above, ofAbove = append(above, s), append(ofAbove, own)
		default:
			shapes, ofShape = append(shapes, s), append(ofShape, own)
		}
	}
	return append(shapes, above...), append(ofShape, ofAbove...)
}
