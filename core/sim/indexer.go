package sim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/sim/internal/steplabel"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/lookup"
	"github.com/informerscope/informerscope/internal/objectfields"
)

// CheckIndex says what is wrong with the text of an index.
func CheckIndex(spec string) error {
	_, err := objectfields.ParseIndex(spec)
	return err
}

// declare adds an index, and fills it from the stored objects.
func (f *informer) declare(spec string) error {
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
func (f *informer) allowsFields(c Command) error {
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
		lookupVerb("List", "return the cached objects that match a label selector, as a lister does",
			Field{Name: "namespace", Before: "-n "}, Field{Name: "selector", Before: "-l ", Like: []string{"app=web", "app!=web"}}),
	}
)

func lookupVerb(name, help string, fields ...Field) verb {
	arguments := formText("", fields...)
	arguments.read = func(c *Command, words []string, _ func(string) error) error {
		needsValue := len(words) == 1 && fields[len(fields)-1].Name == indexValue.Name
		if needsValue && c.Times > 0 { // a value such as x86 is not a repeat count
			words = append(words, "x"+strconv.Itoa(c.Times))
			c.Times = 0
		}
		c.Text = strings.Join(words, " ")
		if _, err := lookup.Parse(name, c.Text); err != nil {
			return fmt.Errorf("sim: %s: %w", c, err)
		}
		return nil
	}
	return verb{
		name: name, help: help, form: arguments, who: anybody, informer: true, late: true,
		called: func(c steplabel.Command, _ string) string { return query(name, c.Text).String() },
		allow: func(w *World, c Command, bad badly) error {
			if c.Actor != "" && w.worker(c.Actor) == nil {
				return w.noWorker(c, bad)
			}
			_, err := lookup.Parse(name, c.Text)
			return err
		},
		do: func(w *World, c Command) error { informerOf(w).find(query(name, c.Text)); return nil },
	}
}

func query(verb, arguments string) lookup.Query {
	q, _ := lookup.Parse(verb, arguments) // the parser and Do report the error
	return q
}

// find answers a query from the cache.
func (f *informer) find(q lookup.Query) {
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
			r.Found = append(r.Found, trace.Ref{Key: f.w.rec.Intern(key)})
		}
	case trace.LookupByIndex:
		// trace: index.lookup
		found, _ = f.index.ByIndex(q.Index, q.Value)
		r.Examined = len(found)
	case trace.LookupList:
		found = f.list(q, &r)
	}
	for _, o := range found {
		r.Found = append(r.Found, trace.Ref{Key: f.w.rec.Intern(o.Key()), Object: cluster.Ref(f.w.rec, o)})
	}
	f.storeTap.Begin()
	lookup.Record(f.storeTap, q, r)
	// trace: index.result
	f.w.result = strconv.Itoa(r.Count())
	if r.NoIndex && (q.Method == trace.LookupByIndex || q.Method == trace.LookupKeys) {
		f.w.result = "NoIndex"
	}
}

// list tests objects against a selector. For one namespace, it starts from the namespace index if there is one.
func (f *informer) list(q lookup.Query, r *lookup.Result) []object {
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
