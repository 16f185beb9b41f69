package oracle

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"
)

// informer is client-go's SharedIndexInformer over an API server that is asked over the wire. Where
// there are workers, its handlers feed a queue.
type informer struct {
	cache.SharedIndexInformer
	wire     *wire
	config   line
	ctx      context.Context
	stop     context.CancelFunc
	start    time.Time
	step     time.Time   // when the step of the lesson began
	asked    chan string // "list" or "watch" was answered
	waited   bool        // the step waited for one of them: its length is client-go's
	queue    *queue      // nil without workers
	handlers []*handler
	detector *detector // nil where there is none
	program  *program
	lookup   lookup // the latest
	streams  string // whether client-go streams by itself
	restore  func() // puts back what it goes by

	inFactory bool // the scenario has called InformerFor Pod

	mu      sync.Mutex
	changed chan struct{} // closed when the server has news
}

// beginInformer reads: informer resync= start= gates= transform= indexes= handlers= workers= detector= lasts=,
// and what beginQueue reads. Handlers are parted by blanks.
func beginInformer(w *wire, l line) (session, error) {
	r := &informer{wire: w, config: l, changed: make(chan struct{}), asked: make(chan string, 1024),
		streams: strconv.FormatBool(enabled(streamGate)), restore: func() {}}
	mutationDetectionEnabled = l.args["detector"] == "true"
	return r, r.boot()
}

// boot makes the program: queue, informer and handlers.
func (r *informer) boot() (err error) {
	c := r.config
	r.restore()
	r.restore, err = c.engine()
	r.ctx, r.stop = context.WithCancel(context.Background())
	r.program, r.handlers, r.queue = &program{}, nil, nil
	r.lookup = lookup{}
	r.inFactory = false
	running = r.program
	if err != nil {
		return err
	}
	if len(c.words("workers")) > 0 {
		r.queue = newQueue(r.wire, c, r.program)
	}
	if r.start.IsZero() { // it is the first program
		if r.queue != nil {
			r.queue.sampleFirst()
		}
		r.start, r.step = time.Now(), time.Now()
	}
	indexers := cache.Indexers{}
	for _, spec := range c.words("indexes") {
		name, f := indexOf(spec)
		indexers[name] = f
	}
	r.SharedIndexInformer = cache.NewSharedIndexInformerWithOptions(r, &metav1.PartialObjectMetadata{},
		cache.SharedIndexInformerOptions{ResyncPeriod: c.lasts("resync"), Indexers: indexers})
	r.detector = detectorOf(r.SharedIndexInformer)
	if spec := c.args["transform"]; spec != "" {
		if err := r.SetTransform(transformOf(spec)); err != nil {
			return err
		}
	}
	for _, spec := range c.words("handlers") {
		if err := r.addHandler(spec); err != nil {
			return err
		}
	}
	return nil
}

func (r *informer) end() {
	r.stop()
	if r.queue != nil {
		r.queue.ShutDown()
	}
	time.Sleep(time.Hour) // a slow handler returns first
	synctest.Wait()
	mutationDetectionEnabled = false
	r.restore()
}

// do reads: verb= with what it needs; of=queue is a command for the queue.
func (r *informer) do(l line) (string, error) {
	if l.args["of"] == "queue" {
		if r.queue == nil {
			return "", errors.New("there is no queue: no workers")
		}
		return r.queue.do(l)
	}
	verb := l.args["verb"]
	if call := informerCalls[verb]; call != nil {
		return call(r, l)
	}
	switch verb {
	case "":
		return "", nil
	case "news":
		r.mu.Lock()
		close(r.changed)
		r.changed = make(chan struct{})
		r.mu.Unlock()
		return "", nil
	case "until":
		return "", r.until(l.lasts("time"))
	case "await":
		return r.await(l.args["text"])
	case "catch-up":
		if !r.waited {
			time.Sleep(time.Until(r.step.Add(l.lasts("took"))))
		}
		synctest.Wait()
		r.step, r.waited = time.Now(), false
		return "", nil
	default:
		return "", fmt.Errorf("%q is not an informer command", verb)
	}
}

// informerCalls are what the verbs are in client-go.
var informerCalls = map[string]func(r *informer, l line) (string, error){
	"start":          func(r *informer, _ line) (string, error) { go r.Run(r.ctx.Done()); return "", nil },
	"stop":           func(r *informer, _ line) (string, error) { r.stop(); return "", nil },
	"restart":        func(r *informer, l line) (string, error) { return "", r.restart(l) },
	"read":           (*informer).read,
	"InformerFor":    (*informer).informerFor,
	"start-factory":  (*informer).startFactory,
	"mutate":         func(r *informer, l line) (string, error) { return "", r.mutate(l) },
	"add-index":      func(r *informer, l line) (string, error) { return r.addIndex(l.args["text"]) },
	"add-handler":    func(r *informer, l line) (string, error) { return "", r.addHandler(l.args["text"]) },
	"remove-handler": func(r *informer, l line) (string, error) { return "", r.removeHandler(l.args["text"]) },

	"Index":               (*informer).lookUp,
	"GetIndexers":         (*informer).lookUp,
	"ByIndex":             (*informer).lookUp,
	"IndexKeys":           (*informer).lookUp,
	"ListIndexFuncValues": (*informer).lookUp,
	"List":                (*informer).lookUp,
}

// Verbs are those of lessons that a queue or an informer of client-go's is told.
func Verbs() []string {
	return slices.Concat(slices.Sorted(maps.Keys((&queue{}).calls(line{}, nil))), slices.Sorted(maps.Keys(informerCalls)))
}

