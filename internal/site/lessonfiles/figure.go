package lessonfiles

import (
	"bytes"

	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/screen/export"
)

// FigureImages returns the images of a figure by file name: ID.svg, ID-dark.svg, ID.png and ID.gif.
func FigureImages(f *export.Figure) map[string]Renderer {
	return map[string]Renderer{
		f.ID + ".svg":            asSVG(f.Still, "light"),
		f.ID + "-dark.svg":       asSVG(f.Still, "dark"),
		f.ID + "-phone.svg":      asSVG(f.PhoneStill, "light"),
		f.ID + "-phone-dark.svg": asSVG(f.PhoneStill, "dark"),
		f.ID + ".png":            asPNG(f.Still, 1),
		f.ID + ".gif":            asGIF(f.Animation),
	}
}

func asGIF(play func() *film.Reel) Renderer {
	return func(fonts *raster.Fonts, scale float64) ([]byte, error) {
		var animation raster.Reel
		frames, palette := play(), svgwriter.Palette("light")
		paint := raster.Frames(frames.W, frames.H, scale, palette, fonts)
		for pic, delay, ok := frames.Next(); ok; pic, delay, ok = frames.Next() {
			img, err := paint(palette.Suit(pic.Shapes))
			if err == nil {
				err = animation.Add(img, delay)
			}
			if err != nil {
				return nil, err
			}
		}
		var b bytes.Buffer
		err := animation.GIF(&b)
		return b.Bytes(), err
	}
}
