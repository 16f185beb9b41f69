// Package lessonfiles renders the files that are published under s/ID/ for each lesson.
// The site command writes them to disk and the serve command renders them on request,
// so an image has the same URL and content on both.
package lessonfiles

import (
	"bytes"
	"image/png"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

// DefaultScale is the number of PNG pixels per SVG unit.
const DefaultScale = 1.5

// A Renderer draws one image. Only PNG images use fonts and scale.
type Renderer func(fonts *raster.Fonts, scale float64) ([]byte, error)

// Record runs a lesson on the engine that its published images show.
func Record(l *scenarios.Lesson) (*film.Film, error) {
	return film.Record(l, l.Engines[len(l.Engines)-1])
}

// Preview returns a step that reveals no answer: the step before the first question,
// or step 0 if the lesson has no questions.
func Preview(f *film.Film) int {
	for n, step := range f.Run.Steps {
		if step.Gate != nil {
			return max(n-1, 0)
		}
	}
	return 0
}

// Images returns a lesson's images by file name. Every step has N.svg and N-phone.svg. Key steps also have
// N-dark.svg, N-embed.svg and N.png, and appear together in sheet.svg and sheet.png.
func Images(f *film.Film, lang string) map[string]Renderer {
	wide, compact := film.Look{Lang: lang}, film.Look{Lang: lang, Layout: "embed"}
	sheet := func() film.Picture { return f.Sheet(compact, 0) }
	images := map[string]Renderer{"sheet.svg": asSVG(sheet, "light"), "sheet.png": asPNG(sheet, DefaultScale)}
	keySteps, preview := f.Panels(), Preview(f)
	for n := range f.Run.Steps {
		name, isKey := strconv.Itoa(n), slices.Contains(keySteps, n)
		frame := func() film.Picture { return f.Frame(n, wide) }
		images[name+".svg"] = asSVG(frame, "light")
		images[name+"-phone.svg"] = asSVG(func() film.Picture { return f.Frame(n, film.Look{Lang: lang, Layout: "phone"}) }, "light")
		if isKey || n == preview {
			images[name+"-dark.svg"] = asSVG(frame, "dark")
		}
		if isKey {
			images[name+"-embed.svg"] = asSVG(func() film.Picture { return f.Frame(n, compact) }, "light")
			images[name+".png"] = asPNG(frame, 1)
		}
	}
	return images
}

func asSVG(draw func() film.Picture, theme string) Renderer {
	return func(*raster.Fonts, float64) ([]byte, error) {
		pic := draw()
		return []byte(svgwriter.SVG(pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Title: pic.Title, Desc: pic.Desc, Theme: theme, Fixed: true, Bg: true})), nil
	}
}

// asPNG renders at the requested scale divided by shrink.
func asPNG(draw func() film.Picture, shrink float64) Renderer {
	return func(fonts *raster.Fonts, scale float64) ([]byte, error) {
		pic, palette := draw(), svgwriter.Palette("light")
		img, err := raster.Paint(palette.Suit(pic.Shapes), pic.W, pic.H, scale/shrink, palette, fonts)
		if err != nil {
			return nil, err
		}
		var b bytes.Buffer
		err = png.Encode(&b, raster.Paletted(img))
		return b.Bytes(), err
	}
}
