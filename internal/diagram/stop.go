package diagram

import "github.com/informerscope/informerscope/internal/canvas/draw"

// StopMark is the Part of a sentence that explains a state within a step. A reader can pause the motion there.
const StopMark = "stop"

// Stop is a time at which a motion can pause, because no token is on its way.
type Stop struct {
	Ms   float64
	Text string
}

// Stops returns the stops of a Schedule's moves, in order.
func Stops(moves []Move) (stops []Stop) {
	const late = 0.85 // in its state's time, so that the tokens move soon after the next press
	for _, m := range moves {
		if text := StopText(m.Shapes); text != "" {
			stops = append(stops, Stop{m.StartMs + m.DurMs*late, text})
		}
	}
	return stops
}

// StopText returns the sentence of a frame at a stop, or "" for any other frame.
func StopText(shapes []draw.Shape) (text string) {
	for i := range shapes {
		if shapes[i].Part == StopMark {
			for _, run := range shapes[i].Runs {
				text += run.Text
			}
		}
	}
	return text
}

// Between returns the picture at a stop, with the motion from an earlier one. Stops count from 1. Any other number
// is the step's start in from, and its end in to.
func (p Picture) Between(from, to int) Picture {
	moves := p.Trips()
	start, end := 0.0, Total(moves)
	for i, stop := range Stops(moves) {
		if i+1 == from {
			start = stop.Ms
		}
		if i+1 == to {
			end = stop.Ms
		}
	}
	p.Shapes = At(p.Shapes, moves, end)
	p.Acts = func() []Act { return Planned(Cut(moves, start, end)) }
	return p
}
