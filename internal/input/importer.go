package input

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/watchfile"
	"github.com/informerscope/informerscope/internal/live/watchtrace"
)

const (
	// maxImported limits the objects and watch events in one file.
	maxImported = 50_000
	// changeEvery is the simulated time between changes, because kubectl prints no event times.
	changeEvery = time.Second
)

// importer plays API objects through a simulated controller. The objects before the first update or
// deletion are the initial list.
type importer struct {
	Trace
	world      *sim.World
	apiVersion string
	initial    []*cluster.Object
	current    map[string]string // key → its resourceVersion in the file
	rv         int64             // the highest resourceVersion so far
	watching   bool
	watchGen   uint32
	count      int

	watch     watchReader
	watchOnly bool // nothing is simulated
}

func importObjects(r io.Reader, read func(*importer, io.Reader) error) (*Trace, error) {
	world, err := watchtrace.NewWorld(0)
	if err != nil {
		return nil, err
	}
	tracker := changes.New()
	im := &importer{world: world, current: map[string]string{}, watch: watchReader{each: func(e watchfile.Entry) { e.Apply(tracker) }}}
	switch err := read(im, r); {
	case errors.Is(err, io.ErrUnexpectedEOF) && im.count > 0:
		im.notice("input.cut")
	case errors.Is(err, io.ErrUnexpectedEOF), err == nil && im.count == 0 && !im.watch.saved:
		return nil, message("input.empty")
	case err != nil:
		return nil, err
	}
	if err := im.startWatch(); err != nil {
		return nil, err
	}
	world.Advance(time.Duration(len(im.initial)+2) * watchtrace.ReconcileTime) // the workers drain the queue
	im.notice("input.imported")
	return &Trace{Recorder: world.Recorder(), Source: im.Source, Notices: im.Notices, Changes: tracker, Saved: im.watch.saved}, nil
}

// notice adds a notice unless there already is one with that key.
func (im *importer) notice(key string, args ...string) {
	if !slices.ContainsFunc(im.Notices, func(m *Message) bool { return m.Key == key }) {
		im.Notices = append(im.Notices, message(key, args...))
	}
}

func checkCount(n int) error {
	if n > maxImported {
		return message("input.many", "max", strconv.Itoa(maxImported))
	}
	return nil
}

// add plays one object or watch event.
func (im *importer) add(doc fields) error {
	isObject, err := im.watch.add(doc)
	if err != nil {
		return err
	}
	// The diagnosis needs bounded memory, so only the simulation of a saved watch ends at the limit.
	if isObject && (im.watchOnly || im.watch.saved && im.count >= maxImported) {
		im.count++
		return nil
	}
	event := ""
	if doc["object"] != nil && doc["metadata"] == nil {
		event, doc = doc.text("type"), doc.object("object")
		if slices.Index(trace.WatchNames[:], event) <= 0 {
			return fmt.Errorf("unknown watch event type %.40q: expected one of %s", event, strings.Join(trace.WatchNames[1:], ", "))
		}
	}
	kind, meta := doc.text("kind"), doc.object("metadata")
	switch {
	case event == "BOOKMARK":
		return nil
	case kind == "Status":
		why := fmt.Sprintf("%.200s", doc.text("message"))
		if im.count == 0 {
			return message("input.status", "why", why)
		}
		im.notice("input.status", "why", why)
		return nil
	case kind == "Table":
		return message("input.table")
	case kind == "" || doc.text("apiVersion") == "" || meta.text("name") == "":
		return message("input.unknown")
	case im.count == 0:
		im.apiVersion = doc.text("apiVersion")
		slash := strings.LastIndex(im.apiVersion, "/")
		im.Source = trace.Source{Group: im.apiVersion[:max(slash, 0)], Version: im.apiVersion[slash+1:], Kind: kind}
	case kind != im.Source.Kind || doc.text("apiVersion") != im.apiVersion:
		im.notice("input.kinds", "kind", fmt.Sprintf("%.63s", im.Source.Kind))
		return nil
	}
	im.count++
	if err := checkCount(im.count); err != nil {
		return err
	}
	return im.apply(event, doc, meta)
}

// apply adds an object to the initial list or delivers it as a change. event is "" for a bare object.
func (im *importer) apply(event string, doc, meta fields) error {
	key, version := meta.text("namespace")+"/"+meta.text("name"), meta.text("resourceVersion")
	previous, known := im.current[key]
	if known && version != "" && version == previous && event != "DELETED" {
		return nil // repeated by a later list or watch
	}
	im.current[key] = version
	im.Source.Namespaced = im.Source.Namespaced || key[0] != '/'
	initial := !im.watching && !known
	if !initial {
		if err := im.startWatch(); err != nil {
			return err
		}
	}
	rv := trace.Number(version)
	if rv == 0 || !initial && rv <= im.rv { // a watch needs ascending versions
		rv = im.rv + 1
		meta.set("resourceVersion", strconv.FormatInt(rv, 10))
	}
	im.rv = max(im.rv, rv)
	o, err := im.object(doc, meta)
	if err != nil {
		return err
	}
	change := trace.WatchAdded
	switch {
	case initial:
		im.initial = append(im.initial, o)
		if event == "DELETED" { // a watch without a list can start with a deletion
			return im.apply(event, doc, meta)
		}
		if event == "MODIFIED" {
			return im.startWatch()
		}
		return nil
	case event == "DELETED":
		change = trace.WatchDeleted
		delete(im.current, key)
	case known:
		change = trace.WatchModified
	}
	if event == "" {
		im.notice("input.deletions")
	}
	im.world.Advance(changeEvery)
	return im.deliver(machine.In[*cluster.Object]{Kind: machine.WatchEvent, Gen: im.watchGen, Type: change, Obj: o, RV: o.RV})
}

// object removes the fields that record and serve never pass on.
func (im *importer) object(doc, meta fields) (*cluster.Object, error) {
	delete(meta, "managedFields")
	if annotations := meta.object("annotations"); annotations != nil {
		delete(annotations, "kubectl.kubernetes.io/last-applied-configuration")
		meta.set("annotations", annotations)
	}
	if im.Source.Kind == "Secret" {
		delete(doc, "data")
		delete(doc, "stringData")
		delete(meta, "annotations")
		im.notice("input.secrets")
	}
	doc.set("metadata", meta)
	raw, err := json.Marshal(doc)
	switch {
	case err != nil:
		return nil, err
	case !utf8.Valid(raw):
		return nil, message("input.encoding")
	case len(raw) > watchtrace.MaxBody:
		im.notice("input.body")
	}
	return watchtrace.Object(raw)
}

// startWatch delivers the initial list and opens the watch, once.
func (im *importer) startWatch() error {
	for !im.watching {
		effects := im.world.Effects()
		if len(effects) != 1 {
			return fmt.Errorf("the simulated reflector made %d requests, expected one", len(effects))
		}
		response := machine.In[*cluster.Object]{Kind: machine.ListAnswered, Gen: effects[0].Gen, List: im.initial, RV: strconv.FormatInt(im.rv, 10)}
		if effects[0].Kind == "watch" {
			im.watching, im.watchGen = true, effects[0].Gen
			response = machine.In[*cluster.Object]{Kind: machine.WatchOpened, Gen: im.watchGen}
		}
		if err := im.deliver(response); err != nil {
			return err
		}
	}
	return nil
}

func (im *importer) deliver(response machine.In[*cluster.Object]) error {
	err := im.world.Answer(response)
	watchtrace.Settle(im.world)
	return err
}
