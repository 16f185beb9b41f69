package flow

import (
	"cmp"
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Lane is a list in one row on a track, with the labels below it. Its first item is at the exit.
type Lane struct {
	*List
	ExitLeft bool
	Round    bool // it holds keys
	Open     bool // it has no frame
	// Overhang is how far the frame extends beyond the right side of its part, px. No label stands there, so a
	// track can lead down from the lane's head.
	Overhang float64
}

// LaneH returns the height of a lane, px.
func (s *Style) LaneH() float64 { return s.Token + 2*s.lanePad() }

func (s *Style) lanePad() float64 { return math.Floor(s.Token/4) - 3 }

// Set places the lane.
func (l Lane) Set(f *Flow) {
	frame := l.room(f, f.Style.LaneH())
	whole := frame.Inset(layout.Insets{Right: -l.Overhang})
	l.PaintFrame(f, whole)
	l.ask(f)
	l = l.fitted(f, whole.W)
	for _, at := range [...]position{below, belowUnnamed} {
		const fewNames = 3
		wantsNames := f.Level >= layout.Plain && l.Total <= fewNames
		if at == below && !wantsNames || !l.isComplete() {
			continue
		}
		w, lines := l.labelled(f, at)
		hasHeight := lines <= f.limit() || f.Subject && lines == 1
		if w <= frame.W && hasHeight && lines > 0 {
			l.putTokens(f, frame, func(c *Card) label { return c.label(f, math.Inf(1), at) })
			f.Place(f.Room.W, frame.H+float64(lines)*LabelH+l.labelGap())
			return
		}
	}
	f.Place(f.Room.W, frame.H)
	l.putBare(f, whole)
	l.footnotes(f, f.limit(), false)
}

// fitted returns the lane with as much of its names as fits in a width. The longest names are shortened first.
func (l Lane) fitted(f *Flow, width float64) Lane {
	spare := width - l.bareWidth(f)
	if !l.isComplete() || l.hasWholeNames() {
		return l
	}
	if spare < 0 { // dots have no names at all
		l.noteCutNames(f)
		return l
	}
	fit := l
	if fit.List = l.named(f); fit.bareWidth(f) > width {
		wanted := make([]float64, len(l.Cards))
		for i := range wanted {
			wanted[i] = fit.Cards[i].tokenW(f) - f.Style.Token
		}
		fit.List = l.within(f, f.Style.Token+layout.FairShare(wanted, spare))
	}
	fit.noteCutNames(f)
	return fit
}

// PaintFrame draws the empty lane, and records the stop at its entrance.
func (l Lane) PaintFrame(f *Flow, r layout.Rect) {
	if f.Canvas == nil {
		return
	}
	entrance := layout.Point{X: r.X + r.H/2, Y: r.Centre().Y}
	f.Stops = append(f.Stops, Stop{Place: l.Place, At: entrance})
	if !l.Open {
		l.paintBox(f, r)
	}
}

func (l Lane) paintBox(f *Flow, r layout.Rect) {
	if l.Round {
		diagram.PaintLane(f.Canvas, r)
		return
	}
	f.Canvas.Box(r.X, r.Y, r.W, r.H, l.radius(r), draw.Plate, draw.Soft, 1.25).Part = diagram.TrackMark
}

func (l Lane) radius(r layout.Rect) float64 {
	if l.Round {
		return r.H / 2
	}
	return r.H / 5
}

// labelGap returns the distance from the frame to the labels, which a ring needs.
func (l Lane) labelGap() float64 {
	if len(l.Cards) > 0 && l.Cards[0].Delayed {
		return 2
	}
	return 1
}

func (l Lane) ask(f *Flow) {
	if !f.asking {
		return
	}
	const longest = 3 // tokens
	l.List = l.deserving(f)
	labelled, _ := l.labelled(f, belowUnnamed)
	if l.Total > maxLabelled {
		labelled = maxLabelled * f.pitch()
	}
	whole := l.wholeWidth(f)
	f.Ask(1.8*f.pitch()-l.Overhang, whole-l.Overhang, max(labelled, longest*f.pitch()))
}

// wholeWidth returns the width at which a short lane has its whole names. A longer one asks only for its widest.
func (l Lane) wholeWidth(f *Flow) float64 {
	const short = 3 // tokens
	if len(l.Cards) <= short {
		return l.bareWidth(f)
	}
	return min(l.bareWidth(f), max(short*f.pitch(), l.widest(f)+tokenGap+2*endPad(f)))
}

// cell returns the width that a card takes in a lane.
func (c *Card) cell(f *Flow, m label) float64 {
	token := c.tokenW(f) + tokenGap
	if c.Delayed {
		token += RingGap + 1
	}
	return max(token, m.w+gap)
}

// endPad returns the room between an end of the frame and the nearest cell.
func endPad(f *Flow) float64 { return (f.Style.LaneH() - f.pitch()) / 2 }

func (l Lane) bareWidth(f *Flow) float64 {
	if len(l.Cards) == 0 {
		return 0
	}
	w := 2 * endPad(f)
	for i := range l.Cards {
		w += l.Cards[i].cell(f, label{})
	}
	return w
}

// labelled returns the width of all tokens with their labels, and the lines of the highest label.
func (l Lane) labelled(f *Flow, at position) (w float64, lines int) {
	w = 2 * endPad(f)
	for i := 0; i < len(l.Cards) && w <= f.Room.W; i++ {
		m := l.Cards[i].label(f, math.Inf(1), at)
		w += l.Cards[i].cell(f, m)
		lines = max(lines, m.lines)
	}
	return w, lines
}

func (l Lane) putTokens(f *Flow, frame layout.Rect, labelOf func(*Card) label) {
	if f.Canvas == nil {
		return
	}
	used := endPad(f)
	var bundle layout.Rect
	for i := range l.Cards {
		c := &l.Cards[i]
		m := labelOf(c)
		cell := layout.Rect{X: frame.X + used, Y: frame.Bottom() + l.labelGap(), W: c.cell(f, m)}
		used += cell.W
		if !l.ExitLeft {
			cell.X = frame.Right() - used
		}
		at := layout.Point{X: math.Round(cell.Centre().X), Y: frame.Centre().Y}
		c.Put(f, at, l.Place)
		c.putLabel(f, m, cell, draw.Middle)

		around := layout.Around(at, c.tokenW(f)+gap, f.Style.Token+gap)
		bundle = cmp.Or(bundle, around).Union(around)
		if continues := i+1 < len(l.Cards) && l.Cards[i+1].Bundle == c.Bundle; continues {
			continue
		}
		if c.Bundle != "" && (bundle != around || !l.Round) {
			f.Canvas.Box(bundle.X, bundle.Y, bundle.W, bundle.H, l.radius(bundle), draw.Body, draw.Neutral, 1).Part = diagram.TrackMark
		}
		bundle = layout.Rect{}
	}
}

// ShortLane is a lane of a few tokens that leave at the left. Its title, its labels and the rest of its part
// stand at its right, which saves height. If the names leave too little room there, only the title does.
type ShortLane struct {
	*List
	Heading *Text
	Tokens  int
}

// Set places the lane.
func (s ShortLane) Set(f *Flow) {
	const leastBeside = 170 // px, for labels
	l := Lane{List: s.List, ExitLeft: true}
	frame := l.room(f, f.Style.LaneH())
	if f.asking && len(l.Cards) <= s.Tokens {
		f.laneW = max(f.laneW, Lane{List: l.deserving(f)}.bareWidth(f))
	}
	usual := max(float64(s.Tokens)*f.pitch(), min(f.Style.Widest+tokenGap, frame.W*maxIndent)) + 2*endPad(f)
	frame.W = max(usual, min(f.LaneW, frame.W-wordGap-s.Heading.Width(f)-1))
	l = l.fitted(f, frame.W)
	l.PaintFrame(f, frame)
	f.belowLane = f.Room
	f.Room = f.Room.Inset(layout.Insets{Left: frame.W + wordGap})
	f.Height = f.y + frame.H
	f.y += lineGap
	s.Heading.Set(f)
	if frame.W > usual && f.Room.W < leastBeside {
		BelowLane().Set(f)
	}
	l.putBare(f, frame)
	l.footnotes(f, f.limit(), false)
}

// BelowLane returns blocks that need the part's whole width. They and the rest of the part follow below a ShortLane,
// if the part has one.
func BelowLane(blocks ...Block) Block {
	return Func(func(f *Flow) {
		if f.belowLane.W > f.Room.W {
			f.SkipTo(f.Height)
			f.Room = f.belowLane
		}
		Sequence(blocks...).Set(f)
	})
}

// putBare draws the tokens without labels, or else dots.
func (l Lane) putBare(f *Flow, frame layout.Rect) {
	if l.isComplete() && l.bareWidth(f) <= frame.W {
		l.putTokens(f, frame, func(*Card) label { return label{} })
	} else {
		if l.Open && f.Canvas != nil { // the track must not show between the dots
			l.paintBox(f, frame)
		}
		l.putDots(f, frame.Inset(layout.Even(max(f.Style.lanePad(), l.radius(frame)/2), f.Style.lanePad())), !l.ExitLeft)
	}
}
