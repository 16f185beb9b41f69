package instrument

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

func onEffect(name, arguments string) string {
	return on("hook.Program", fmt.Sprintf("Effect(%q, %s)", name, arguments))
}

// onLocked gives a call that changes nothing its place among the calls of other goroutines.
var onLocked = onEffect("locked", `""`)

var onInitial = onEffect("initial", `"", f.initialPopulationCount`)

// onItemChange reports that a cache.FIFO sets or deletes the item of a key, and whether it had one.
func onItemChange(change string) string {
	return "{ _, had := f.items[id]; " + onEffect("push", fmt.Sprintf("id, %q, obj, had", change)) + " }"
}

// onPassed reports that a filter lets a notification through. A filter can turn an update into another kind.
func onPassed(method string) rule {
	return rule{in: "FilteringResourceEventHandler.*|TypedFilteringResourceEventHandler.*", at: "r.Handler.On" + method + "()",
		before: on("hook.Program", fmt.Sprintf("Passed(r.Handler, %q)", method))}
}

const rateLimiters = "BucketRateLimiter.*|TypedBucketRateLimiter.*|ItemExponentialFailureRateLimiter.*|TypedItemExponentialFailureRateLimiter.*|" +
	"ItemFastSlowRateLimiter.*|TypedItemFastSlowRateLimiter.*|MaxOfRateLimiter.*|TypedMaxOfRateLimiter.*"

