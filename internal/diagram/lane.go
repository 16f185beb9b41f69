package diagram

import (
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// TokenGap is the distance between two tokens, px.
const TokenGap = 6.0

// LanePad returns the distance from the frame of a lane to its tokens of some height, px.
func LanePad(token float64) float64 { return math.Floor(token/4) - 3 }

// LaneH returns the height of a lane with some rows of tokens, px.
func LaneH(token float64, rows int) float64 {
	return float64(max(1, rows))*(token+TokenGap) - TokenGap + 2*LanePad(token)
}

// LaneW returns the width of a lane with n tokens of the width w in a row, px.
func LaneW(token, w float64, n int) float64 {
	return float64(n)*(w+TokenGap) - TokenGap + 2*LanePad(token)
}

// Rows sets items in rows, like the words of a paragraph.
type Rows struct {
	W, Gap float64 // px
	Count  int     // the rows so far

	used float64 // of the last row
}

// Fits reports whether an item of some width can follow within some number of rows.
func (r *Rows) Fits(w float64, rows int) bool { return w <= r.W && (r.Count < rows || w <= r.Free()) }

// Free returns the width that is left in the last row, px.
func (r *Rows) Free() float64 {
	if r.Count == 0 {
		return 0
	}
	return r.W - r.used
}

// Add places an item, and returns its row and its distance from the start of that row.
func (r *Rows) Add(w float64) (row int, offset float64) {
	if r.Count == 0 || w > r.Free() {
		r.Count++
		r.used = 0
	}
	offset = r.used
	r.used += w + r.Gap
	return r.Count - 1, offset
}

// LaneRows returns the empty rows of a lane.
func LaneRows(lane layout.Rect, token float64) Rows {
	return Rows{W: lane.W - 2*LanePad(token), Gap: TokenGap}
}

// LaneSeat returns the centre of a token of the width w in a lane, whose rows start at the right.
func LaneSeat(lane layout.Rect, token, w float64, row int, offset float64) layout.Point {
	pad := LanePad(token)
	return layout.Point{X: lane.Right() - pad - offset - w/2, Y: lane.Y + pad + token/2 + float64(row)*(token+TokenGap)}
}

// PaintLane draws the empty lane of a workqueue.
func PaintLane(c *draw.Canvas, r layout.Rect) *draw.Shape {
	const roundest = 18
	lane := paintRect(c, r, min(r.W/2, r.H/2, roundest), draw.Plate, draw.Dirty, 1.25)
	lane.Part, lane.StrokeAlpha = TrackMark, 0.5
	return lane
}
