package oracle

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing/synctest"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/cache"
)

// structure is a DeltaFIFO or an Indexer whose methods are called directly.
type structure struct {
	target  any // fifo or store
	fifo    *cache.DeltaFIFO
	store   cache.Indexer
	isKnown bool     // store is the FIFO's knownObjects
	order   []string // in which knownObjects lists its keys

	pops   chan string // the result of a Pop that has returned
	popped map[string]cache.Deltas
}

// beginStructure reads: name= indexes= objects= known= replaced=.
func beginStructure(_ *wire, l line) (session, error) {
	s := &structure{isKnown: l.args["known"] == "true", pops: make(chan string, 1), popped: map[string]cache.Deltas{}}
	s.store = cache.NewIndexer(cache.DeletionHandlingMetaNamespaceKeyFunc, indexersOf(l))
	options := cache.DeltaFIFOOptions{EmitDeltaTypeReplaced: l.args["replaced"] == "true"}
	if s.isKnown {
		options.KnownObjects = s
	}
	s.fifo, s.target = cache.NewDeltaFIFOWithOptions(options), s.store
	if l.args["name"] == "DeltaFIFO" {
		s.target = s.fifo
	}
	return s, s.store.Replace(objectsOf(l), "")
}

// ListKeys returns the known keys in the requested order. client-go's own order is that of a map.
func (s *structure) ListKeys() []string {
	keys := s.store.ListKeys()
	slices.SortFunc(keys, func(a, b string) int { return slices.Index(s.order, a) - slices.Index(s.order, b) })
	return keys
}

func (s *structure) GetByKey(key string) (any, bool, error) { return s.store.GetByKey(key) }

func (s *structure) end() { s.fifo.Close() }

func indexersOf(l line) cache.Indexers {
	all := cache.Indexers{}
	for _, spec := range l.words("indexes") {
		name, values := indexOf(spec)
		all[name] = values
	}
	return all
}

// fromFields returns the object with that JSON.
func fromFields(fields string) any {
	o := &metav1.PartialObjectMetadata{}
	_ = json.Unmarshal([]byte(fields), o) // skips a field of another type
	setFields(o, decode(fields))
	return o
}

func objectsOf(l line) (objects []any) {
	for fields := range strings.Lines(l.args["objects"]) {
		objects = append(objects, fromFields(fields))
	}
	return objects
}

// do reads: verb= objects= key= order=, and what the method needs. It returns the method's results as text.
func (s *structure) do(l line) (result string, err error) {
	defer func() {
		if failure := recover(); failure != nil {
			result = fmt.Sprint("panic: ", failure)
		}
	}()
	s.order = l.words("order")
	method, arguments := l.args["verb"], objectsOf(l)
	switch method {
	case "Pop":
		return s.pop(l), nil
	case "ByIndex", "IndexKeys", "ListIndexFuncValues", "Index", "GetIndexers":
		query := lookup{Indexer: s.store}
		l.args["object"] = l.args["objects"]
		if result, err = query.do(l); result != "NoIndex" {
			result = set(query.found)
		}
		return result, err
	case "Replace":
		arguments = []any{arguments, ""}
	case "GetByKey":
		arguments = []any{l.args["key"]}
	case "AddIndexers":
		arguments = []any{indexersOf(l)}
	case "AddIfNotPresent":
		deltas := s.popped[l.args["key"]]
		if deltas == nil || l.args["fresh"] == "true" {
			deltas = cache.Deltas{{Type: cache.Added, Object: arguments[0]}}
		}
		arguments = []any{deltas}
	}
	return s.call(method, arguments)
}

// call calls a method by its name, because not every version has it.
func (s *structure) call(name string, arguments []any) (string, error) {
	method := reflect.ValueOf(s.target).MethodByName(name)
	if !method.IsValid() {
		return "", fmt.Errorf("this version has no %s", name)
	}
	var in []reflect.Value
	for _, argument := range arguments {
		in = append(in, reflect.ValueOf(argument))
	}
	out := method.Call(in)
	switch {
	case len(out) == 0:
		return "", nil
	case len(out) == 3 && !out[1].Bool():
		return "NotFound", nil
	}
	return resultText(out[0].Interface()), nil
}

// pop starts a Pop, unless it asks about one that waited.
func (s *structure) pop(l line) string {
	process := s.process
	if l.args["requeue"] == "true" {
		process = func(any, bool) error { return errRequeue() }
	}
	if l.args["resumed"] != "true" {
		go func() {
			deltas, err := s.fifo.Pop(process)
			if err != nil {
				s.pops <- resultText(err)
				return
			}
			key, _ := s.fifo.KeyOf(deltas)
			s.popped[key] = slices.Clone(deltas.(cache.Deltas))
			s.pops <- resultText(deltas)
		}()
	}
	synctest.Wait()
	if len(s.pops) == 0 {
		return "blocked"
	}
	return <-s.pops
}

func (s *structure) process(deltas any, _ bool) (err error) {
	for _, d := range deltas.(cache.Deltas) {
		if d.Type == cache.Deleted {
			err = errors.Join(err, s.store.Delete(d.Object))
		} else if s.isKnown {
			err = errors.Join(err, s.store.Update(d.Object))
		}
	}
	return err
}

func resultText(result any) string {
	var words []string
	switch v := result.(type) {
	case nil:
		return ""
	case error:
		if errors.Is(v, cache.ErrFIFOClosed) {
			return "ErrFIFOClosed"
		}
		if strings.Contains(v.Error(), "conflict") {
			return "conflict"
		}
	case metav1.Object:
		return keyOf(v) + "@" + v.GetResourceVersion()
	case cache.DeletedFinalStateUnknown:
		return "DFSU:" + resultText(v.Obj)
	case cache.Deltas:
		for _, d := range v {
			words = append(words, string(d.Type)+":"+resultText(d.Object))
		}
		return fmt.Sprint(words)
	case []string:
		return set(v)
	case []any:
		for _, o := range v {
			words = append(words, resultText(o))
		}
		return set(words)
	}
	return fmt.Sprint(result)
}

func (s *structure) view(name string) (string, bool) {
	switch name {
	case "S":
		return resultText(s.store.List()), true
	case "I":
		text, _ := entries(s.store)
		return text, true
	case "synced":
		return resultText(s.fifo.HasSynced()), true
	case "waits":
		return resultText(len(s.pops) == 0), true
	}
	fifo := reflect.ValueOf(s.fifo).Elem()
	items := *(*map[string]cache.Deltas)(fifo.FieldByName("items").Addr().UnsafePointer())
	var queue []string
	for _, key := range fifo.FieldByName("queue").Seq2() {
		queue = append(queue, resultText(items[key.String()]))
	}
	return fmt.Sprint(queue), true
}