// programFiles are the further hooks of a build for a figure. They report each call with its arguments and results,
// and the changes of a store, a FIFO or a Reflector that belongs to no informer.
var programFiles = []file{
	{path: "util/workqueue/queue.go", rules: []rule{
		{in: "Type.*|Typed.*", callsOf: "q.hooks"},
		{in: "Type.Get|Typed.Get", at: "q.cond.Wait()", before: onEffect("blocked", `""`), after: onLocked},
		{in: "Type.*|Typed.*", at: "q.cond.L.Lock()", after: onLocked},
	}},
	{path: "util/workqueue/delaying_queue.go", rules: []rule{
		{in: "delayingType.*|pausableDelayingType.*", callsOf: "q.hooks"},
		{in: "delayingType.AddAfter", at: "q.metrics.retry()", after: "if hook.Program != nil { defer hook.Program.AwaitDelay(q.hooks, hookCall) }"},
	}},
	{path: "util/workqueue/rate_limiting_queue.go", rules: []rule{
		{in: "rateLimitingType.*|pausableRateLimitingType.*", callsOf: "q.hooks"},
	}},
	{path: "util/workqueue/default_rate_limiters.go", rules: []rule{
		{in: rateLimiters, callsOf: "r"},
		{in: "WithMaxWaitRateLimiter.*|TypedWithMaxWaitRateLimiter.*", callsOf: "w", optional: true},
	}},
	{path: "tools/cache/store.go", glue: "program", rules: []rule{
		{in: "cache.*", callsOf: "hookOwner(c)"},
	}},
	{path: "tools/cache/listers.go", optional: true, rules: []rule{
		{in: "ListAll", callsOf: "hookOwner(store)"},
		{in: "ListAllByNamespace", callsOf: "hookOwner(indexer)"},
		{in: "ListAll|ListAllByNamespace", before: "appendFn = hookListed(appendFn)"},
	}},
	{path: "tools/cache/thread_safe_store.go", rules: []rule{
		{in: "NewThreadSafeStore", at: "&threadSafeMap{}", wrap: "hook.ReportStructure($0, nil)"},
		{in: "threadSafeMap.*", callsOf: "hookOwner(c)"},
		{in: "threadSafeMap.*", at: "c.lock.Lock()|c.lock.RLock()", after: onLocked},
		{in: "threadSafeMap.*", at: "c.items[key] =", before: onEffect("put", "key, obj")},
		{in: "threadSafeMap.*", at: "delete(c.items)", before: onEffect("delete", "key")},
		{in: "threadSafeMap.Replace", at: "c.items =", before: onEffect("replace", `"", items`)},
		{in: updateKeys, at: "i.addKeyToIndex(key)", after: onEffect("index", "key, name, value")},
		{in: updateKeys, at: "i.deleteKeyFromIndex(key)", after: onEffect("unindex", "key, name, value")},
		{in: "storeIndex.getKeysFromIndex", at: "indexedValues =", after: onEffect("computed", `"", indexName, indexedValues`)},
	}},
	{path: "tools/cache/delta_fifo.go", rules: []rule{
		{in: "NewDeltaFIFOWithOptions", at: "&DeltaFIFO{}", wrap: "hook.ReportStructure($0, hookOwner(opts.KnownObjects))"},
		{in: "DeltaFIFO.*", callsOf: "f"},
		{in: "DeltaFIFO.*", at: "f.lock.Lock()|f.lock.RLock()", after: onLocked},
		{in: "DeltaFIFO.*", at: "dedupDeltas(newDeltas)",
			after: onEffect("push", "id, string(actionType), newDeltas.Newest().Object, len(newDeltas) == len(oldDeltas)")},
		{in: "DeltaFIFO.addIfNotPresent", at: "f.items[id] =", optional: true,
			before: "for _, d := range deltas { " + onEffect("push", "id, string(d.Type), d.Object, false") + " }"},
		{in: "DeltaFIFO.Replace", at: "f.initialPopulationCount =", after: onInitial},
		{in: "DeltaFIFO.Pop", at: "f.cond.Wait()", before: onEffect("blocked", `""`)},
		{in: "DeltaFIFO.Pop", at: "delete(f.items)", after: onEffect("pop", "id, item")},
	}},
	{path: "tools/cache/fifo.go", rules: []rule{
		{in: "NewFIFO", at: "&FIFO{}", wrap: "hook.ReportStructure($0, nil)"},
		{in: "FIFO.*", callsOf: "f"},
		{in: "FIFO.*", at: "f.lock.Lock()|f.lock.RLock()", after: onLocked},
		{in: "FIFO.*", at: "f.items[id] =", before: onItemChange("Added")},
		{in: "FIFO.Delete", at: "delete(f.items)", before: onItemChange("Deleted")},
		{in: "FIFO.Replace", at: "append(f.queue)", after: onEffect("push", `id, "Added", items[id], false`)},
		{in: "FIFO.Replace", at: "f.initialPopulationCount =", after: onInitial},
		{in: "FIFO.Pop", at: "f.cond.Wait()", before: onEffect("blocked", `""`)},
		{in: "FIFO.Pop", at: "delete(f.items)", after: onEffect("pop", "id, item")},
	}},
	{path: "tools/cache/the_real_fifo.go", optional: true, rules: []rule{
		{in: "NewRealFIFO|NewRealFIFOWithOptions", at: "&RealFIFO{}",
			wrap: "func(f *RealFIFO) *RealFIFO { return hook.ReportStructure(f, hookOwner(f.knownObjects)) }($0)"},
		{in: "RealFIFO.*", callsOf: "f"},
		{in: "RealFIFO.*", at: "f.lock.Lock()|f.lock.RLock()", after: onLocked},
		{in: "RealFIFO.addToItems_locked", at: "f.keyOf(obj)", wrap: "hookKey($0)"},
		{in: "RealFIFO.*", at: "append(f.items)", after: "{ d := f.items[len(f.items)-1]; " + onEffect("append", `"", string(d.Type), d.Object, false`) + " }"},
		{in: "RealFIFO.Replace", at: "f.initialPopulationCount =", after: onInitial},
		{in: "RealFIFO.*", at: "f.cond.Wait()", before: onEffect("blocked", `""`)},
		{in: "RealFIFO.Pop", at: "f.items =", after: onEffect("pop", `"", []Delta{item}`)},
		{in: "RealFIFO.PopBatch", at: "f.items =", only: "PopBatch", after: onEffect("pop", `"", deltas`)},
	}},
	{path: "tools/cache/reflector.go", rules: []rule{
		{in: "Reflector.Run|Reflector.RunWithContext|Reflector.ListAndWatch|Reflector.ListAndWatchWithContext", before: "defer hookReflector(r)()"},
	}},
	{path: "tools/cache/controller.go", rules: []rule{
		onPassed("Add"), onPassed("Update"), onPassed("Delete"),
		{in: "controller.Run|controller.RunWithContext", at: "NewReflectorWithOptions()", before: on("hook.Program", "ControllerRuns(c.config.Queue)")},
	}},
	{path: "tools/cache/testing/fake_controller_source.go", rules: []rule{
		{in: "FakeControllerSource.Change", at: "f.changes =", after: on("hook.Program", "Changed(string(e.Type), e.Object)")},
	}},
	// A figure cannot draw these structures, but it says that the program has them.
	{path: "tools/cache/heap.go", optional: true, rules: []rule{
		{in: "NewHeap", at: "&Heap{}", optional: true, wrap: "hook.ReportStructure($0, nil)"},
	}},
	{path: "tools/cache/expiration_cache.go", optional: true, rules: []rule{
		{in: "NewExpirationStore", at: "&ExpirationCache{}", optional: true, wrap: "hook.ReportStructure($0, nil)"},
	}},
	{path: "tools/cache/mutation_cache.go", optional: true, rules: []rule{
		{in: "NewIntegerResourceVersionMutationCache|NewIntegerResourceVersionMutationCacheWithOptions", at: "&mutationCache{}", optional: true,
			wrap: "hook.ReportStructure($0, nil)"},
	}},
}

