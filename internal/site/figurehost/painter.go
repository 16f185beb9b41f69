package figurehost

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/png"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/film"
)

// painter implements figure.Painter.
type painter struct {
	ctx   context.Context
	fonts *raster.Fonts
}

func (p painter) Missing() string { return p.fonts.Missing() }

func (p painter) PNG(picture film.Picture, theme string, scale float64) ([]byte, error) {
	palette := svgwriter.Palette(theme)
	img, err := raster.Paint(palette.Suit(picture.Shapes), picture.W, picture.H, scale, palette, p.fonts)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	if err := png.Encode(&b, img); err != nil {
		return nil, fmt.Errorf("PNG: %w", err)
	}
	return b.Bytes(), nil
}

func (p painter) GIF(pictures figure.Frames, theme string, scale float64) (data []byte, frames int, err error) {
	var reel raster.Reel
	var previous []byte
	err = p.paintAll(pictures, theme, scale, func(img *image.RGBA, stays time.Duration) error {
		if !bytes.Equal(previous, img.Pix) {
			frames++
		}
		previous = img.Pix
		return reel.Add(img, stays)
	})
	if err != nil {
		return nil, 0, err
	}
	var b bytes.Buffer
	err = reel.GIF(&b)
	return b.Bytes(), frames, err
}

// paintAll passes each frame to use, until that fails or the command is interrupted.
func (p painter) paintAll(pictures figure.Frames, theme string, scale float64, use func(*image.RGBA, time.Duration) error) error {
	palette := svgwriter.Palette(theme)
	var paint func([]draw.Shape) (*image.RGBA, error)
	for p.ctx.Err() == nil {
		picture, stays, ok := pictures.Next()
		if !ok {
			return nil
		}
		if paint == nil {
			paint = raster.Frames(picture.W, picture.H, scale, palette, p.fonts)
		}
		img, err := paint(palette.Suit(picture.Shapes))
		if err == nil {
			err = use(img, stays)
		}
		if err != nil {
			return err
		}
	}
	return p.ctx.Err()
}
