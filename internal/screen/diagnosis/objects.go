package diagnosis

import (
	"io"
	"path"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input/dump"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/changeview"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// changesTab is the tab of "Who changes what" that a list opens on request.
const changesTab = "graph"

// shownObjects returns the model of the user's list or dump, or nil if another screen is shown.
func (a *App) shownObjects() *objectScreen {
	l, w := a.place.Link, a.watchOf(a.place.Source)
	if !a.showsChanges() || w == nil {
		return nil
	}
	// A published link to a list is about its changes.
	namesPart := l.Tab != "" || l.Finding != "" || l.Key != ""
	asksForChanges := l.Source != link.File || namesPart
	if asksForChanges && !w.isDump {
		return nil
	}
	return w.objects
}

func (a *App) objectsView(m *objectScreen) *dom.Node {
	source := a.place.Source
	env := objectEnv{Lang: a.lang(), Href: func(name string) string { return a.href(link.ChangesPage, link.Link{Source: source, Object: name}) }}
	if !a.watch.isDump {
		changes := dom.New("a").Text(a.t("changes.view.title"))
		env.Others = append(env.Others, changes.Set("href", a.href(link.ChangesPage, link.Link{Source: source, Tab: changesTab})))
	}
	if a.canPlay(a.watch) {
		diagram := dom.New("a").Text(a.t("changes.view.diagram"))
		env.Others = append(env.Others, diagram.Set("href", changeview.DiagramLink).Set("data-act", changeview.OpenDiagram))
	}
	return m.View(env)
}

// goesOn lets other messages in, and reports whether the reading is still wanted.
func (r *reading) goesOn() bool {
	r.turn()
	return r.stream == r.App.stream
}

// readDump reads a folder or an archive of objects. It returns nil and no error if there are none.
func (r *reading) readDump(set *segments.Set) (*watch, error) {
	r.scanned, r.readsWatch = 0, true
	defer func() { r.readsWatch = false }()
	objects, err := dump.Read(set, func(file io.Reader) io.Reader { return file }) // the files report progress themselves
	if err != nil || objects.Len()+len(objects.Damaged) == 0 {
		return nil, err
	}
	name, _, _ := strings.Cut(path.Clean("/" + set.Objects[0].Path)[1:], "/")
	return &watch{name: name, tracker: changes.New(), objects: newObjectScreen(objects, r.goesOn), isDump: true}, nil
}
