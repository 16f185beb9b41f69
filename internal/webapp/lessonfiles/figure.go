package lessonfiles

import (
	"bytes"

	"github.com/informerscope/informerscope/internal/ui/figures"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/raster"
	"github.com/informerscope/informerscope/wasm/still"
)

// FigureLook returns the look of a figure's images, which must be legible in a blog's column.
func FigureLook(lang string) film.Look { return film.Look{Lang: lang, Layout: "embed"} }

// FigureImages returns the images of a figure by file name: ID.svg, ID-dark.svg, ID.png and ID.gif.
func FigureImages(f *film.Film, lang string) map[string]Renderer {
	id, look := f.Lesson.ID, FigureLook(lang)
	cover := func() film.Picture { return f.Frame(figures.Cover(f.Lesson), look) }
	return map[string]Renderer{
		id + ".svg":      asSVG(cover, "light"),
		id + "-dark.svg": asSVG(cover, "dark"),
		id + ".png":      asPNG(cover, 1),
		id + ".gif":      asGIF(func() *film.Reel { return f.Reel(figures.FirstStep, f.Last(), look) }),
	}
}

func asGIF(play func() *film.Reel) Renderer {
	return func(fonts *raster.Fonts, scale float64) ([]byte, error) {
		var animation raster.Reel
		frames, palette := play(), still.Palette("light")
		for pic, delay, ok := frames.Next(); ok; pic, delay, ok = frames.Next() {
			img, err := raster.Paint(palette.Suit(pic.Shapes), pic.W, pic.H, scale, palette, fonts)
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
