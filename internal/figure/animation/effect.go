package animation

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Effect moves shapes. They are unchanged before it starts, and no longer visible after it ends.
type Effect struct {
	StartMs, DurMs int
	Path           string // SVG path data of the offset
	EasesIn        bool   // every motion eases out; see diagram.Position
}

// effectOf returns the effect of a move in a motion that starts at some time, or nil if it has none.
func effectOf(m *diagram.Move, motionStart int) *Effect {
	e := &Effect{StartMs: motionStart + int(m.StartMs), DurMs: int(m.DurMs), Path: offsets(m.Path), EasesIn: m.Kind == diagram.Travel}
	if e.DurMs == 0 || e.Path == "" {
		return nil
	}
	return e
}

// offsets returns a path relative to its first point, or "" if it never leaves that point.
func offsets(path []outline.Seg) string {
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
// slides stands at the start of its path, above the others.
func withEffects(resting []draw.Shape, moves []diagram.Move, effects []*Effect, ms float64) (shapes []draw.Shape, ofShape [][]*Effect) {
	unfinished := map[string][]int{}
	for i := range moves {
		m := &moves[i]
		if m.Kind == diagram.Slide && m.ID != "" && effects[i] != nil && ms < m.StartMs+m.DurMs {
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
		for _, i := range unfinished[s.ID] {
			first, last := moves[i].Path[0], moves[i].Path[len(moves[i].Path)-1]
			s = s.Shifted(first.X-last.X, first.Y-last.Y)
			own = append(own, effects[i])
		}
		if len(own) > 0 {
			above, ofAbove = append(above, s), append(ofAbove, own)
		} else {
			shapes, ofShape = append(shapes, s), append(ofShape, own)
		}
	}
	return append(shapes, above...), append(ofShape, ofAbove...)
}
