package engine

import (
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/trace"
)

// fieldIndex returns controller-runtime's name for the index of a field.
func fieldIndex(path string) string { return "field:" + path }

// addFieldIndex adds the index that the variant registers with IndexField, if any.
func (f *informer) addFieldIndex() {
	cache := f.e.variant.Cache(f.kind)
	path, shown := cache.Index, kubectlPath(cache.Index)
	if path == "" {
		return
	}
	values := func(o object) ([]string, error) { return cache.IndexValues(field(o, path)), nil }
	if cache.Splits {
		shown = "split(" + shown + ")"
	}
	_ = f.store.AddIndex(fieldIndex(path), values) // the store is new
	f.storeTap.Note(trace.IndexDeclare, 0, fieldIndex(path)+"="+shown, 0, 0)
}

// kubectlPath converts a script's path, such as labels.app, to .metadata.labels.app.
func kubectlPath(path string) string {
	switch section, key, _ := strings.Cut(path, "."); section {
	case "spec", "status", "data":
		return "." + path
	case "labels", "annotations":
		return ".metadata." + section + "." + strings.ReplaceAll(key, ".", `\.`)
	}
	return ".metadata." + path
}

// recordList records how the cache answered a List: from the field index, or by a scan.
func (f *informer) recordList(s *script.Stmt, value, filter string, items []object) {
	if !f.storeTap.On() {
		return
	}
	q := lookup.Query{Method: trace.LookupList, Selector: filter}
	r := lookup.Result{NoIndex: true, Examined: f.store.Len()}
	if s.Indexed {
		q = lookup.Query{Method: trace.LookupByIndex, Index: fieldIndex(s.Path), Value: value}
		r = lookup.Result{Examined: len(items)}
	}
	r.Found = make([]trace.Ref, len(items))
	for i, o := range items {
		r.Found[i].Key = f.storeTap.Intern(o.Name)
	}
	lookup.Record(f.storeTap, q, r)
}
