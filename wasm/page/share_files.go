package page

import (
	"io"
	"strings"

	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/input/segments"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/watchcut"
	"github.com/informerscope/informerscope/internal/live/watchfile"
	"github.com/informerscope/informerscope/internal/ui/changeview"
	"github.com/informerscope/informerscope/internal/ui/sharepanel"
	"github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// The recording viewer loads every file that a link names, so that consent, CORS and the limit on downloads
// are the same for all of them. If the file is a watch, the viewer passes it to "Who changes what".

// loadedWatch is a watch that the viewer has passed on, or the sample.
type loadedWatch struct {
	source, name string
	tracker      *changes.Tracker
	entries      []watchfile.Entry // nil if they would take more than player.MaxFile bytes
	replaces     *player.File      // for the source link.File: the player's file at that time
}

// isLargeWatch reports whether a file is a watch that may be too large for the player, which also simulates
// a controller for it. Head is its start.
func isLargeWatch(head string, size int) bool {
	const ratio = 32 // versions of one object compress very well
	f, err := input.Open(strings.NewReader(head), player.MaxFile)
	return err == nil && f.IsWatch() && (size > player.MaxFile || f.Encoding == "gzip" && f.IsSavedWatch() && size > player.MaxFile/ratio)
}

// readWatch returns nil and no error if the content is not a watch.
func readWatch(r io.Reader) (*loadedWatch, error) {
	f, err := input.Open(r, input.MaxCLI)
	if err != nil || !f.IsWatch() {
		return nil, err
	}
	w, size := &loadedWatch{tracker: changes.New()}, 0
	err = f.Watch(func(e watchfile.Entry) {
		e.Apply(w.tracker)
		w.entries = append(w.entries, e)
		if size += len(e.Object.JSON()); size > player.MaxFile {
			w.entries = nil
		}
	})
	return w, err
}

// passWatch opens a file of the viewer on "Who changes what", and reports whether it is a watch.
func (p *Page) passWatch(file *segments.File, sink app.Value) (bool, error) {
	r, err := file.Open()
	if err != nil {
		return false, err
	}
	defer r.Close()
	v := &p.viewer
	v.readsWatch = true
	v.paceCollector()
	w, err := readWatch(r)
	v.readsWatch = false
	if w == nil || err != nil || sink.Get("signal").Get("aborted").Bool() {
		return false, err
	}
	to := v.model.Link()
	w.source, w.name, w.replaces = to.Source, file.Path[strings.LastIndexByte(file.Path, '/')+1:], p.File
	p.changes.loaded = w
	sink.Call("send", "passed-on")
	if !v.model.Hidden {
		p.replaceLink(player.Hash{Page: changeview.Page, Viewer: link.Link{Source: to.Source, Finding: to.Finding}})
	}
	return true, nil
}

// replaceLink goes to another page without a new entry in the history.
func (p *Page) replaceLink(to player.Hash) {
	p.ctx.Dispatch(func(app.Context) {
		p.carry(player.Save{Hash: p.Link(to)})
		p.take(player.Opened{Hash: address()})
	})
}

// watchOf returns the loaded watch if it has a source, and otherwise nil.
func (p *Page) watchOf(source string) *loadedWatch {
	if w := p.changes.loaded; w != nil && w.source == source && (source != link.File || w.replaces == p.File) {
		return w
	}
	return nil
}

// trackerOf returns the diagnosis of a source if the browser has it, and otherwise nil.
func (p *Page) trackerOf(source string) *changes.Tracker {
	switch w := p.watchOf(source); {
	case w != nil:
		return w.tracker
	case source == link.File:
		return p.File.Changes()
	}
	return nil
}

func (p *Page) watchSharing() changeview.Sharing {
	h := &p.changes
	w := p.watchOf(h.source)
	return changeview.Sharing{Link: p.Hash.Viewer, Embed: p.Hash.Embed, CanCut: h.tracker != nil && (w == nil || w.entries != nil), Snippets: p.ViewerSnippets}
}

// saveCut saves the finding that "Who changes what" shares as a watch file, if the action asks for that.
func (p *Page) saveCut(action string) bool {
	if action != sharepanel.SaveCut {
		return false
	}
	f, w := p.changes.model.Shared(), p.watchOf(p.changes.source)
	if w == nil && p.File != nil {
		w, _ = readWatch(strings.NewReader(p.File.Text)) // it has been read before
	}
	if f == nil || w == nil || w.entries == nil {
		return false
	}
	whole := watchcut.New()
	for _, e := range w.entries {
		whole.Add(e)
	}
	var lines []byte
	for _, e := range whole.Finding(*f) {
		lines = e.Append(lines)
	}
	zipped := blob(string(lines), "").Call("stream").Call("pipeThrough", window().Get("CompressionStream").New("gzip"))
	settled(window().Get("Response").New(zipped).Call("blob"), func(file app.Value) { hand(sharepanel.CutName, file) }, func(app.Value) {})
	return true
}

// saveImage saves the finding that a screen shares as an image, if the action asks for that.
func (p *Page) saveImage(action string, image func(lang string) string) bool {
	if action != sharepanel.SaveImage {
		return false
	}
	if svg := image(p.Lang()); svg != "" {
		hand(sharepanel.ImageName, blob(svg, "image/svg+xml"))
	}
	return true
}
