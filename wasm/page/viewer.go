package page

import (
	"runtime/debug"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/input/segments"
	"github.com/informerscope/informerscope/internal/ui/viewer"
	"github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

const (
	// viewerTag is the viewer's root element. go-app would reuse a div, with the viewer's children, on other pages.
	viewerTag = "recording-viewer"
	// linkDelay batches changes of the URL during a drag, because browsers limit their rate.
	linkDelay = 350 * time.Millisecond
	// loadingGCPercent is the garbage collector's target during a load.
	loadingGCPercent = 800
)

// viewerHost connects the recording viewer to the page and to web/viewer-*.js.
type viewerHost struct {
	status string // describes the open recording in the header

	model  *viewer.Model // nil until the scripts have loaded
	failed bool          // the scripts could not be loaded
	api    map[string]any
	root   app.Value
	redraw app.Value
	stop   app.Value // ends the current stream
	files  any       // the user's files or folders
	buffer []byte
	inURL  link.Link // as last read
	saved  link.Link // as last written

	gcPercent  int  // the setting to restore after a load, or 0
	readsWatch bool // the load keeps little of what it allocates
}

// viewerPage returns the element that the viewer draws into.
func (p *Page) viewerPage() []app.UI {
	if p.viewer.failed {
		return []app.UI{plain("p", "role=alert", p.T("viewer.unavailable"))}
	}
	p.later(func() { p.withViewer(p.syncViewer, func() { p.ctx.Dispatch(func(app.Context) {}) }) })
	return []app.UI{plain(viewerTag, "id="+viewerTag, "")}
}

// withViewer calls ready once the viewer's scripts have loaded.
func (p *Page) withViewer(ready, failed func()) {
	v := &p.viewer
	if v.model != nil {
		ready()
		return
	}
	settled(window().Get("informerscope").Call("viewer"), func(app.Value) {
		if v.model == nil {
			v.model, v.api = viewer.New(), p.viewerAPI()
			v.model.Hidden, v.model.Base = true, base()
		}
		ready()
	}, func(app.Value) {
		v.failed = true
		failed()
	})
}

// viewerAPI returns the Host of viewer-dom.js, which is also the Sink of viewer-source.js.
func (p *Page) viewerAPI() map[string]any {
	v := &p.viewer
	return map[string]any{
		"tail": viewer.TailBytes,
		"send": app.FuncOf(func(_ app.Value, args []app.Value) any {
			msg := viewer.Msg{Action: args[0].String()}
			if len(args) > 1 && args[1].Truthy() {
				msg.Value = args[1].String()
			}
			if len(args) > 2 {
				msg.X, msg.Y = args[2].Float(), args[len(args)-1].Float()
			}
			return p.saveImage(msg.Action, v.model.Image) || p.runViewer(v.model.Update(msg))
		}),
		"write": app.FuncOf(func(_ app.Value, args []app.Value) any {
			if n := args[0].Length(); n > len(v.buffer) {
				v.buffer = make([]byte, n)
			}
			return !p.runViewer(v.model.Write(v.buffer[:app.CopyBytesToGo(v.buffer, args[0])]))
		}),
		"read": app.FuncOf(p.readFiles),
		"open": app.FuncOf(func(_ app.Value, args []app.Value) any {
			if files := args[0]; files.Length() == 1 && !files.Index(0).Get("webkitRelativePath").Truthy() {
				p.choose(files.Index(0))
			} else {
				p.openRecording(files)
			}
			return nil
		}),
		"view": app.FuncOf(func(app.Value, []app.Value) any {
			env := viewer.Env{Lang: p.Lang(), Palette: p.Palette(), Embed: p.Hash.Embed, Href: p.viewerLink, Share: p.ViewerSnippets, Lesson: p.lessonLink}
			return string(v.model.View(env).AppendJSON(nil))
		}),
	}
}

func (p *Page) viewerLink(l link.Link) string { return p.Link(player.Hash{Page: link.Page, Viewer: l}) }

func (p *Page) lessonLink(id string) (title, href string) {
	if l := scenarios.Find(id); l != nil {
		return p.lessonTitle(l), p.Link(player.Hash{Page: "lesson", Lesson: l.ID})
	}
	return "", ""
}

// syncViewer runs after the page has rendered. It passes a changed URL, language or theme on.
func (p *Page) syncViewer() {
	v, root := &p.viewer, element(viewerTag)
	if !root.Truthy() {
		return
	}
	if v.root == nil || !v.root.Equal(root) {
		v.root, v.redraw = root, window().Call("informerscopeViewer", root, v.api)
		window().Call("scrollTo", 0, 0)
	}
	effect := viewer.Redraw
	if l := p.Hash.Viewer; v.model.Hidden || l != v.inURL && l != v.saved {
		v.model.Hidden, v.saved = false, l
		effect = v.model.Navigate(l)
	}
	v.inURL = p.Hash.Viewer
	p.runViewer(effect)
}

// paceCollector collects garbage less often during a load, which keeps most of what it allocates.
func (v *viewerHost) paceCollector() {
	switch loading := v.model.Loading() && !v.readsWatch; {
	case loading && v.gcPercent == 0:
		v.gcPercent = debug.SetGCPercent(loadingGCPercent)
	case !loading && v.gcPercent != 0:
		debug.SetGCPercent(v.gcPercent)
		v.gcPercent = 0
	}
}

// runViewer carries out the viewer's effects and reports whether there were any.
func (p *Page) runViewer(effect viewer.Effect) bool {
	v := &p.viewer
	v.paceCollector()
	if effect&viewer.Load != 0 {
		if v.stop != nil {
			v.stop.Invoke()
		}
		loader, address := v.model.Stream(p.Web())
		from := v.files
		if address != "" {
			from = address
		}
		v.api["process"] = v.model.Link().Process
		v.stop = window().Get("informerscopeSource").Call("load", loader, from, v.api)
	}
	if effect&viewer.PushLink != 0 && !p.Hash.Embed { // a frame shares the history of its host page
		p.saveViewerLink(true)
	} else if effect&(viewer.SaveLink|viewer.PushLink) != 0 {
		p.timers.set(player.Timer{Name: viewerTag, After: linkDelay}, func() { p.saveViewerLink(false) })
	}
	if effect&viewer.Redraw != 0 && !v.model.Hidden {
		v.redraw.Invoke()
		if status := v.model.Status(p.Lang()); status != v.status {
			p.ctx.Dispatch(func(app.Context) { v.status = status })
		}
	}
	return effect != 0
}

func (p *Page) saveViewerLink(push bool) {
	p.ctx.Dispatch(func(app.Context) {
		v := &p.viewer
		v.saved = v.model.Link()
		switch hash := p.viewerLink(v.saved); {
		case hash == address():
		case push && p.Hash.Src == "": // Back would otherwise fetch the file again and return here
			p.visit(hash)
		case push || p.Hash.Page == link.Page:
			p.carry(player.Save{Hash: hash})
			p.take(player.Opened{Hash: address()})
		}
	})
}

// openRecording opens a JavaScript array of files and folders in the viewer.
func (p *Page) openRecording(files any) {
	p.withViewer(func() {
		p.viewer.files = files
		p.runViewer(p.viewer.model.OpenFiles())
	}, func() { p.visit(p.viewerLink(link.Link{})) })
}

// choose opens a File of the browser: a recording in the viewer, and anything else in the player.
func (p *Page) choose(file app.Value) {
	other := func() { p.chooseForPlayer(file) }
	if name := file.Get("name").String(); strings.HasSuffix(name, ".iq") || strings.HasSuffix(name, ".md") {
		other()
		return
	}
	p.chosen = file
	readBlob(file.Call("slice", 0, headSize), func(head string) {
		switch {
		case !p.chosen.Equal(file): // a later file wins
		case isRecording(head), isLargeWatch(head, file.Get("size").Int()):
			p.openRecording([]any{file})
		default:
			other()
		}
	}, func(app.Value) { other() })
}

// openRecordingBytes opens a file that is already in memory in the viewer.
func (p *Page) openRecordingBytes(name, data string) {
	array := window().Get("Uint8Array").New(len(data))
	app.CopyBytesToJS(array, []byte(data))
	p.openRecording([]any{window().Get("File").New([]any{array}, name)})
}

// droppedRecording returns the dropped items if they are a folder or several segments, and nil otherwise.
func droppedRecording(transfer app.Value) (entries []any) {
	folders, items := 0, transfer.Get("items")
	for i := range items.Length() {
		item := items.Index(i)
		if entry := item.Call("webkitGetAsEntry"); entry.Truthy() && entry.Get("isDirectory").Bool() {
			entries, folders = append(entries, entry), folders+1
		} else if file := item.Call("getAsFile"); file.Truthy() && segments.Plausible(file.Get("name").String()) {
			entries = append(entries, file)
		}
	}
	if folders == 0 && len(entries) < 2 {
		return nil
	}
	return entries
}
