package gallery

import (
	"cmp"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	postfigure "github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// forPost returns a picture as SVG. It is light in every theme, because most posts are.
func forPost(pic film.Picture) string {
	return svgwriter.SVG(pic.Shapes, svgwriter.Options{W: pic.W, H: pic.H, Theme: "light", Bg: true})
}

func (g *Gallery) saved(file string) string { return g.Say("share.saved", "file", file) }

func (g *Gallery) saveScenario(f *figure, file string) {
	g.Save(file, "text/plain", f.Source)
	f.status = g.saved(file)
}

func (g *Gallery) savePNG(f *figure, file string) {
	pic := f.Still()
	g.SavePNG(file, forPost(pic), pic.W, pic.H, func(saved bool) {
		status := g.Say("share.noPNG")
		if saved {
			status = g.saved(file)
		}
		g.Change(func() { f.status = status })
	})
}

func (g *Gallery) saveHTML(f *figure, file string) {
	g.Get(listing.File, func(_ int, body []byte, _ string) {
		lib, _ := listing.Parse(string(body)) // without the text, the file has links
		g.saveHTMLWith(f, file, cmp.Or(lib, &listing.Library{}))
	})
}

func (g *Gallery) saveHTMLWith(f *figure, file string, lib *listing.Library) {
	g.Get(standalone.AssetsFile, func(code int, body []byte, reason string) {
		assets, err := standalone.ParseAssets(string(body))
		if code != 200 {
			err = errors.New(cmp.Or(reason, "HTTP "+strconv.Itoa(code)))
		}
		g.Change(func() {
			if err != nil {
				f.status = g.Say("standalone.failed", "file", file, "why", err.Error())
				return
			}
			appURL := g.AppURL
			if f.packed == "" { // a link could not open the figure
				appURL = ""
			}
			g.continueHTML(f, file, f.Standalone(f.packed, appURL, lib), assets)
		})
	})
}

// continueHTML computes the results of a few calls and lets the browser paint, or saves the finished file.
func (g *Gallery) continueHTML(f *figure, file string, doc *standalone.Doc, assets standalone.Assets) {
	if doc.Play.Compute(standalone.Batch) {
		f.status = g.Say("calls.progress", "n", strconv.Itoa(doc.Play.Len()))
		g.Soon(func() { g.Change(func() { g.continueHTML(f, file, doc, assets) }) })
		return
	}
	g.Save(file, "text/html", doc.HTML(assets))
	f.snippet = standalone.Snippet(file, f.Title, doc.Height())
	f.about = "standalone.offer"
	f.status = strings.Join(append([]string{g.saved(file)}, doc.Notices()...), g.Say("play.between"))
}

// saveGIF starts to make a figure's GIF, which stops any other.
func (g *Gallery) saveGIF(f *figure, file string) {
	if g.encoding == f {
		return
	}
	if g.encoding != nil {
		g.encoding.status = g.Say("film.stopped")
	}
	g.encoding = f
	f.done = 0
	f.status = g.Say("film.making", "file", file)
	frames := f.Animation()
	next := func() (string, time.Duration, int, bool) {
		pic, stays, ok := frames.Next()
		return forPost(pic), stays, frames.Drawn(), ok
	}
	progress := func(steps int) { g.Change(func() { f.done = steps }) }
	g.Encode(effect.Shoot{Kind: "gif", File: file, W: frames.W * postfigure.DefaultScale, H: frames.H * postfigure.DefaultScale, Next: next}, progress, func(saved bool, why string) {
		status := g.Say("film.stopped")
		switch {
		case saved:
			status = g.saved(file)
		case why == share.NoFilms:
			status = g.Say("film.no." + why)
		case why != "":
			status = g.Say("film.failed", "why", why)
		}
		g.Change(func() {
			if g.encoding == f {
				g.encoding = nil
				f.status = status
			}
		})
	})
}
