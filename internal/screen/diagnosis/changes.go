package diagnosis

import (
	"cmp"
	"encoding/json"
	"net/url"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/changeview"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/frame"
	"github.com/informerscope/informerscope/internal/ui/link"
)

const (
	// sampleWatch is relative to the folder web; see link.Shipped.
	sampleWatch = "samples/changes.rec"
	// pollInterval is the time between requests for a live summary, in ms.
	pollInterval = 1000
	// maxNamespace is the length of the longest name of a namespace.
	maxNamespace = 63
)

// changeScreen connects "Who changes what" to its source.
type changeScreen struct {
	model     *changeview.Model
	width     float64
	source    string    // as in link.Link, or "" for the server
	namespace string    // as in link.Place
	watch     *watch    // that the model shows, or nil
	applied   link.Link // the link whose selection the model has

	request   int    // the number of the latest request; answers to others are dropped
	switching bool   // that request switches a bug of the demo cluster
	answer    string // the server's last one

	saving  string            // the action of the Share dialog that waits for the server's cut
	cutOf   string            // the ID of the finding whose cut was last requested
	fetched []watchfile.Entry // that cut
}

func (c *changeScreen) resize(width float64) {
	if c.width = width; c.model != nil {
		c.model.Update("resize", "", width)
	}
}

// showsChanges reports whether "Who changes what" is the screen. The viewer loads every file that a link
// names, so that consent, CORS and the limit on downloads are the same for recordings and watches.
func (a *App) showsChanges() bool {
	source := a.place.Source
	isFile := link.IsURL(source) || source == link.Report || source == link.File && a.viewer.HasFiles
	return a.place.Page == link.ChangesPage && (!isFile || a.watchOf(source) != nil)
}

func (a *App) openChanges(arrived bool) {
	c, source := &a.changes, a.place.Source
	sameData := source == c.source && c.watch == a.watchOf(source) && c.namespace == a.place.Namespace
	if arrived || c.model == nil || !sameData {
		c.namespace = a.place.Namespace
		c.model, c.source, c.watch, c.applied = &changeview.Model{}, source, a.watchOf(source), link.Link{Source: source}
		c.resize(c.width)
	}
	c.answer = "" // the link can name another selection of the same summary
	a.loadChanges(0)
}

// loadChanges gets a summary for the current selection. A request to the server waits for some ms.
func (a *App) loadChanges(wait int) {
	c := &a.changes
	c.request, c.switching, c.saving = c.request+1, false, ""
	switch {
	case c.watch != nil:
		s := c.watch.tracker.Summary(c.model.Object())
		if c.source != link.Report && c.source != link.Sample {
			s.Origin.Name = c.watch.name
		}
		a.showChanges(s)
	case c.source == link.File:
		a.failChanges(changeview.NoSource)
	case c.source == link.Sample:
		a.emit(Effect{Type: fetchEffect, Value: "sample", URL: a.page.Web + sampleWatch, Stream: c.request})
	default:
		a.emit(Effect{Type: askEffect, Value: c.summaryPath(), N: wait, Stream: c.request})
	}
}

// summaryPath returns the server's path of the summary. It leaves out a namespace that the server would
// refuse as a part of a path; the screen then says that it shows all namespaces.
func (c *changeScreen) summaryPath() string {
	path := "changes/" + strconv.Itoa(c.model.Object())
	if isNamespace(c.namespace) {
		path += ":" + c.namespace
	}
	return path
}

// isNamespace reports whether a name is a DNS label.
func isNamespace(name string) bool {
	hasOtherCharacters := strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") != ""
	return name != "" && len(name) <= maxNamespace && !hasOtherCharacters && strings.Trim(name, "-") == name
}

func (a *App) readSample(m Msg) (finish func()) {
	var w *watch
	if len(m.Files) == 1 {
		w, _ = readWatch(m.Files[0].reader(), "", a.turn) // a test reads the same file
	}
	return func() {
		switch {
		case m.Stream != a.changes.request:
		case w == nil:
			a.failChanges(changeview.NoSource)
		default:
			w.source, a.watch = link.Sample, w
			a.openChanges(false)
		}
	}
}

