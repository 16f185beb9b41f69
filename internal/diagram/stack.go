package diagram

import "github.com/informerscope/informerscope/internal/canvas/draw"

// Stack makes frames from layers that rarely change. The zero Stack is ready to use.
type Stack struct {
	frame  Frame
	layers [][]draw.Shape
}

// Frame returns the layers, lowest first, below the passing tokens. The next call overwrites it.
// A layer must never be modified, because only its address is compared.
func (s *Stack) Frame(passing []Passing, layers ...[]draw.Shape) Frame {
	same, kept := 0, 0
	for same < min(len(layers), len(s.layers)) && isSameLayer(layers[same], s.layers[same]) {
		kept += len(layers[same])
		same++
	}
	f := &s.frame
	if same < max(len(layers), len(s.layers)) {
		s.layers = append(s.layers[:0], layers...)
		f.version++
	}
	f.origin = s
	f.Shapes = f.Shapes[:kept]
	f.sources = f.sources[:kept]
	for _, layer := range layers[same:] {
		f.Shapes = append(f.Shapes, layer...)
		for i := range layer {
			f.sources = append(f.sources, &layer[i])
		}
	}
	f.Passing = passing
	for _, token := range passing {
		f.Shapes = token.appendTo(f.Shapes)
	}
	return *f
}

func isSameLayer(a, b []draw.Shape) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) }
