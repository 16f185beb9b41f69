package page

import (
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/ui/changeview"
	"github.com/informerscope/informerscope/internal/ui/viewer/link"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

const (
	// changesTag is the root element of the "Who changes what" screen; see viewerTag.
	changesTag = "change-view"
	// sampleWatch is relative to the folder web; see sampleRecording.
	sampleWatch  = "samples/changes.rec"
	pollInterval = time.Second
)

// changesHost connects the "Who changes what" screen to the page, to web/viewer-dom.js and to its source.
type changesHost struct {
	status string // describes the source in the header

	model        *changeview.Model
	api          map[string]any
	root, redraw app.Value

	source  string // as in link.Link, or "" for the server
	finding string // the one in the link that has been selected
	loaded  *loadedWatch
	tracker *changes.Tracker // of the sample or the file
	request int              // the number of the latest request; answers to others are dropped
	paused  bool             // polling stopped because the page is hidden
	answer  string           // the server's last one
}

func (p *Page) changesLink(source string) string {
	return p.Link(player.Hash{Page: changeview.Page, Viewer: link.Link{Source: source}})
}

// changesPage returns the element that the screen draws into.
func (p *Page) changesPage() []app.UI {
	if p.viewer.failed {
		return []app.UI{plain("p", "role=alert", p.T("viewer.unavailable"))}
	}
	p.later(func() { p.withViewer(p.syncChanges, func() { p.ctx.Dispatch(func(app.Context) {}) }) })
	return []app.UI{plain(changesTag, "id="+changesTag, "")}
}

// changesTab links from the informer and queue diagram to the screen, and says if that has warnings.
func (p *Page) changesTab() app.UI {
	source, warnings := "", 0
	switch {
	case p.Hash.Page == "live" && p.Live != nil && p.Live.Ready:
		warnings = p.Live.Warnings()
	case p.Hash.Page == "trace" && p.File.Changes() != nil:
		source, warnings = link.File, p.File.Warnings()
	default:
		return nil
	}
	label, class := p.T("changes.view.title"), "changes-tab"
	if warnings > 0 {
		label, class = p.T("changes.view.warnings", "n", strconv.Itoa(warnings)), "changes-tab warned"
	}
	return app.A().Class(class).DataSet("act", "changes").Href(p.changesLink(source)).Text(label)
}

// syncChanges runs after the page has rendered. It passes a changed source, language or theme on.
func (p *Page) syncChanges() {
	h, root := &p.changes, element(changesTag)
	if !root.Truthy() {
		return
	}
	if h.api == nil {
		h.api = p.changesAPI()
	}
	source := p.Hash.Viewer.Source
	opened := h.root == nil || !h.root.Equal(root)
	switch {
	case opened || source != h.source || source != "" && h.tracker != p.trackerOf(source):
		// viewer-dom.js reports the size only once per element.
		width := 0.0
		if graph := root.Call("querySelector", "[data-keys]"); graph.Truthy() {
			width = graph.Get("clientWidth").Float()
		}
		h.model, h.source, h.tracker, h.answer, h.finding = &changeview.Model{}, source, nil, "", ""
		h.model.Update("resize", "", width)
		if opened {
			h.root, h.redraw = root, window().Call("informerscopeViewer", root, h.api)
		}
		window().Call("scrollTo", 0, 0)
		p.loadChanges()
	case h.paused, h.finding != p.Hash.Viewer.Finding && h.tracker != nil:
		p.loadChanges()
	}
	h.redraw.Invoke()
}

// changesAPI returns the Host of viewer-dom.js.
func (p *Page) changesAPI() map[string]any {
	h := &p.changes
	return map[string]any{
		"send": app.FuncOf(func(_ app.Value, args []app.Value) any {
			value, x := "", 0.0
			if len(args) > 1 && args[1].Truthy() {
				value = args[1].String()
			}
			if len(args) > 2 {
				x = args[2].Float()
			}
			if action := args[0].String(); p.saveImage(action, h.model.Image) || p.saveCut(action) {
				return true
			}
			effect := h.model.Update(args[0].String(), value, x)
			if effect&changeview.Switch != 0 {
				p.askServer("demo/"+value, func(int, string) { p.loadChanges() })
			}
			if effect&changeview.Refresh != 0 {
				p.loadChanges()
			}
			if effect&changeview.Redraw != 0 {
				h.redraw.Invoke()
			}
			return effect != 0
		}),
		"open": app.FuncOf(func(_ app.Value, args []app.Value) any {
			p.choose(args[0].Index(0))
			return nil
		}),
		"view": app.FuncOf(func(app.Value, []app.Value) any {
			env := changeview.Env{Lang: p.Lang(), Sample: h.source == link.Sample, SampleLink: p.changesLink(link.Sample), Lesson: p.lessonLink, Diagram: p.diagramLink, Sharing: p.watchSharing()}
			return string(h.model.View(env).AppendJSON(nil))
		}),
	}
}

// diagramLink implements changeview.Env.Diagram.
func (p *Page) diagramLink(object changes.Ref) string {
	resources := p.changes.model.Origin().Resources
	switch resource := resources[object.Group+"/"+object.Kind]; {
	case p.changes.source == link.File && p.watchOf(link.File) == nil && object.Name == "":
		return p.Link(player.Hash{Page: "trace", File: true})
	case len(resources) > 0 && object.Name == "":
		return p.pageLink("live")
	case resource != "":
		return p.Link(player.Hash{Page: "live", Resource: resource, Namespace: object.Namespace, Token: object.Key()})
	}
	return ""
}

// loadChanges gets a summary for the current selection.
func (p *Page) loadChanges() {
	h := &p.changes
	h.request++
	h.paused = false
	h.tracker = p.trackerOf(h.source)
	switch request := h.request; {
	case p.Hash.Page != changeview.Page:
	case h.tracker != nil:
		s := h.tracker.Summary(h.model.Object())
		switch w := p.watchOf(h.source); {
		case w == nil:
			s.Origin.Name = p.File.Name
		case h.source == link.Sample:
			s.Origin.Name = p.T("changes.view.sample.name")
		case h.source != link.Report:
			s.Origin.Name = w.name
		}
		p.showChanges(s)
	case h.source == link.File:
		p.failChanges(changeview.NoSource)
	case h.source == link.Sample:
		fetchText(p.Web()+sampleWatch, func(data string) {
			w, _ := readWatch(strings.NewReader(data)) // a test reads the same file
			if w == nil {
				p.failChanges(changeview.NoSource)
			} else if request == h.request {
				w.source, h.loaded = link.Sample, w
				p.loadChanges()
			}
		}, func(int, string) { p.failChanges(changeview.NoSource) })
	case link.IsURL(h.source), h.source == link.Report:
		p.replaceLink(player.Hash{Page: link.Page, Viewer: p.Hash.Viewer})
	case p.Window.Hidden:
		h.paused = true
	default:
		p.askServer("changes/"+strconv.Itoa(h.model.Object()), func(status int, body string) {
			if request == h.request {
				p.answeredChanges(status, body)
			}
		})
	}
}

func (p *Page) answeredChanges(status int, body string) {
	h := &p.changes
	var s changes.Summary
	switch {
	case status == 200 && body == h.answer: // nothing happened, so nothing is drawn
	case status == 200 && json.Unmarshal([]byte(body), &s) == nil:
		h.answer = body
		p.showChanges(&s)
	case status == 401:
		h.answer = ""
		p.failChanges(changeview.Unauthorized)
		return
	default:
		h.answer = ""
		p.failChanges(changeview.Disconnected)
	}
	if h.model.Origin().Live {
		p.timers.set(player.Timer{Name: changesTag, After: pollInterval}, p.loadChanges)
	}
}

func (p *Page) showChanges(s *changes.Summary) {
	h := &p.changes
	h.model.Show(s)
	if name := p.Hash.Viewer.Finding; name != h.finding {
		if h.finding = name; h.model.Select(name) != 0 {
			defer p.loadChanges() // for the history of the finding's object
		}
	}
	h.redraw.Invoke()
	if status := visible(s.Origin.Name); status != h.status {
		p.ctx.Dispatch(func(app.Context) { h.status = status })
	}
}

func (p *Page) failChanges(problem changeview.Problem) {
	if p.changes.model.Fail(problem) {
		p.changes.redraw.Invoke()
	}
}

// askServer sends a request to the server that serves the page. The status is 0 if there is no response.
func (p *Page) askServer(path string, done func(status int, body string)) {
	headers := map[string]any{"Authorization": "Bearer " + kept("informerscope.token")}
	failed := func(app.Value) { done(0, "") }
	settled(fetch("informerscope/v1/"+path, map[string]any{"headers": headers, "credentials": "same-origin"}), func(response app.Value) {
		settled(response.Call("text"), func(body app.Value) { done(response.Get("status").Int(), body.String()) }, failed)
	}, failed)
}
