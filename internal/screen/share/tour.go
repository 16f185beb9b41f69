package share

import (
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// tourFiles returns the downloads of a stop of the tour.
func (dl *Dialog) tourFiles() []*dom.Node {
	files := dl.fileRow(dl.fileButton("svg", "SVG"), dl.fileButton("png", "PNG"))
	if dl.Env.Boxed {
		return append(files, dom.Small().Class("quiet").Text(dl.T("film.none.boxed")))
	}
	row := dom.Div().Class("tools film").Role("group").Aria("label", dl.T("film.title")).Body(dom.Span().Class("lab").Text(dl.T("film.title")))
	if dl.State.Film.File != "" {
		const percent = 100
		return append(files, row.Append(dl.filmProgress(percent)...))
	}
	for _, format := range clipfile.Formats {
		row.Append(screen.Press("film-"+format, clipfile.FormatName(format, dl.Lang()), MakeFilm{Kind: format}))
	}
	return append(files, row.Append(dl.phoneChoice()))
}

// exportTour starts to draw the clip of a stop.
func (dl *Dialog) exportTour(format string) {
	film := dl.Tour.Clip()
	o := clipfile.Options{Format: format, Lang: dl.Lang(), Theme: dl.PictureTheme()}
	if format == clipfile.HTML {
		o.Theme = screen.OrAuto(dl.Hash.Theme)
	} else if dl.State.forPhones {
		o.Size = film.Phone
	}
	job := clipfile.NewFilm(film, dl.fileName("-clip."+format), o)
	e := dl.beginFilm(format, job.File, job.W, job.H)
	if format == figure.GIF && dl.State.forPhones {
		e.W, e.H = e.W*figure.DefaultScale, e.H*figure.DefaultScale
	}
	e.Next = job.Next
	dl.Emit(e)
}
