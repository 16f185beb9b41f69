package interleavings

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/orders"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Picture is the diagram of the selected state. The zero value means that there is none.
type Picture struct {
	Shapes []draw.Shape
	W, H   float64
	Title  string
}

// pictures caches the last graph and diagram.
type pictures struct {
	graph      *orders.Picture
	graphKey   graphKey
	diagram    Picture
	diagramKey selectionKey
}

// selectionKey has the inputs of the diagram.
type selectionKey struct {
	picked, wayHash int
	lang, plan      string
}

// graphKey has the inputs of the graph.
type graphKey struct {
	selectionKey
	states, steps int
	going         bool
}

func (s Screen) selectionKey() selectionKey {
	hash := len(s.Way)
	for _, n := range s.Way {
		hash = hash*31 + n
	}
	return selectionKey{s.Picked, hash, s.Teller.Lang, s.Pipeline.Plan}
}

// Graph returns the graph of the states, or nil if the dialog is closed. The pointer changes only when the
// graph does. A large graph takes longer to draw than to explore, so a running exploration is drawn again
// only after it has grown by a quarter.
func (s Screen) Graph() *orders.Picture {
	if s.X == nil {
		return nil
	}
	drawn := s.pictures.graphKey
	key := graphKey{s.selectionKey(), len(s.X.States()), len(s.X.Steps()), s.Going}
	grewLittle := key.going && drawn.going && key.states < drawn.states*5/4
	if key == drawn || grewLittle && key.selectionKey == drawn.selectionKey {
		return s.pictures.graph
	}
	graph := orders.Build(s.X, orders.View{Way: s.Way, Picked: s.Picked})
	s.pictures.graph, s.pictures.graphKey = &graph, key
	return &graph
}

// Diagram returns the diagram of the selected state.
func (s Screen) Diagram() Picture {
	if s.X == nil {
		return Picture{}
	}
	if key := s.selectionKey(); key != s.pictures.diagramKey {
		s.pictures.diagram, s.pictures.diagramKey = s.drawDiagram(), key
	}
	return s.pictures.diagram
}

func (s Screen) drawDiagram() Picture {
	if s.DrawLoop != nil {
		return s.DrawLoop(s.Way)
	}
	now := s.stateAfter(s.Way)
	if now == nil {
		return Picture{}
	}
	view := s.Pipeline
	view.Layout, view.Now = scene.Embed, now.At
	if n := len(s.Way); n > 0 {
		view.Prev = s.stateAfter(s.Way[:n-1])
	}
	w, h := view.Size()
	return Picture{Shapes: scene.Build(now, view), W: w, H: h, Title: s.DescribeWay()}
}

// stateAfter returns the state at the end of a path, or nil if the path cannot be replayed.
func (m *Model) stateAfter(way []int) *state.State {
	world, err := m.X.After(way)
	if err != nil {
		return nil
	}
	return orders.StateOf(world)
}
