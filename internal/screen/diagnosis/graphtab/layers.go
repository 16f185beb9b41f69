package graphtab

import (
	"math"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	// runLength is the number of resting shapes that are sent together. A change of a cache thus leaves the scenery alone.
	runLength = 32
	// maxLooks is the number of looks at which both sides forget them all.
	maxLooks = 1024
)

// layers remembers the shapes that the page has, and encodes only the others.
type layers struct {
	shown   diagram.Frame
	sources []*draw.Shape // of the resting shapes
	looks   map[diagram.ShapesID]int
}

func (l *layers) appendResting(b []byte, f diagram.Frame, on *Sheet) []byte {
	if f.RestsLike(l.shown) {
		return b
	}
	shapes := f.Resting()
	sources := make([]*draw.Shape, len(shapes))
	for i := range sources {
		sources[i] = f.Source(i)
	}
	b = append(b, `,"resting":[`...)
	for from := 0; from < len(shapes); from += runLength {
		b = appendComma(b)
		run := runOf(sources, from)
		if slices.Equal(run, runOf(l.sources, from)) && !slices.Contains(run, nil) {
			b = append(b, "null"...)
		} else {
			b = on.group(runOf(shapes, from), "run"+strconv.Itoa(from)).AppendJSON(b)
		}
	}
	l.shown, l.sources = f, sources
	return append(b, ']')
}

func runOf[T any](all []T, from int) []T {
	return all[min(from, len(all)):min(from+runLength, len(all))]
}

func (l *layers) appendPassing(b []byte, passing []diagram.Passing, on *Sheet) []byte {
	if l.looks == nil || len(l.looks) >= maxLooks+len(passing) {
		l.looks = map[diagram.ShapesID]int{}
		b = append(b, `,"forgets":true`...)
	}
	b = append(b, `,"looks":[`...)
	for _, p := range passing {
		id := p.ShapesID()
		if _, known := l.looks[id]; !known {
			number := len(l.looks)
			l.looks[id] = number
			b = on.group(p.Shapes, "look"+strconv.Itoa(number)).AppendJSON(appendComma(b))
		}
	}
	b = append(b, `],"passing":[`...)
	for _, p := range passing {
		number := l.looks[p.ShapesID()]
		for _, n := range [...]int64{int64(number), int64(math.Round(p.DX * 10)), int64(math.Round(p.DY * 10))} {
			b = strconv.AppendInt(appendComma(b), n, 10)
		}
	}
	return append(b, ']')
}

// group returns shapes as an SVG group. id keeps its patterns apart from those of other groups.
func (s *Sheet) group(shapes []draw.Shape, id string) *dom.Node {
	tree := svgwriter.Tree(s.Palette.Suit(shapes), svgwriter.Options{W: s.W, H: s.H, Inherit: true, Prefix: "g-" + id})
	return dom.Drawing(&svgwriter.Node{Name: "g", Children: tree.Children})
}

// appendComma prepares for the next item of a JSON array or object.
func appendComma(b []byte) []byte {
	if last := b[len(b)-1]; last == '[' || last == '{' {
		return b
	}
	return append(b, ',')
}

func appendMember(b []byte, name string, value *dom.Node) []byte {
	return value.AppendJSON(append(appendComma(b), `"`+name+`":`...))
}
