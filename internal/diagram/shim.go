package diagram

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Everything in this file goes when its last caller has gone.

const MaxTokenW = 220.0

func (t Token) Fit(_, _ float64) Token                                       { return t }
func (t Token) FitKey(_, _ float64) Token                                    { return t }
func (t Token) FitWay(_ []layout.Point, _, _ float64, _ []layout.Rect) Token { return t }
func (t Token) IsWhole() bool                                                { return true }
func TextWidth(size float64, runs ...draw.Run) float64                       { return draw.Width(runs, size) }
