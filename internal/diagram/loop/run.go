package loop

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Run keeps what all moments of one trace share: the colours, the tags and the sizes of the boxes.
type Run struct {
	// Steps, if set, returns the moments of a lesson. The boxes get the size of the fullest one.
	Steps func() []Moment

	legend *diagram.Legend
}

// Legend returns the colours and tags of the moment's run. Its keys are those of TokenKey.
func (m Moment) Legend() *diagram.Legend {
	if m.Run.legend == nil {
		m.Run.legend = diagram.NewLegend(diagram.KeysOf(m.System.Recorder()))
	}
	return m.Run.legend
}

// TokenKey returns the name of a component's object or key in the legend.
func (m Moment) TokenKey(_ trace.ComponentID, key string) string { return key }

// Trips returns the motion of the diagram's step.
func (d *Diagram) Trips() []diagram.Move {
	before := d.frame.Moment
	before.To = before.From
	return Moves(Build(before, d.frame.view), d)
}