// restart ends the program, whatever of it still runs, and makes another, which may ask otherwise for
// its first list.
func (r *informer) restart(l line) error {
	r.program.end("restarted")
	r.stop()
	if r.queue != nil {
		r.queue.ShutDown()
	}
	synctest.Wait()
	config := line{verb: r.config.verb, args: maps.Clone(r.config.args)}
	for _, word := range l.words("text") {
		key, value, _ := strings.Cut(word, "=")
		config.args[key] = value
	}
	r.config = config
	return r.boot()
}

func (r *informer) until(at time.Duration) error {
	time.Sleep(time.Until(r.start.Add(at)))
	return nil
}

// await waits for the next answer to a LIST or WATCH, and says how long that took.
func (r *informer) await(what string) (string, error) {
	for len(r.asked) > 0 {
		<-r.asked
	}
	r.waited = true
	from, late := time.Now(), time.After(time.Hour)
	for asked := ""; asked != what; {
		select {
		case asked = <-r.asked:
		case <-late:
			return "", fmt.Errorf("no %s within an hour", strings.ToUpper(what))
		}
	}
	return time.Since(from).String(), nil
}

// read is a worker's read of the cache.
func (r *informer) read(l line) (string, error) {
	key := l.args["key"]
	if key == "" && r.queue != nil {
		if w := r.queue.workers[l.args["actor"]]; w != nil {
			key = r.queue.keys.name(w.key)
		}
	}
	o, found, err := r.GetStore().GetByKey(key)
	if !found {
		return "NotFound", err
	}
	return show(o), err
}

func (r *informer) view(name string) (string, bool) {
	if handler, ok := strings.CutPrefix(name, "calls "); ok {
		return r.called(handler), true
	}
	if key, ok := strings.CutPrefix(name, "fields "); ok {
		return r.cachedFields(key)
	}
	switch name {
	case "S":
		var out []string
		for _, o := range r.GetStore().List() {
			out = append(out, show(o))
		}
		return set(out), true
	case "I":
		return entries(r.GetIndexer())
	case "lookup":
		return r.lookup.String(), true
	case "node":
		return r.nodes(), true
	case "panic":
		if r.program.ended() {
			return r.program.view(), true
		}
		return r.detector.view(), true
	case "F":
		waiting, _ := r.fifo()
		if waiting == 0 {
			return "[]", true
		}
		return fmt.Sprintf("[%d waiting]", waiting), true
	case "fifo":
		_, kind := r.fifo()
		return kind, true
	case "streams":
		return r.streams, true
	case "rv":
		return r.LastSyncResourceVersion(), true
	case "synced":
		return strconv.FormatBool(r.HasSynced()), true
	case "pend":
		return r.pending()
	case "ring":
		return r.rings(), true
	case "heard":
		return r.heard(), true
	case "resync":
		return r.resyncs(), true
	case "q", "d", "p", "heap", "rq", "array", "hands", "shut", "metrics", "chan", "woke":
		if r.queue != nil {
			return r.queue.view(name)
		}
	}
	return "", false
}

// fifo says how much waits in the queue of the controller, and what kind of queue client-go has made:
// its type, whether it hands out batches, and whether a list is one event.
func (r *informer) fifo() (waiting int, kind string) {
	controller := reflect.ValueOf(r.SharedIndexInformer).Elem().FieldByName("controller")
	if controller.IsNil() {
		return 0, "none before the start"
	}
	made := controller.Elem().Elem().FieldByName("config").FieldByName("Queue").Elem()
	queue := made.Elem()
	kind = queue.Type().Name()
	if _, batches := made.Type().MethodByName("PopBatch"); batches && enabled("InOrderInformersBatchProcess") {
		kind += " in batches"
	}
	if f := queue.FieldByName("emitAtomicEvents"); f.IsValid() && f.Bool() {
		kind += ", atomic"
	}
	lock := (*sync.RWMutex)(queue.FieldByName("lock").Addr().UnsafePointer())
	lock.RLock()
	defer lock.RUnlock()
	return queue.FieldByName("items").Len(), kind
}

func show(o any) string {
	return keyOf(o) + "@" + o.(*metav1.PartialObjectMetadata).ResourceVersion
}

func keyOf(o any) string {
	key, err := cache.MetaNamespaceKeyFunc(o)
	if err != nil {
		panic(err)
	}
	return key
}

// mutate writes into the object that the lister gives.
func (r *informer) mutate(l line) error {
	o, found, err := r.GetStore().GetByKey(l.args["key"])
	if err != nil || !found {
		return fmt.Errorf("mutate %s: found %t, error %v", l.args["key"], found, err)
	}
	fields := fieldsOf(o)
	err = unstructured.SetNestedField(fields, l.args["node"], "spec", "nodeName")
	setFields(o.(metav1.Object), fields)
	return err
}

// nodes is what the stored objects say of their node.
func (r *informer) nodes() string {
	var out []string
	for _, o := range r.GetStore().List() {
		for _, node := range texts(find(fieldsOf(o), ".spec.nodeName")) {
			out = append(out, keyOf(o)+":"+node)
		}
	}
	return set(out)
}

// addIndex adds an index to the running informer.
func (r *informer) addIndex(spec string) (string, error) {
	name, f := indexOf(spec)
	switch err := r.AddIndexers(cache.Indexers{name: f}); {
	case err == nil:
		return "added", nil
	case strings.HasPrefix(err.Error(), "indexer conflict"):
		return "conflict", nil
	case strings.Contains(err.Error(), "stopped already"):
		return "stopped", nil
	default:
		return "", err
	}
}
