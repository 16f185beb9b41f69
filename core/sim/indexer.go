package sim

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim/internal/steplabel"
	"github.com/informerscope/informerscope/core/trace"
)

// indexer is the store of an informer or of a structure.
type indexer struct {
	index    *machine.Index[object]
	readers  []objectfields.Index // the indexes, and the paths that the transform tests
	storeTap trace.Tap
}

// openIndexer creates the store with the configured indexes.
func (f *indexer) openIndexer(w *World) error {
	f.storeTap = w.rec.AddPart("store", "store")
	f.index = machine.NewIndex(f.storeTap, objectMeta)
	for _, spec := range w.cfg.Indexes {
		if err := f.declare(spec); err != nil {
			return err
		}
	}
	return nil
}

// addIndexer calls AddIndexers, and sets the World's result.
func (f *indexer) addIndexer(w *World, spec string) {
	err := f.declare(spec)
	var failed machine.IndexError
	switch w.result = "added"; {
	case errors.As(err, &failed): // what is stored goes through it at once
		w.result = "panic"
		w.crash(failed.Key, failed.Error())
	case err != nil:
		w.result = "conflict"
	}
}

// CheckIndex says what is wrong with the text of an index.
func CheckIndex(spec string) error {
	_, err := objectfields.ParseIndex(spec)
	return err
}

// declare adds an index, and fills it from the stored objects.
func (f *indexer) declare(spec string) error {
	index, err := objectfields.ParseIndex(spec)
	if err != nil {
		return err
	}
	// trace: index.declare
	if err := f.index.AddIndex(index.Name, index.Func()); err != nil {
		return err
	}
	f.readers = append(f.readers, index)
	f.storeTap.Note(trace.IndexDeclare, 0, index.String(), 0, 0)
	return nil
}

func allowsIndex(w *World, c Command, _ badly) error {
	index, err := objectfields.ParseIndex(c.Text)
	if err != nil || w.Cluster() == nil {
		return err
	}
	return index.Check(slices.Concat(w.Cluster().All(resource), informerOf(w).index.List())...)
}

// allowsFields refuses a write if a path of an index or of the transform would end at a map.
func (f *indexer) allowsFields(c Command) error {
	if len(f.readers) == 0 {
		return nil
	}
	o := c.patch(*c.Object())
	for _, index := range f.readers {
		if err := index.Check(&o); err != nil {
			return err
		}
	}
	return nil
}

var (
	indexName  = Field{Name: "index", Usual: "byNode", Must: true}
	indexValue = Field{Name: "value", Usual: "n1", Must: true}

	lookupVerbs = []verb{
		lookupVerb("ByIndex", "return the cached objects under one value of an index", indexName, indexValue),
		lookupVerb("IndexKeys", "return the keys under one value of an index", indexName, indexValue),
		lookupVerb("ListIndexFuncValues", "return the values of an index", indexName),
		lookupVerb("Index", "return the cached objects that share an index value with an object", indexName, objectFields[0], objectFields[2], objectFields[4]),
		lookupVerb("GetIndexers", "return the index functions by name"),
		lookupVerb("List", "return the cached objects that match a label selector, as a lister does",
			Field{Name: "namespace", Before: "-n "}, Field{Name: "selector", Before: "-l ", Like: []string{"app=web", "app!=web"}}),
	}
)

func lookupVerb(name, help string, fields ...Field) verb {
	arguments := formText("", fields...)
	arguments.read = func(c *Command, words []string, _ func(string) error) error {
		needsValue := len(words) == 1 && len(fields) > 1 && fields[1].Must
		if needsValue && c.Times > 0 { // a value such as x86 is not a repeat count
			words = append(words, "x"+strconv.Itoa(c.Times))
			c.Times = 0
		}
		c.Text = strings.Join(words, " ")
		if _, err := lookup.Parse(name, c.Text); err != nil {
			return fmt.Errorf("sim: %s: %w", c, err)
		}
		_, err := c.Argument()
		return err
	}
	return verb{
		name: name, help: help, form: arguments, who: anybody, informer: true, late: true,
		called: func(c steplabel.Command, _ string) string { return query(name, c.Text).String() },
		allow: func(w *World, c Command, bad badly) error {
			if c.Actor != "" && w.worker(c.Actor) == nil {
				return w.noWorker(c, bad)
			}
			return informerOf(w).allowsLookup(c)
		},
		do: func(w *World, c Command) error { informerOf(w).find(w, c); return nil },
	}
}

