package closeup

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// TokenSize is the height of a close-up's tokens, px.
const TokenSize = 26.0

// Distances, px.
const (
	trackW  = 6.0
	pad     = 10.0 // inside a frame
	lineH   = flow.LineH
	narrowW = 520.0 // a narrower view is a phone's
)

// sheet is one painted state of a step.
type sheet struct {
	*Figure
	draw.Canvas               // tokens and labels
	frames, rails draw.Canvas // the two layers below them

	step  Step
	state *state.State // the one to paint
	now   int64        // ns
	phase int          // 0 at rest; a structure numbers its own poses within one state

	places map[string]layout.Point // of each token by its ID, and of any other stop
	tracks diagram.Tracks

	tokens   []diagram.Token // as they were painted
	tokenIDs []string
}

func point(x, y float64) layout.Point { return layout.Point{X: x, Y: y} }

func (s *sheet) isNarrow() bool { return s.view.W < narrowW }

// isEnd reports whether the sheet is the step's still.
func (s *sheet) isEnd() bool { return s.state.Seq == s.step.State.Seq && s.phase == 0 }

// still returns an empty sheet of the step's end.
func (s *sheet) still() *sheet { return s.sheet(s.step, s.step.State, s.step.Now) }

// happened returns the step's events up to the painted state.
func (s *sheet) happened() []trace.Event {
	last := slices.IndexFunc(s.step.Events, func(e trace.Event) bool { return e.Seq > s.state.Seq })
	if last < 0 {
		return s.step.Events
	}
	return s.step.Events[:last]
}

func (s *sheet) shows(part string) bool { return viewname.Shows(s.view.Name, s.view.Show, part) }

// subjects returns the names that follow a word in the step's subject, such as "h1" for "handler".
func (s *sheet) subjects(word string) (names []string) {
	for part := range strings.SplitSeq(strings.TrimPrefix(s.step.Subject, "!"), ",") {
		if name, found := strings.CutPrefix(part, word+" "); found {
			names = append(names, name)
		}
	}
	return names
}

// frame paints a box below everything else.
func (s *sheet) frame(r layout.Rect, look flow.Box) *draw.Shape { return look.Paint(&s.frames, r) }

// track lays and paints a track through horizontal and vertical lines.
func (s *sheet) track(points ...layout.Point) *draw.Shape {
	s.tracks.Lay(points...)
	return diagram.PaintTrack(&s.rails, trackW, points...)
}

// chevron shows the direction of a track, in degrees.
func (s *sheet) chevron(at layout.Point, direction float64) {
	const size = 4.5
	diagram.Chevron(&s.Canvas, at, direction, size)
}

// pointer paints a curved arrow that starts and ends horizontally. It is hidden with the item that has the ID.
func (s *sheet) pointer(id string, from, to layout.Point, ink draw.Ink, width float64) *draw.Shape {
	const head = 4.0
	back := math.Copysign(head+1, to.X-from.X)
	middle := (from.X + to.X - back) / 2
	pen := draw.From(from.X, from.Y).C(middle, from.Y, middle, to.Y, to.X-back, to.Y).H(to.X)
	pen.Move(to.X-back, to.Y-head).To(to.X, to.Y).To(to.X-back, to.Y+head)
	arrow := s.rails.Path(pen, ink, width)
	arrow.ID = id
	arrow.RoundCap = true
	return arrow
}

// along returns a way that follows a pointer.
func along(from, to layout.Point) (way []layout.Point) {
	const pieces = 8
	for i := range pieces + 1 {
		t := float64(i) / pieces
		x := 1.5*t*(1-t) + t*t*t
		y := t * t * (3 - 2*t)
		way = append(way, point(from.X+(to.X-from.X)*x, from.Y+(to.Y-from.Y)*y))
	}
	return way
}

// token paints a token as an item. The IDs "key:K", "ticket:K", "obj:store:K" and "delta:K@RV" can be subjects.
func (s *sheet) token(id string, t diagram.Token, at layout.Point) {
	s.places[id] = at
	s.tokens, s.tokenIDs = append(s.tokens, t), append(s.tokenIDs, id)
	s.As(id, func() { t.Paint(&s.Canvas, at, TokenSize) })
}

