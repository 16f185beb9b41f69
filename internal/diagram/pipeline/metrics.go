package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// roomy reports whether the room allows large titles and tokens, and labels on the tracks.
func (v View) roomy() bool { return v.W >= 800 && v.H >= 400 }

// narrow reports whether the boxes have to be stacked. The main track then runs down the left side.
func (v View) narrow() bool { return (v.W < 520 || v.hasWideNames) && v.Plan != OnlyFIFO }

// forNames returns the view that suits the keys of a chapter.
func (v View) forNames(chapter []Step) View {
	const emptyStation, margins = 70, 225 // px, in a row with the API server, the FIFO and a handler
	last := chapter[len(chapter)-1].State
	if last == nil || !hasPlan(informerPlans, v.Plan) {
		return v
	}
	widest := v.legend(last).Widest(diagram.TwoLineToken(v.TextSize), v.TextSize)
	station := func(holds func(*state.State) bool) float64 {
		if slices.ContainsFunc(chapter, func(step Step) bool { return step.State != nil && holds(step.State) }) {
			return widest
		}
		return emptyStation
	}
	fifo := station(func(s *state.State) bool { return len(s.FIFO.Tape)+len(s.FIFO.Trays)+len(s.FIFO.Out) > 0 })
	handler := station(func(s *state.State) bool {
		return slices.ContainsFunc(s.Listeners, func(l state.Listener) bool { return l.Busy || len(l.Pending) > 0 })
	})
	v.hasWideNames = widest+fifo+handler+margins > v.W
	return v
}

// cramped reports whether the whole pipeline fits side by side only with short titles.
func (v View) cramped() bool { return v.Plan == All && !v.narrow() && v.W < 680 }

// low reports whether the room has little more height than the tracks need.
func (v View) low() bool { return v.H < 330 }

// metrics are the distances that the parts and the tracks between them agree on, px.
type metrics struct {
	token   float64
	gutter  float64       // the width that a track keeps free of labels
	aisle   float64       // the same beside a list of objects
	gap     float64       // between parts
	boxGap  float64       // between boxes on the main track
	pad     layout.Insets // inside a part with a frame
	station layout.Insets // inside a part on the main track
	box     layout.Insets // inside a box with a title
}

func metricsOf(v View) metrics {
	m := metrics{token: diagram.SmallToken, gap: 4, boxGap: 8, pad: layout.Even(5, 3), station: layout.Even(3, 2)}
	m.box = layout.Insets{Left: 4, Top: 21, Right: 4, Bottom: 4}
	switch {
	case v.roomy():
		m = metrics{token: diagram.LargeToken, gap: 10, boxGap: 46, pad: layout.Even(10, 7), station: layout.Even(5, 4)}
		m.box = layout.Insets{Left: 8, Top: 31, Right: 8, Bottom: 9}
		if isFull := v.Plan == All || v.Controls.Cluster; isFull && v.W < 1100 {
			m.boxGap = 14
			m.token = 28
			m.box.Left, m.box.Right = 6, 6
		}
	case v.Plan == Workqueue && !v.low(), v.Plan == Store && !v.narrow():
		m.token = 28
	case v.TextSize > diagram.LabelSize:
		m.token = 26
	}
	return m
}

// longName is the width of a token above which the layout changes for its name, px.
const longName = 90

// HasLongNames reports whether the keys of a legend need more room than those of a lesson.
func HasLongNames(legend *diagram.Legend) bool {
	return legend.Widest(diagram.SmallToken, 0) > longName
}

// measureKeys gives the tokens the height that their labels need, and finds the widest.
func (d *description) measureKeys() {
	m, size := &d.m, d.v.TextSize
	const snug = 26 // px; a long label does not grow with its token, so the rows need the height more
	if HasLongNames(d.legend) {
		m.token = min(m.token, snug)
	}
	m.token = d.legend.TokenSize(m.token, size)
	if d.v.Live != nil { // a watch can meet any name
		m.token = diagram.TwoLineToken(size)
	}
	d.style.Widest = d.legend.Widest(m.token, size)
	m.gutter = m.token + 6
	m.aisle = m.gutter
	if hasLongNames := d.style.Widest > 2*m.token || d.v.Live != nil; hasLongNames { // no aisle is wide enough for those
		m.aisle = diagram.SmallToken - 4
	}
}

// laneTop returns the distance from the top of a box to the lanes of the main track.
func (m metrics) laneTop() float64 { return m.box.Top + m.station.Top + flow.HeadingH }