func query(verb, arguments string) lookup.Query {
	q, _ := lookup.Parse(verb, arguments) // the parser and Do report the error
	return q
}

func (f *indexer) allowsLookup(c Command) error {
	q, err := lookup.Parse(c.Verb, c.Text)
	if err != nil || q.Method != trace.LookupObject {
		return err
	}
	argument, err := c.Argument()
	if values := f.index.IndexFunc(q.Index); err == nil && values != nil {
		if _, err = values(f.probe(argument)); err != nil {
			return fmt.Errorf("sim: %s: the index function fails: %w", c, err)
		}
		return f.allowsFields(argument)
	}
	return err
}

// probe returns the object to pass to Index: the cached one, if any, with the argument's fields.
func (f *indexer) probe(argument Command) object {
	base := argument.Object()
	if cached, ok := f.index.Get(base.Key()); ok {
		base = cached
	}
	o := argument.patch(*base)
	return &o
}

// find answers a lookup from the cache, sets the World's result and returns what it found.
func (f *indexer) find(w *World, c Command) []trace.Ref {
	q := query(c.Verb, c.Text)
	r := lookup.Result{NoIndex: f.index.IndexFunc(q.Index) == nil}
	var found []object
	switch q.Method {
	case trace.LookupValues:
		// trace: index.lookup values
		r.Values = len(f.index.IndexValues(q.Index))
	case trace.LookupKeys:
		// trace: index.lookup keys
		keys, _ := f.index.IndexKeys(q.Index, q.Value)
		for _, key := range keys {
			r.Found = append(r.Found, trace.Ref{Key: w.rec.Intern(key)})
		}
	case trace.LookupByIndex:
		// trace: index.lookup
		found, _ = f.index.ByIndex(q.Index, q.Value)
		r.Examined = len(found)
	case trace.LookupIndexers:
		// trace: index.lookup indexers
		r = lookup.Result{Values: len(f.index.Indices())}
	case trace.LookupObject:
		argument, _ := c.Argument() // allowsLookup reports this error and those below
		o := f.probe(argument)
		r.Key = w.rec.Intern(o.Key())
		if !r.NoIndex {
			r.Computed, _ = f.index.IndexFunc(q.Index)(o)
		}
		// trace: index.lookup object
		found, _ = f.index.Matches(q.Index, o)
		r.Examined = len(found)
	case trace.LookupList:
		found = f.list(q, &r)
	}
	for _, o := range found {
		r.Found = append(r.Found, trace.Ref{Key: w.rec.Intern(o.Key()), Object: cluster.Ref(w.rec, o)})
	}
	f.storeTap.Begin()
	lookup.Record(f.storeTap, q, r)
	// trace: index.result
	w.result = strconv.Itoa(r.Count())
	if r.NoIndex && q.Method != trace.LookupValues && q.Method != trace.LookupList {
		w.result = "NoIndex"
	}
	return r.Found
}

// list tests objects against a selector. For one namespace, it starts from the namespace index if there is one.
func (f *indexer) list(q lookup.Query, r *lookup.Result) []object {
	// trace: index.lookup list
	objects, err := f.index.Matches(lookup.NamespaceIndex, &cluster.Object{Namespace: q.Value})
	r.NoIndex = q.Value == "" || err != nil
	if r.NoIndex {
		// trace: index.lookup scan
		objects = f.index.List()
	}
	r.Examined = len(objects)
	return slices.DeleteFunc(objects, func(o object) bool {
		inNamespace := q.Value == "" || o.Namespace == q.Value
		return !inNamespace || !q.Matches(objectfields.Labels(o))
	})
}
