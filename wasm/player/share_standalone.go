package player

import (
	"cmp"
	"errors"
	"net/url"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/ui/standalone"
	starthere "github.com/informerscope/informerscope/internal/ui/start"
	"github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/wasm/scene"
	"github.com/informerscope/informerscope/wasm/tell"
)

// standaloneWhat names both the Take of a standalone file and the request for its assets.
const standaloneWhat = "html"

// StandaloneOffer returns the name of the HTML file that Share offers for a post, the snippet that shows
// it, and advice. The name is "" if there is no such file.
func (p *Player) StandaloneOffer() (file, snippet, note string) {
	file, title, note := p.Hash.Page, p.T("start.title"), p.T("standalone.note")
	if p.Hash.Page != starthere.Page {
		first, last, _, fits, ok := p.Films()
		if !ok || !fits {
			return "", "", ""
		}
		if f := p.Share.Film; f.From != first || f.To != last {
			note += p.T("play.between") + p.T("standalone.range", "from", strconv.Itoa(f.From), "to", strconv.Itoa(f.To))
		}
		if title = visible(plain(p.Title())); p.LessonShown() != nil {
			file = p.LessonShown().ID
		}
	}
	file += ".html"
	tallest := 0.0
	if p.Hash.Page != starthere.Page && !p.hasLoop() {
		v := p.view(p.Shown())
		v.Layout, v.Options = scene.Phone, pipeline.Options{}
		tallest = p.Head.Line.FullHeight(v) + standalone.SourceRoom
	}
	return file, standalone.Snippet(url.PathEscape(file), title, tallest), note
}

// saveStandalone takes the answer to the request for the assets, and downloads the file.
func (p *Player) saveStandalone(m Got) {
	file, _, _ := p.StandaloneOffer()
	if file == "" || !p.Share.Open {
		return
	}
	assets, err := standalone.ParseAssets(string(m.Body))
	if m.Code != 200 {
		err = errors.New(cmp.Or(m.Reason, "HTTP "+strconv.Itoa(m.Code)))
	}
	if err != nil {
		p.Share.Said = tell.Message("standalone.failed", "file", file, "why", err.Error())
		return
	}
	app := p.env.Base
	if link.IsLocal(app) {
		app = ""
	}
	var doc *standalone.Doc
	if p.Hash.Page == starthere.Page {
		doc = starthere.Standalone(0, starthere.Steps()-1, p.Lang(), app)
	} else {
		doc = p.Standalone(p.Share.Film.From, p.Share.Film.To, app)
	}
	p.take(file, "text/html", tell.Verbatim(doc.HTML(assets)), nil)
}
