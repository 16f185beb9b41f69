package scene

import (
	"image/color"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scrubber"
)

// Deprecated: Use the constants of [github.com/informerscope/informerscope/internal/canvas/draw].
const (
	Arc           = draw.Arc
	Bg            = draw.Bg
	Body          = draw.Body
	BodyEdge      = draw.BodyEdge
	Circle        = draw.Circle
	Dirty         = draw.Dirty
	DirtyTint     = draw.DirtyTint
	End           = draw.End
	Err           = draw.Err
	Focus         = draw.Focus
	LeftShoulder  = draw.LeftShoulder
	Line          = draw.Line
	Line2         = draw.Line2
	Lit           = draw.Lit
	Middle        = draw.Middle
	Neutral       = draw.Neutral
	None          = draw.None
	OK            = draw.OK
	Panel         = draw.Panel
	Path          = draw.Path
	Plate         = draw.Plate
	Proc          = draw.Proc
	ProcTint      = draw.ProcTint
	Rect          = draw.Rect
	RightShoulder = draw.RightShoulder
	Soft          = draw.Soft
	Start         = draw.Start
	Stem          = draw.Stem
	Text          = draw.Text
	Text2         = draw.Text2
	Text3         = draw.Text3
	Wait          = draw.Wait
	WaitTint      = draw.WaitTint
	Whole         = draw.Whole
	Words         = draw.Words
)

// Deprecated: Use [draw.Anchor].
type Anchor = draw.Anchor

// Deprecated: Use [draw.Ink].
type Ink = draw.Ink

// Deprecated: Use [draw.Kind].
type Kind = draw.Kind

// Deprecated: Use [draw.Palette].
type Palette = draw.Palette

// Deprecated: Use [draw.Pen].
type Pen = draw.Pen

// Deprecated: Use [draw.Piece].
type Piece = draw.Piece

// Deprecated: Use [draw.Run].
type Run = draw.Run

// Deprecated: Use [draw.Seg].
type Seg = draw.Seg

// Deprecated: Use [draw.Shape].
type Shape = draw.Shape

// Deprecated: Use [draw.Centre].
func Centre(shapes []Shape, id string) (x, y float64, ok bool) { return draw.Centre(shapes, id) }

// Deprecated: Use [draw.Dark].
func Dark() Palette { return draw.Dark() }

// Deprecated: Use [draw.Ellipsis].
func Ellipsis(s string, width, size float64, bold, mono bool) string {
	return draw.Ellipsis(s, width, size, bold, mono)
}

// Deprecated: Use [draw.HighContrast].
func HighContrast(dark bool) Palette { return draw.HighContrast(dark) }

// Deprecated: Use [draw.Hit].
func Hit(shapes []Shape, x, y float64) string { return draw.Hit(shapes, x, y) }

// Deprecated: Use [draw.Light].
func Light() Palette { return draw.Light() }

// Deprecated: Use [draw.Lines].
func Lines(shapes []Shape) string { return draw.Lines(shapes) }

// Deprecated: Use [draw.TextWidth].
func TextWidth(s string, size float64, bold, mono bool) float64 {
	return draw.TextWidth(s, size, bold, mono)
}

// Deprecated: Use [draw.TwoColours].
func TwoColours(fg, bg color.RGBA) (p Palette) { return draw.TwoColours(fg, bg) }

// Deprecated: Use [draw.Width].
func Width(runs []Run, size float64) float64 { return draw.Width(runs, size) }

// Deprecated: Use the constants of [github.com/informerscope/informerscope/internal/diagram/scrubber].
const (
	AreaRight   = scrubber.AreaRight
	MaxRows     = scrubber.MaxRows
	RowsAll     = scrubber.RowsAll
	RowsBars    = scrubber.RowsBars
	RowsIndex   = scrubber.RowsIndex
	RowsKeys    = scrubber.RowsKeys
	RowsNone    = scrubber.RowsNone
	RowsObjects = scrubber.RowsObjects
	RowsSeconds = scrubber.RowsSeconds
)

// Deprecated: Use [scrubber.AreaPlot].
type AreaPlot = scrubber.AreaPlot

// Deprecated: Use [scrubber.Bio].
type Bio = scrubber.Bio

// Deprecated: Use [scrubber.Parting].
type Parting = scrubber.Parting

// Deprecated: Use [scrubber.Write].
type Write = scrubber.Write

// Deprecated: Use [scrubber.Area].
func Area(a AreaPlot) []draw.Shape { return scrubber.Area(a) }

// Deprecated: Use [scrubber.Biography].
func Biography(b Bio) []draw.Shape { return scrubber.Biography(b) }

// Deprecated: Use [scrubber.Mini].
func Mini(b Bio) []draw.Shape { return scrubber.Mini(b) }

// Deprecated: Use [scrubber.Span].
func Span(n int) int { return scrubber.Span(n) }

// Size returns the natural width and height of the layout in pixels.
//
// Deprecated: Use [View.Size], which also depends on the plan.
func (l Layout) Size() (w, h float64) {
	if l == Live {
		return View{Layout: l, Plan: All}.Size()
	}
	return View{Layout: l, Plan: Workqueue}.Size()
}

// MaxLanes was the number of workers that got a column of their own.
//
// Deprecated: The number now depends on the room.
const MaxLanes = 12