// answered takes the server's answer. Its status is X, or 0 if there was no response.
func (a *App) answered(m Msg) {
	c := &a.changes
	var s changes.Summary
	switch status, body := m.X, m.Value; {
	case m.Stream != c.request:
		return
	case c.saving != "":
		a.receiveCut(status, body)
		return
	case c.switching:
		a.loadChanges(0)
		return
	case status == 200 && body == c.answer: // nothing happened, so nothing is drawn
	case status == 200 && json.Unmarshal([]byte(body), &s) == nil:
		c.answer = body
		a.showChanges(&s)
	case status == 401:
		c.answer = ""
		a.failChanges(changeview.Unauthorized)
		return
	default:
		c.answer = ""
		a.failChanges(changeview.Disconnected)
	}
	if m.Stream == c.request && c.model.Origin().Live {
		a.loadChanges(pollInterval)
	}
}

func (a *App) showChanges(s *changes.Summary) {
	c := &a.changes
	c.model.Show(s)
	a.redraw()
	if l := a.place.Link; l != c.applied {
		if c.applied = l; c.model.Apply(l)&changeview.Refresh != 0 {
			a.loadChanges(0) // for the history of the selected object
		}
	}
}

func (a *App) failChanges(problem changeview.Problem) {
	if a.changes.model.Fail(problem) {
		a.redraw()
	}
}

func (a *App) updateChanges(m Msg) {
	c := &a.changes
	if m.Action == "reload" { // the tab has a new token
		a.loadChanges(0)
		return
	}
	effect := c.model.Update(m.Action, m.Value, m.X)
	// In an iframe, a link with a finding would show only that finding.
	if effect&(changeview.SaveLink|changeview.PushLink) != 0 && !a.place.Embed {
		how := "later"
		if effect&changeview.PushLink != 0 {
			how = "push"
		}
		c.applied = c.model.Link()
		c.applied.Source = c.source
		if c.watch != nil && c.watch.objects != nil && c.applied.Tab == "" { // that link shows the objects
			c.applied.Tab = changesTab
		}
		a.setLink(link.ChangesPage, c.applied, how)
	}
	if effect&changeview.Switch != 0 {
		c.request, c.switching = c.request+1, true
		a.emit(Effect{Type: askEffect, Value: "demo/" + m.Value, Stream: c.request})
	}
	if effect&changeview.Refresh != 0 {
		a.loadChanges(0)
	}
	if effect&changeview.Redraw != 0 {
		a.redraw()
	}
}

func (a *App) changesEnv() changeview.Env {
	c := &a.changes
	everywhere := a.place.To(link.ChangesPage, link.Link{})
	everywhere.Namespace = ""
	return changeview.Env{
		Namespace: c.namespace, AllNamespaces: everywhere.String(),
		Lang: a.lang(), Sample: c.source == link.Sample, SampleLink: a.href(link.ChangesPage, link.Link{Source: link.Sample}),
		Lesson: a.lessonLink, Diagram: a.diagramLink,
		HasTrace: c.source == link.File && a.canPlay(c.watch),
		Link:     a.place.Link, Embed: a.place.Embed, Copied: a.share.Copied == frame.Issue, Snippets: a.snippets,
	}
}

// canPlay reports whether the informer and queue diagram can show a user's file.
func (a *App) canPlay(w *watch) bool { return w != nil && w.alone && !a.page.Report }

// diagramLink implements changeview.Env.Diagram.
func (a *App) diagramLink(object changes.Ref) string {
	resources, live := a.changes.model.Origin().Resources, a.place.To(link.LivePage, link.Link{})
	switch resource := resources[object.Group+"/"+object.Kind]; {
	case len(resources) > 0 && object.Name == "":
		return live.String()
	case resource != "":
		live.Namespace = cmp.Or(object.Namespace, live.Namespace)
		live.Watched.Selector = ""             // it could exclude the object
		if resource != live.Watched.Resource { // an index belongs to one resource
			live.Watched = link.Watched{Resource: resource}
		}
		return live.String() + "&key=" + url.QueryEscape(object.Key())
	}
	return ""
}
