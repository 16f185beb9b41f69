package export

import (
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/scenarios"
)

// Figure is one of the gallery's figures in one language. The web app and the static site offer the same files.
type Figure struct {
	catalog.Figure
	Source         string // the scenario for an author to edit
	Title, Caption string
	Cover          int // the step that a still image shows

	film *film.Film
	look film.Look
}

// RunFigure runs the scenario of a figure.
func RunFigure(of catalog.Figure, lang string) (*Figure, error) {
	source, err := of.Source(lang)
	if err != nil {
		return nil, err
	}
	l, err := scenarios.Parse(of.ID+".iq", source)
	if err != nil {
		return nil, err
	}
	f := &Figure{Figure: of, Source: source, Title: l.Title, Cover: catalog.Cover(l), look: film.Look{Lang: lang, Layout: figure.EmbedLayout}}
	if f.film, err = film.Open(l); err != nil {
		return nil, err
	}
	f.Caption = f.film.Beat(f.Cover, lang)
	return f, nil
}

// Still returns the picture of the cover step.
func (f *Figure) Still() film.Picture { return f.film.Frame(f.Cover, f.look) }

// PhoneStill returns the picture of the cover step in the phone layout.
func (f *Figure) PhoneStill() film.Picture {
	return f.film.Frame(f.Cover, film.Look{Lang: f.look.Lang, Layout: "phone"})
}

// Steps returns the number of steps in the animation.
func (f *Figure) Steps() int { return f.film.Last() - catalog.FirstStep + 1 }

// Animation returns the frames of all steps.
func (f *Figure) Animation() *film.Reel {
	reel := f.film.Reel(catalog.FirstStep, f.film.Last(), film.Look{Lang: f.look.Lang, Layout: figure.PhoneLayout})
	return reel
}

// Standalone returns the content of the figure's HTML file. packed is Source as the URL parameter iq has it.
func (f *Figure) Standalone(packed, app string, lib *listing.Library) *standalone.Doc {
	return Standalone(f.film, catalog.FirstStep, f.film.Last(), route.Hash{Lang: f.look.Lang, Packed: packed}, app, lib, true)
}
