// Package diagnosis is the state of the diagnosis program: the recording viewer and "Who changes what",
// with their header and dialogs. An App takes messages, and returns effects and an element tree. It does
// not use the browser. wasm/diagnosis runs it in a Web Worker, and web/viewer/diagnosis.js is its host.
//
// The host sends these requests:
//
//   - open: the URL or a preference changed.
//   - A control's action, press or resize: the user's input. Waiting pointer and scroll requests are merged.
//   - read, write and answer: files, bytes of a live recording, and a summary from the server.
//   - graph-frame: the next frame of the Graph tab. The reply has only what moved, and no view.
//   - identify: report whether a file is for diagnosis.
//   - convert: turn a watch into a trace for the player.
//   - host: a call of the embed API.
//
// A reply has effects, such as changing the URL or saving a file, and the view as an element tree, which
// web/viewer/dom.js displays and never parses as markup.
//
// A page without an origin starts the worker from a blob. If its policy forbids that too, the program runs
// on the page's thread. Leaving a screen while it loads ends the worker. After a failure, a new worker starts
// from the URL and the chosen files. A recording that has loaded stays open, and a live one keeps receiving
// events, because "informerscope run" exits with the controller.
package diagnosis

import (
	"cmp"
	"encoding/json"
	"image/color"
	"io"

	"github.com/informerscope/informerscope/internal/screen/diagnosis/changeview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/sharepanel"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// Msg is a message from the host. Action names a control of the view or an event of the host.
type Msg struct {
	Action, Value string
	X, Y          float64
	// Stream is the number of the effect that the message answers, or 0. Stale answers are dropped.
	Stream int
	Data   []byte
	Files  []File
}

// File is a file that the host has. Reading it can let other messages in.
type File struct {
	Path string
	Size int64
	Open func() io.ReaderAt
}

func (f File) reader() *io.SectionReader { return io.NewSectionReader(f.Open(), 0, f.Size) }

// Reply is the result of a message.
type Reply struct {
	// Used reports whether the message had an effect. For "write" it is false if the stream must stop.
	Used    bool     `json:"used"`
	Redraw  bool     `json:"redraw"`
	Loading bool     `json:"loading"` // the App is reading data that it does not show yet
	Effects []Effect `json:"effects"`
	Value   string   `json:"value"`
	Data    []byte   `json:"-"`
}

// Effect is something that the host must do.
type Effect struct {
	Type   string `json:"type"`
	Value  string `json:"value"`
	How    string `json:"how"`
	URL    string `json:"url"`
	Stream int    `json:"stream"`
	N      int    `json:"n"`
}

// The types of effects.
const (
	// loadEffect stops the current stream, and starts the loader How of web/viewer/source.js on URL or the
	// user's files. Value is the process, and N the bytes to load of the newest segments.
	loadEffect = "load"
	// linkEffect puts Value in the address bar. How is "push", "replace", "later" to batch replacements, or
	// "visit" to replace it and send "open".
	linkEffect = "link"
	// askEffect requests the server's path Value after N ms, and answers with "answer".
	askEffect = "ask"
	// fetchEffect gets URL and answers with the action Value, which has the file or the reason for a failure.
	fetchEffect = "fetch"
	// saveEffect downloads the reply's Data as the file Value, with the media type How.
	saveEffect = "save"
	// clipEffect encodes clip number N in the format How, with the size in Value. It asks for each drawing with
	// "clip-next", and answers with "clip-end".
	clipEffect = "clip"
	// reportEffect answers with "report", which has the three files of reportpage.App.
	reportEffect = "report"
	// langEffect stores Value as the user's language.
	langEffect = "lang"
	// lookupEffect opens the lessons' dialog Value, and diagramEffect the user's watch in their diagram.
	lookupEffect, diagramEffect = "lookup", "diagram"
	// fullscreenEffect enters full screen if Value is "true", and otherwise leaves it.
	fullscreenEffect = "fullscreen"
	// postEffect sends the JSON in Value to the page around the iframe.
	postEffect = "post"
)

// Page is what the host knows of the browser. It is the value of the message "open".
type Page struct {
	Hash string
	// Base is the URL of the page, and Web the folder of the app's files, relative to it.
	Base, Web string
	Hidden    bool   // the lessons program shows the page
	Report    bool   // the page is an HTML report, which has no lessons
	Files     int    // counts how often the user chose files
	Lang      string // the user's preference
	Live      string // the link to the objects that the Live view watched last
	// Untranslated says why the translations could not be downloaded.
	Untranslated          string
	Phone, Dark, Contrast bool
	ReducedMotion         bool
	Fg, Bg                color.RGBA // the system's forced colours, or zero
}

// App is the state of the diagnosis program. Use New.
type App struct {
	// turn lets other messages in during long work.
	turn    func()
	page    Page
	place   link.Place
	reply   *Reply // to the message that is being handled
	help    bool
	share   sharepanel.State
	present presentation

	viewer     *viewer.Model
	stream     int // the number of the viewer's stream
	clip       int // the number of the latest clip
	readsWatch bool
	changes    changeScreen
	watch      *watch // the latest one that was read, or nil
}

// New returns an App that waits for the message "open". During long work it often calls turn, which can
// call Update and View.
func New(turn func()) *App { return &App{turn: turn, viewer: viewer.New(), page: Page{Hidden: true}} }

// Retains reports whether the App keeps most of what it allocates now, so that collecting garbage is futile.
func (a *App) Retains() bool { return a.viewer.Loading() && !a.readsWatch }

// Update handles a message.
func (a *App) Update(m Msg) Reply {
	var r Reply
	// Reading a file lets other messages in, so it comes before any effect.
	if finish := a.readFiles(m, &r); finish != nil {
		a.reply = &r
		finish()
	} else {
		a.reply = &r
		a.update(m)
	}
	r.Loading = a.viewer.Loading()
	return r
}

func (a *App) emit(e Effect) { a.reply.Used, a.reply.Effects = true, append(a.reply.Effects, e) }

func (a *App) redraw() { a.reply.Used, a.reply.Redraw = true, !a.page.Hidden }

func (a *App) update(m Msg) {
	switch {
	case m.Action == "answer":
		a.answered(m)
	case m.Stream != 0 && m.Stream != a.stream:
	case m.Action == "write":
		effect := a.viewer.Write(m.Data)
		a.runViewer(effect)
		a.reply.Used = effect == 0
	case m.Stream != 0:
		a.runViewer(a.viewer.Update(viewer.Msg{Action: m.Action, Value: m.Value, X: m.X}))
	case m.Action == "view":
		a.redraw()
	case m.Action == "open":
		a.open(m.Value)
	case m.Action == "open-files":
		a.openFiles(int(m.X))
	case m.Action == "translations":
		a.reply.Used = ondemand.Translations.Load(m.Value) == nil
	case m.Action == "host":
		a.hostSays(m.Value)
	case m.Action == "resize":
		a.changes.resize(m.X)
		if a.showsChanges() {
			a.redraw()
		}
		a.runViewer(a.viewer.Update(viewer.Msg{Action: m.Action, X: m.X, Y: m.Y}))
	case a.page.Hidden, a.serveGraph(m), a.updatePresentation(&m), a.updateHeader(m), a.updateSharing(m):
	case m.Action == changeview.OpenDiagram:
		a.emit(Effect{Type: diagramEffect})
	case a.shownObjects() != nil:
		if a.shownObjects().Update(m.Action, m.Value) {
			a.redraw()
		}
	case a.showsChanges():
		a.updateChanges(m)
	default:
		a.runViewer(a.viewer.Update(viewer.Msg{Action: m.Action, Value: m.Value, X: m.X, Y: m.Y}))
	}
}

// open takes a Page as JSON, and shows what its URL names.
func (a *App) open(value string) {
	var page Page
	if json.Unmarshal([]byte(value), &page) != nil {
		return
	}
	was, wasHidden, newFiles := a.place, a.page.Hidden, a.takeFiles(page.Files)
	a.page, a.place, a.viewer.Base = page, link.ParsePlace(page.Hash), page.Base
	a.place.Watched = link.ParseWatched(page.Live)
	a.viewer.InEmbed, a.viewer.IsStill = a.place.Embed, page.ReducedMotion || a.place.IsStill()
	if page.Hidden || !a.isSlide() {
		a.present = presentation{}
	}
	if page.Report && a.place.Source == "" {
		a.place.Source = link.Report
	}
	switch {
	case page.Hidden:
		a.viewer.Hidden, a.help, a.share.Open = true, false, false
		a.changes.request++
	case wasHidden || newFiles || was.Page != a.place.Page || was.Link != a.place.Link:
		a.navigate(wasHidden || was.Page != a.place.Page)
	case was.Namespace != a.place.Namespace:
		a.navigate(false)
	}
	a.redraw()
}

// navigate shows the current place. Arrived says that another page was shown before.
func (a *App) navigate(arrived bool) {
	a.share.Open, a.share.Copied = false, ""
	if g := a.viewer.Graph(); g != nil {
		g.CloseDialog()
	}
	if a.place.Page == link.Page && a.place.Source != link.Sample && a.watchOf(a.place.Source) != nil {
		a.setLink(link.ChangesPage, a.place.Link, "replace")
	}
	if a.viewer.Hidden = a.showsChanges(); a.viewer.Hidden {
		a.openChanges(arrived)
		if objects := a.shownObjects(); objects != nil {
			objects.Select(a.place.Object)
		}
		return
	}
	a.changes.request++
	a.runViewer(a.viewer.Navigate(a.place.Link))
}

// takeFiles forgets what was read from the user's files if there are new ones, and reports whether there are.
func (a *App) takeFiles(count int) bool {
	if count == a.page.Files {
		return false
	}
	a.page.Files, a.viewer.HasFiles = count, true
	if a.viewer.Close(link.File) {
		a.stream++
	}
	if a.watchOf(link.File) != nil {
		a.watch = nil
	}
	return true
}

// openFiles opens the files that the user just chose.
func (a *App) openFiles(count int) {
	a.page.Files, a.viewer.HasFiles, a.watch = count, true, nil
	a.changes.request++
	a.page.Hidden, a.viewer.Hidden, a.share.Open = false, false, false
	a.runViewer(a.viewer.OpenFiles())
}

func (a *App) runViewer(effect viewer.Effect) {
	if effect == 0 {
		return
	}
	a.reply.Used = true
	if effect&viewer.Load != 0 {
		a.stream++
		loader, url := a.viewer.Stream(a.page.Web)
		a.emit(Effect{Type: loadEffect, How: loader, URL: url, Value: a.viewer.Link().Process, N: viewer.TailBytes, Stream: a.stream})
	}
	if a.viewer.Hidden {
		return
	}
	if effect&viewer.PushLink != 0 {
		a.setLink(link.Page, a.viewer.Link(), "push")
	} else if effect&viewer.SaveLink != 0 {
		a.setLink(link.Page, a.viewer.Link(), "later")
	}
	if effect&viewer.Redraw != 0 {
		a.redraw()
	}
}

// setLink puts what the screen shows in the address bar.
func (a *App) setLink(page string, l link.Link, how string) {
	if how == "push" && a.place.Embed { // an iframe shares the history of its host page
		how = "replace"
	}
	a.place, a.share.Copied = a.place.To(page, l), ""
	a.emit(Effect{Type: linkEffect, Value: a.place.String(), How: how})
}

// chosenLang is the language of the link, or else the user's.
func (a *App) chosenLang() string { return cmp.Or(a.place.Lang, a.page.Lang, "en") }

// lang is the language of the screen, which is English without the translations.
func (a *App) lang() string {
	if !ondemand.Translations.Available() {
		return "en"
	}
	return a.chosenLang()
}
