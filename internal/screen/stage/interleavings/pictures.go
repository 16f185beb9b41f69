package interleavings

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/orders"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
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
	line, err := s.lastStep()
	if err != nil {
		return Picture{}
	}
	s.Pipeline.Layout = scene.Embed
	step := stepview.At(line, line.Last(), s.Pipeline, s.Teller.Lang)
	step.Emphasised = false
	pic := step.Draw()
	return Picture{Shapes: pic.Shapes, W: pic.W, H: pic.H, Title: s.DescribeWay()}
}

// lastStep returns a timeline whose only step is the last of the selected path.
func (m *Model) lastStep() (*timeline.Timeline, error) {
	before, err := m.X.After(m.Way[:max(0, len(m.Way)-1)])
	if err != nil {
		return nil, err
	}
	world, err := m.X.After(m.Way)
	if err != nil {
		return nil, err
	}
	line := timeline.New(world.Recorder(), before.Recorder().Len(), func(s *state.State) {
		for _, name := range world.Workers() {
			s.AddWorker(name)
		}
	})
	line.Cut("", world.Now())
	return line, nil
}
