package share

import (
	"github.com/informerscope/informerscope/internal/figure/loadfigure"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// loadFiles returns the downloads of the screen "Under load".
func (dl *Dialog) loadFiles() []*dom.Node {
	files := dl.fileRow(dl.fileButton("svg", "SVG"), dl.fileButton("png", "PNG"), dl.fileButton("iq", dl.T("share.scenario")))
	if dl.Env.Boxed {
		return append(files, dom.Small().Class("quiet").Text(dl.T("film.none.boxed")))
	}
	row := dom.Div().Class("tools film").Role("group").Aria("label", dl.T("film.title")).Body(dom.Span().Class("lab").Text(dl.T("film.title")))
	if dl.State.Film.File != "" {
		return append(files, row.Append(dl.filmProgress(loadfigure.Frames)...))
	}
	return append(files, row.Append(encodeButtons()...))
}

// exportLoad starts to encode a whole run as a GIF or a WebM.
func (dl *Dialog) exportLoad(kind string) {
	figure := dl.Load.Animation()
	e := dl.beginFilm(kind, dl.fileName("."+kind), figure.W, figure.H)
	dl.Emit(screen.WithFrames(e, dl.PictureTheme(), figure.Next, figure.Drawn))
}