// painted returns the token with an ID, or the zero value.
func (s *sheet) painted(id string) diagram.Token {
	if i := slices.Index(s.tokenIDs, id); i >= 0 {
		return s.tokens[i]
	}
	return diagram.Token{}
}

// plate is the look of a card's background.
type plate struct {
	lit    bool
	dashed bool
	edge   draw.Ink // None is the usual one
}

func (s *sheet) plate(r layout.Rect, radius float64, look plate) *draw.Shape {
	fill, edge, width := draw.Plate, draw.Line, 1.5
	if look.lit {
		fill, edge, width = draw.Lit, draw.Text, 2
	}
	box := s.Box(r.X, r.Y, r.W, r.H, radius, fill, cmp.Or(look.edge, edge), width)
	if look.dashed {
		box.Dash = [2]float64{4, 3}
	}
	return box
}

// Distances in a card, px.
const (
	cardInset   = 4.0 // to the left of its token
	cardGap     = 6.0 // between its token and its text
	cardMargins = cardInset + cardGap + 1
)

// card paints a fitted token on a plate, with a bold title and a note. If one line is too short and the card is
// high enough, the note goes below the title, or else breaks at two spaces.
func (s *sheet) card(id string, r layout.Rect, look plate, t diagram.Token, title, note string) {
	const halfLine = 7.5
	middle, w := r.Centre().Y, widthOf(t)
	s.As(id, func() { s.plate(r, 6, look) })
	s.token(id, t, point(r.X+cardInset+w/2, middle))
	x, room := r.X+cardInset+w+cardGap, r.W-w-cardMargins
	line := cardText(title, note)
	upper, lower := draw.Bold(title), draw.Inked(note, draw.Text2)
	if title == "" {
		upper = lower
		upper.Text, lower.Text, _ = strings.Cut(note, "  ")
	}
	needsTwoLines := lower.Text != "" && s.width(line...) > room
	s.As(id, func() {
		if needsTwoLines && r.H >= 4*halfLine+2 {
			s.label(point(x, middle-halfLine), draw.Start, room, upper)
			s.label(point(x, middle+halfLine), draw.Start, room, lower)
		} else if line != nil {
			s.label(point(x, middle), draw.Start, room, line...)
		}
	})
}

// tallCardH is the height of a card with its note below its token, px.
const tallCardH = 48.0

// tallCard is like card, for a token and a note that each need the card's width.
func (s *sheet) tallCard(id string, r layout.Rect, look plate, t diagram.Token, note string) {
	s.As(id, func() { s.plate(r, 6, look) })
	s.token(id, t, point(r.X+cardInset+widthOf(t)/2, r.Y+3+TokenSize/2))
	s.As(id, func() {
		s.label(point(r.X+cardGap, r.Bottom()-10), draw.Start, r.W-cardMargins, draw.Inked(note, draw.Text2))
	})
}

// besideNote returns the width that a card has for its token, if its note takes two lines and at most two thirds of it.
func (s *sheet) besideNote(cardW float64, note string) float64 {
	upper, lower, _ := strings.Cut(note, "  ")
	noteW := max(s.width(draw.Regular(upper)), s.width(draw.Regular(lower)))
	return cardW - cardMargins - min(noteW, cardW*2/3)
}

func cardText(name, note string) (runs []draw.Run) {
	if name != "" {
		runs = append(runs, draw.Bold(name))
	}
	if name != "" && note != "" {
		runs = append(runs, draw.Regular("  "))
	}
	if note != "" {
		runs = append(runs, draw.Inked(note, draw.Text2))
	}
	return runs
}

// cardWidth returns the width at which a card with the smallest token has its text in one line.
func (s *sheet) cardWidth(name, note string) float64 {
	return math.Ceil(TokenSize + cardMargins + s.width(cardText(name, note)...) + 2)
}
