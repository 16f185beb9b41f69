package diagram

import "github.com/informerscope/informerscope/internal/canvas/draw"

// Act is a stretch of a step's motion. A player plans each act when it starts, so that a long step starts as
// quickly as a short one.
type Act struct {
	Ms   float64
	Plan func() []Move // they take exactly Ms
}

// Planned returns finished moves as the only act.
func Planned(moves []Move) []Act { return []Act{{Total(moves), func() []Move { return moves }}} }

// Join plans all acts, and returns their moves in sequence.
func Join(acts []Act) (moves []Move) {
	start := 0.0
	for _, act := range acts {
		for _, m := range act.Plan() {
			m.StartMs += start
			moves = append(moves, m)
		}
		start += act.Ms
	}
	return moves
}

// Sequence plays acts. It makes the same frames as a Playback of their joined moves.
type Sequence struct {
	Ms float64

	still   []draw.Shape
	acts    []Act
	current int
	playing *Playback // of the current act, or nil
}

// NewSequence returns the sequence of one or more acts that lead to a still.
func NewSequence(still []draw.Shape, acts []Act) *Sequence {
	s := &Sequence{still: still, acts: acts}
	for _, act := range acts {
		s.Ms += act.Ms
	}
	return s
}

// seek makes the act of a time the current one, and returns the time within it.
func (s *Sequence) seek(ms float64) float64 {
	i := 0
	for ; i < len(s.acts)-1 && ms >= s.acts[i].Ms-2*rounding; i++ {
		ms -= s.acts[i].Ms
	}
	if s.playing == nil || i != s.current {
		s.current, s.playing = i, NewPlayback(s.still, s.acts[i].Plan())
	}
	return ms
}

// Frame returns the frame at a time. The next call overwrites it.
func (s *Sequence) Frame(ms float64) Frame {
	ms = s.seek(ms)
	return s.playing.At(ms)
}

// Shapes is like Frame, but its result stays valid.
func (s *Sequence) Shapes(ms float64) []draw.Shape {
	ms = s.seek(ms)
	return At(s.still, s.playing.moves, ms)
}
