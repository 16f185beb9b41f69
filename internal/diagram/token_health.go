package diagram

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Real is what only a token of a real cluster shows. The zero value adds nothing.
type Real struct {
	// IsReal keeps red for failures of the cluster. A deletion and a simulated retry get badges in other colours.
	IsReal bool
	// HasState draws State, by outline and badge. A solid token then means that the object is ready.
	HasState bool
	State    health.State
}

// UnownedMark is the Part of a token's body that has no owner's colour.
const UnownedMark = "unowned"

func (r Real) isUnready() bool { return r.HasState && r.State != health.Ready }

func (r Real) is(state health.State) bool { return r.HasState && r.State == state }

// outline gives the body of a token or a dot the outline of its state.
func (r Real) outline(body *draw.Shape, size float64) {
	const smallestDashed = 12 // px
	switch {
	case !r.isUnready():
	case r.State == health.NotReady || r.State == health.Failing:
		body.StrokeWidth = min(2, size/5)
		isCovered := r.State == health.Failing && size < SmallToken // by its mark
		if size >= smallestDashed && !isCovered {
			body.Dash = [2]float64{size / 6, size / 7}
		}
	default:
		body.StrokeWidth = 1
	}
}

// paintState draws the badge of a state, and reports whether it has one.
func (r Real) paintState(c *draw.Canvas, corner layout.Point) bool {
	at := layout.Point{X: corner.X - 1, Y: corner.Y}
	switch {
	case r.is(health.Failing):
		PaintFailure(c, at, BadgeReach+1)
	case r.is(health.Deleting):
		PaintDeletion(c, at, draw.Text)
	case r.is(health.Finished):
		PaintCheck(c, at)
	case r.is(health.Cordoned):
		PaintCordon(c, at)
	default:
		return false
	}
	return true
}

// PaintFailure draws a red exclamation mark.
func PaintFailure(c *draw.Canvas, at layout.Point, radius float64) {
	unit := radius / BadgeReach
	c.Disc(at.X, at.Y, radius, draw.Err, draw.None, 0)
	c.Path(draw.From(at.X, at.Y-4.5*unit).V(at.Y+unit).Move(at.X, at.Y+2.5*unit).V(at.Y+4.5*unit), draw.Bg, 2*unit)
}

// PaintDeletion draws a cross.
func PaintDeletion(c *draw.Canvas, at layout.Point, ink draw.Ink) {
	const arm = 2.5
	x, y := at.X, at.Y
	c.Disc(x, y, 6, ink, draw.None, 0)
	c.Path(draw.From(x-arm, y-arm).To(x+arm, y+arm).Move(x-arm, y+arm).To(x+arm, y-arm), draw.Bg, 1.6)
}

// PaintCheck draws a check mark.
func PaintCheck(c *draw.Canvas, at layout.Point) {
	x, y := at.X, at.Y
	c.Disc(x, y, 6, draw.Neutral, draw.None, 0)
	c.Path(draw.From(x-3, y).To(x-1, y+2.5).To(x+3, y-2.5), draw.Bg, 1.6)
}

// PaintCordon draws a bar, as on a no-entry sign.
func PaintCordon(c *draw.Canvas, at layout.Point) {
	c.Disc(at.X, at.Y, 6, draw.Text, draw.None, 0)
	c.Path(draw.From(at.X-3.5, at.Y).H(at.X+3.5), draw.Bg, 2)
}

// PaintRetry draws a clock in the colour of the delay heap.
func PaintRetry(c *draw.Canvas, at layout.Point) {
	x, y := at.X, at.Y
	c.Disc(x, y, BadgeReach-0.5, draw.Plate, draw.Wait, 1.6)
	c.Path(draw.From(x, y-4).V(y+0.5).H(x+3.5), draw.Wait, 1.6)
}