// ForFigure returns the library with the hooks that a figure needs. Other builds lack them, so they cost a
// controller nothing. The recording gets the library's version, because Go does not tell it to a test.
func (l Library) ForFigure(version string) *Library {
	if l.Module != clientGoModule {
		return &l
	}
	l.figure, l.version, l.files = true, version, slices.Clone(l.files)
	for _, added := range programFiles {
		i := slices.IndexFunc(l.files, func(f file) bool { return f.path == added.path })
		if i < 0 {
			l.files = append(l.files, added)
		} else {
			l.files[i].rules = slices.Concat(l.files[i].rules, added.rules)
		}
	}
	return &l
}

// reportCalls makes an exported function report its call. It names the results, so that a deferred call can read
// them: a function literal around the body would change the program's stack traces.
func (s *source) reportCalls(body ast.Node, structure string) {
	for _, declaration := range s.file.Decls {
		f, ok := declaration.(*ast.FuncDecl)
		if !ok || f.Body != body || !f.Name.IsExported() {
			continue
		}
		arguments := []string{structure, fmt.Sprintf("%q", f.Name.Name)}
		for _, parameter := range f.Type.Params.List {
			for _, name := range parameter.Names {
				if name.Name != "_" {
					arguments = append(arguments, name.Name)
				}
			}
		}
		s.insert(body.Pos()+1, "defer hook.ReportCall("+strings.Join(arguments, ", ")+")("+strings.Join(s.resultPointers(f.Type.Results), ", ")+");")
	}
}

// resultPointers returns the address of each result, and names the results that have no name.
func (s *source) resultPointers(results *ast.FieldList) (pointers []string) {
	if results == nil {
		return nil
	}
	if !results.Opening.IsValid() {
		s.insert(results.Pos(), "(")
		s.insert(results.End(), ")")
	}
	for i, result := range results.List {
		for _, name := range result.Names {
			pointers = append(pointers, "&"+name.Name)
		}
		if result.Names == nil {
			name := fmt.Sprint("hookResult", i)
			s.insert(result.Pos(), name+" ")
			pointers = append(pointers, "&"+name)
		}
	}
	return pointers
}
