package player

import (
	"cmp"
	"errors"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/lesson/calls"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/internal/ui/standalone"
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
	return file, standalone.Snippet(url.PathEscape(file), title, tallest, sharesCalls(p)), note
}

// saveStandalone takes the answer to the request for the assets, and downloads the file.
func (p *Player) saveStandalone(m effect.Got) {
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
		doc = StandaloneWithSource(p, p.Share.Film.From, p.Share.Film.To, app, exportedSource(p), sharesCalls(p))
	}
	p.Share.saving = &savingFile{file, doc, assets}
	continueStandalone(p)
}

// savingFile is a file whose calls are being computed.
type savingFile struct {
	name   string
	doc    *standalone.Doc
	assets standalone.Assets
}

// continueStandalone computes a few results and lets the browser paint, or downloads the finished file.
func continueStandalone(p *Player) {
	f := p.Share.saving
	if f == nil || !p.Share.Open {
		return
	}
	if f.doc.Play.Compute(standalone.Batch) {
		p.Share.Said = tell.Message("calls.progress", "n", strconv.Itoa(f.doc.Play.Len()))
		p.timer(standaloneWhat, time.Millisecond)
		return
	}
	p.Share.saving = nil
	p.take(f.name, "text/html", tell.Verbatim(f.doc.HTML(f.assets)), nil)
	if notices := f.doc.Notices(); notices != nil {
		p.Share.Said = tell.Verbatim(strings.Join(append([]string{p.Tell(p.Share.Said)}, notices...), p.T("play.between")))
	}
}

// SharedCalls reports whether Share's file gets buttons for calls, and whether the dialog offers that choice. By
// default, only the lessons of the course get none. Forward a calls.Toggle to choose.
func SharedCalls(p *Player) (playable, isOffered bool) {
	if p.LessonShown() == nil || p.InTurn() || !calls.Playable(p.Head.Run) {
		return false, false
	}
	return p.Head.Lesson.Ours() == p.Share.togglesCalls, true
}

func sharesCalls(p *Player) bool {
	playable, _ := SharedCalls(p)
	return playable
}
