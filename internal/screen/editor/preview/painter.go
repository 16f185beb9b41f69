package preview

import (
	"errors"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/film"
)

// svgPainter stands in for the painter of pixels, which the web app does not link. It records what it was asked for.
type svgPainter struct{ limit *Limit }

// PNG returns the same picture as an SVG.
func (s svgPainter) PNG(p film.Picture, theme string, _ float64) ([]byte, error) {
	*s.limit = PNGAsSVG
	return []byte(svgwriter.SVG(p.Shapes, svgwriter.Options{W: p.W, H: p.H, Title: p.Title, Desc: p.Desc, Theme: theme, Fixed: true, Bg: true})), nil
}

// GIF draws no frames.
func (s svgPainter) GIF(figure.Frames, string, float64) ([]byte, int, error) {
	*s.limit = GIFAsSVG
	return nil, 0, nil
}

// WebM fails, because a post has no videos.
func (svgPainter) WebM(figure.Frames, string, float64) ([]byte, error) {
	return nil, errors.ErrUnsupported
}

func (svgPainter) Missing() string { return "" }
