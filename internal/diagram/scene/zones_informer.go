package scene

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

var serverZone = Zone{
	Name: "server", Title: "zone.server", Groups: []trace.Group{trace.GroupServer}, code: "Cluster.Create",
	behind: []Struct{{Name: "cluster.Cluster", when: func(s *state.State) bool { return s.Server.Known }, Fields: []Field{ // of a real one only what it sends is known
		{Name: "resources", Type: "map[string]*resource", of: listed("{}", func(s *state.State, add func(string)) {
			for _, it := range s.Server.Objects.Items {
				add(s.Name(it.Key) + "@" + s.Recorder().Object(it.Object).RV)
			}
		})},
		{Name: "rv", Type: "int64", of: valued(func(s *state.State) string { return draw.Int(s.Server.RV) })},
		{Name: "compacted", Type: "int64", of: valued(func(s *state.State) string { return draw.Int(s.Server.Compacted) })},
	}}},
}

var reflectorZone = Zone{
	Name: "reflector", Title: "zone.reflector", Groups: []trace.Group{trace.GroupReflector}, code: "Reflector.event",
	behind: []Struct{{"tools/cache/reflector.go", 106, "cache.Reflector", []Field{
		{Name: "lastSyncResourceVersion", Type: "string", of: valued(func(s *state.State) string { return strconv.Quote(s.Refl.RV) })},
		{Name: "listerWatcher", Type: "ListerWatcherWithContext", of: valued(func(s *state.State) string {
			return "LIST ×" + strconv.Itoa(s.Refl.Lists) + ", WATCH ×" + strconv.Itoa(s.Refl.Watches)
		})},
	}, nil}},
}

var fifoZone = Zone{
	Name: "fifo", Title: "zone.fifo", Groups: []trace.Group{trace.GroupFIFO}, engine: fifoEngine,
	behind: []Struct{
		{"tools/cache/delta_fifo.go", 108, "cache.DeltaFIFO", append([]Field{
			{Name: "items", Type: "map[string]Deltas", of: noted("F")},
			{Name: "queue", Type: "[]string", of: listed("[]", func(s *state.State, add func(string)) {
				for _, t := range s.FIFO.Trays {
					add(s.Name(t.Key))
				}
			})},
			transformer,
		}, population...), func(s *state.State) bool { return s.FIFO.Engine().Trays }},
		{"tools/cache/the_real_fifo.go", 93, "cache.RealFIFO", append([]Field{
			{Name: "items", Type: "[]Delta", of: noted("F")},
			{Name: "emitAtomicEvents", Type: "bool", of: valued(func(s *state.State) string { return strconv.FormatBool(s.FIFO.Engine().Atomic) })},
			transformer,
		}, population...), func(s *state.State) bool { return !s.FIFO.Engine().Trays }},
	},
}

// transformer is the function through which objects go on their way in.
var transformer = Field{Name: "transformer", Type: "TransformFunc", of: valued(func(s *state.State) string { return s.FIFO.Transform })}

// population are the fields by which a FIFO knows whether the first list was handed on.
var population = []Field{
	{Name: "populated", Type: "bool", of: valued(func(s *state.State) string { return strconv.FormatBool(s.FIFO.Populated) })},
	{Name: "initialPopulationCount", Type: "int", of: valued(func(s *state.State) string { return draw.Int(s.FIFO.Left) })},
}

// fifoEngine is the engine of the FIFO, the newest before there is one.
func fifoEngine(s *state.State) (name, code string) {
	e := s.FIFO.Engine()
	if e.Trays {
		return e.Name, "DeltaFIFO.put"
	}
	return e.Name, "RealFIFO.add"
}

var storeZone = Zone{
	Name: "store", Title: "zone.store.name", Groups: []trace.Group{trace.GroupStore, trace.GroupWorker}, code: "Index.put",
	behind: []Struct{{"tools/cache/thread_safe_store.go", 257, "cache.threadSafeMap", []Field{
		{Name: "items", Type: "map[string]interface{}", of: noted("S")},
		{Name: "rv", Type: "string", of: valued(func(s *state.State) string { return strconv.Quote(s.StoreRV) })},
	}, nil}},
}

var indexZone = Zone{
	Name: "index", Title: "zone.index.none", Groups: []trace.Group{trace.GroupIndex}, code: "Index.join",
	behind: []Struct{{"tools/cache/thread_safe_store.go", 95, "cache.storeIndex", []Field{
		{Name: "indexers", Type: "Indexers", of: valued(indexers)},
		{Name: "indices", Type: "Indices", of: valued(func(s *state.State) string { return s.IndexView(true) })},
	}, nil}},
}

// indexers prints the name and the path of each index.
func indexers(s *state.State) string {
	var all []string
	for _, x := range s.Indexers {
		all = append(all, strings.TrimSuffix(x.Name+"="+x.Path, "="))
	}
	return "{" + strings.Join(all, " ") + "}"
}

var handlersZone = Zone{
	Name: "handlers", Title: "zone.handler.name", Groups: []trace.Group{trace.GroupHandler}, code: "Listener.Push",
	behind: []Struct{{"tools/cache/shared_informer.go", 1411, "cache.processorListener", []Field{
		{Name: "pendingNotifications", Type: "buffer.RingGrowing", of: ofEach(func(l *state.Listener) string { return strconv.Itoa(len(l.Ring())) })},
		{Name: "requestedResyncPeriod", Type: "time.Duration", of: ofEach(func(l *state.Listener) string { return state.Duration(requested(l)) })},
		{Name: "resyncPeriod", Type: "time.Duration", of: ofEach(func(l *state.Listener) string { return state.Duration(l.Period) })},
		{Name: "nextResync", Type: "time.Time", of: ofEach(func(l *state.Listener) string {
			if l.Period == 0 {
				return "–"
			}
			return state.Duration(l.Due)
		})},
	}, nil}},
}

// ofEach lists a value of each handler behind its name.
func ofEach(value func(*state.Listener) string) func(*state.State, Detail) string {
	return listed("  ", func(s *state.State, add func(string)) {
		for i := range s.Listeners {
			if l := &s.Listeners[i]; !l.Gone {
				add(l.Name + ":" + value(l))
			}
		}
	})
}

// requested is what client-go keeps as the period that was asked for: not the wish itself, but
// what it was made; only where the informer never resyncs it is not the period that is granted.
func requested(l *state.Listener) int64 {
	if l.Period == 0 && l.Asked > 0 {
		return max(l.Asked, 1e9) // minimumResyncPeriod
	}
	return l.Period
}
