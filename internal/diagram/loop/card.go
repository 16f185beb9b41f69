package loop

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// staleReach is the distance from a stale token to its dashed outline, px.
const staleReach = 3

// card is a token with its label.
type card struct {
	flow.Card
	objectRef
	notes   []string // the most important first
	alarmed bool     // the first note is a warning
	subject part     // if the card is the step's subject
	owner   ownerRef
}

func (c *card) title() []draw.Run {
	switch {
	case c.Name == "" && c.Version == "":
		return nil
	case c.Name == "":
		return line(grey(c.Version))
	case c.Version == "":
		return line(draw.Bold(c.Name))
	}
	return line(draw.Bold(c.Name), grey(" "+c.Version))
}

func fits(width float64, runs ...draw.Run) bool { return draw.Width(runs, minText) <= width }

// cardLines returns a card's label in at most n lines of a width. It leaves out a note that it has no room for.
func (p *painter) cardLines(c *card, width float64, n int) [][]draw.Run {
	lines := [][]draw.Run{c.title()}
	for i, note := range c.notes {
		run := grey(p.fitNote(note, width))
		if i == 0 && c.alarmed {
			run.Ink, run.Bold = draw.Err, fits(width, draw.Bold(run.Text))
		}
		last := &lines[len(lines)-1]
		isShortOfLines := len(lines)+len(c.notes)-i > n
		switch longer := append(slices.Clip(*last), grey("  "), run); {
		case *last == nil && fits(width, run):
			*last = line(run)
		case isShortOfLines && fits(width, longer...):
			*last = longer
		case len(lines) < n && fits(width, run):
			lines = append(lines, line(run))
		case i == 0 && (c.alarmed || c.Token.Hollow): // no other note may take its place
			if *last == nil {
				lines = nil
			}
			pieces := wrapped(run, width)
			isWhole := !slices.ContainsFunc(pieces, func(piece []draw.Run) bool { return !fits(width, piece...) })
			const readable = 48 // px; in less, even short words would break
			if isWhole && width >= readable && len(lines)+len(pieces) <= n {
				return append(lines, pieces...)
			}
			if lines != nil && c.alarmed {
				lines[0][0].Ink = draw.Err
			}
			return lines[:min(len(lines), n)]
		case len(lines) < n: // it has a long name or value
			if pieces := broken(run, width); len(lines)+len(pieces) <= n && len(pieces) <= 3 {
				lines = append(lines, pieces...)
			}
		}
	}
	return lines[:min(len(lines), n)]
}

// put draws a card's token, and the siding that joins it to the tracks.
func (p *painter) put(c *card, place string, at point, siding ...point) {
	c.Put(&p.flow, at, place).Siding = siding
	if siding != nil {
		diagram.PaintTrack(&p.rails, p.trackWidth()/2, append([]point{at}, siding...)...)
	}
}

// putLabel writes a card's label in r.
func (p *painter) putLabel(c *card, r rect, lines [][]draw.Run) {
	p.As(c.ID, func() { p.write(r, draw.Start, lines...) })
}

// putPlate draws a card on a plate, which is outlined if the card is the subject.
func (p *painter) putPlate(c *card, r rect, isTight bool, contents func()) {
	isSubject := c.subject != part{}
	fill := draw.Plate
	if isSubject {
		fill = draw.Lit
	}
	plate := box(&p.back, r, plateRadius, fill, draw.Line)
	plate.ID = c.ID
	if isTight { // an edge would touch the label
		plate.Stroke = draw.None
		r = r.Inset(layout.Insets{Right: -3, Bottom: -3})
	}
	p.emphasise(isSubject, c.subject, func() {
		p.outlineIf(isSubject, r, plateRadius)
		if isSubject { // a still marks the trips of this object
			outline := &p.Out[len(p.Out)-1]
			outline.ID, outline.Piece = c.ID, draw.Focus
		}
		contents()
	})
}
