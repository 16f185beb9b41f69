package input

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchtrace"
)

const (
	// maxImported limits the objects and watch events in one file.
	maxImported = 50_000
	// The limits of SimulateStart: objects and events, and their bytes.
	startCount, startBytes = 10_000, 8 << 20
	// changeEvery is the simulated time between changes, because kubectl prints no event times.
	changeEvery = time.Second
)

// Simulation says how much of kubectl output or of a saved watch File.Trace plays through a simulated
// controller. The simulation keeps every version of every object. The diagnosis does not, and always covers the
// whole file.
type Simulation int

// The simulations.
const (
	SimulateAll   Simulation = iota
	SimulateStart            // in bounded memory
	SimulateNone             // Trace.Recorder is nil
)

// importer plays API objects through a simulated controller. The objects before the first update or
// deletion are the initial list.
type importer struct {
	*watchReader
	Source     trace.Source
	extent     Simulation
	world      *sim.World
	apiVersion string
	initial    []*cluster.Object
	current    map[string]string // key → its resourceVersion in the file
	rv         int64             // the highest resourceVersion so far
	watching   bool
	watchGen   uint32

	played, playedBytes int
}

func (f *File) importObjects() (t *Trace, err error) {
	tracker := changes.New()
	w := &watchReader{each: func(e watchfile.Entry) { e.Apply(tracker) }}
	im := &importer{watchReader: w, extent: f.Simulate, current: map[string]string{}}
	if f.Simulate != SimulateNone {
		if im.world, err = watchtrace.NewWorld(0); err != nil {
			return nil, err
		}
		w.play = im.simulate
	}
	if err := w.read(f); err != nil {
		return nil, err
	}
	t = &Trace{Source: im.Source, Changes: tracker, Saved: w.saved}
	if im.world != nil {
		if err := im.startWatch(); err != nil {
			return nil, err
		}
		im.world.Advance(time.Duration(len(im.initial)+2) * watchtrace.ReconcileTime) // the workers drain the queue
		w.notice("input.imported")
		t.Recorder = im.world.Recorder()
	}
	t.Notices = w.notices
	return t, nil
}

func checkCount(n int) error {
	if n > maxImported {
		return message("input.many", "max", strconv.Itoa(maxImported))
	}
	return nil
}

// isFull reports whether the simulation leaves out the rest of the file. A user who saved a watch cannot choose
// its length afterwards, so such a file is never refused.
func (im *importer) isFull() bool {
	if im.extent == SimulateStart {
		return im.played >= startCount || im.playedBytes >= startBytes
	}
	return im.saved && im.played >= maxImported
}

// simulate plays one object or watch event.
func (im *importer) simulate(doc fields, size int) error {
	if im.isFull() {
		return nil
	}
	event := ""
	if doc.isEvent() {
		event, doc = doc.text("type"), doc.object("object")
	}
	kind, meta := doc.text("kind"), doc.object("metadata")
	switch {
	case meta.text("name") == "":
		return errNotObject
	case im.played == 0:
		im.apiVersion = doc.text("apiVersion")
		slash := strings.LastIndex(im.apiVersion, "/")
		im.Source = trace.Source{Group: im.apiVersion[:max(slash, 0)], Version: im.apiVersion[slash+1:], Kind: kind}
	case kind != im.Source.Kind || doc.text("apiVersion") != im.apiVersion:
		im.notice("input.kinds", "kind", fmt.Sprintf("%.63s", im.Source.Kind))
		return nil
	}
	im.played, im.playedBytes = im.played+1, im.playedBytes+size
	if err := checkCount(im.played); err != nil {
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
	}
	doc.set("metadata", meta)
	raw, err := json.Marshal(doc)
	switch {
	case err != nil:
		return nil, err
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
