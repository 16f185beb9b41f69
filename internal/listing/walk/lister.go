package walk

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// lookUp adds a query of the store.
func (w storeWalk) lookUp() {
	query, result := w.peek(0), w.peek(1)
	if result.Op != trace.IndexResult {
		return
	}
	entry := w.s.Text(query.Val)
	index, value, _ := strings.Cut(entry, "=")
	found := w.s.Recorder().Refs(&result)
	hasIndex := query.After&trace.LookupNoIndex == 0
	values := []string{"index", index, "value", visible(value), "keys", w.refNames(found), "count", decimal(query.B)}
	switch query.Before {
	case trace.LookupValues:
		w.whole("threadSafeMap.ListIndexFuncValues", 0, "496 497 499!!", values...)
	case trace.LookupIndexers:
		var names []string
		for _, x := range w.s.Indexers {
			names = append(names, x.Name)
		}
		w.whole("threadSafeMap.GetIndexers", 0, "503!!", "names", listed(names))
	case trace.LookupObject:
		w.indexByObject(query, found, append(values, "key", w.s.Name(query.Key)))
	case trace.LookupKeys:
		w.enter("threadSafeMap.IndexKeys", 0).Leads = true
		if w.keysByIndex("485 486 488", hasIndex, values) {
			w.either(hasIndex, "489- 492*", "489+* 490")
			w.leave()
		}
	case trace.LookupByIndex:
		w.enter("threadSafeMap.ByIndex", 0).Leads = true
		if !w.keysByIndex("467 468 470", hasIndex, values) {
			return
		}
		if w.either(hasIndex, "471- 474", "471+* 472") {
			w.forEach(found, "475/next 476*")
			w.run("475/end 479")
		}
		w.leave()
	default:
		w.enter("ListAllByNamespace", 0)
		w.run("62-", values...)
		w.listByNamespace(value, hasIndex, found, w.s.Text(result.Val))
		w.leave()
	}
}

// indexByObject adds Index and getKeysFromIndex.
func (w storeWalk) indexByObject(query trace.Event, found []trace.Ref, values []string) {
	w.enter("threadSafeMap.Index", 0)
	w.run("424 425 427", values...)
	if query.After&trace.LookupNoIndex != 0 {
		w.whole("storeIndex.getKeysFromIndex", 0, "107 108+* 109!!", values...)
		w.returns("428+* 429")
		return
	}
	if w.endsAfterMutation() {
		return
	}
	w.enter("storeIndex.getKeysFromIndex", 0)
	index, lines, hasValues := strings.Cut(w.s.Text(query.Val), "=")
	var computed []string
	if hasValues {
		computed = strings.Split(lines, "\n")
	}
	w.set(values...)
	w.run("107 108- 112* 113- 116 118", "values", listed(computed))
	if !w.either(len(computed) == 1, "119+ 122", "119- 126") {
		for _, value := range computed {
			w.run("127/next", "value", visible(value))
			for _, key := range w.entryKeys(index + "=" + value) {
				w.run("128/next 129", "key", w.s.Name(key))
			}
			w.run("128/end")
		}
		w.run("127/end")
	}
	w.returns("134!!")
	w.run("428- 432")
	w.forEach(found, "433/next 434*")
	w.returns("433/end 436")
}

// keysByIndex adds a caller's path and getKeysByIndex. It reports whether client-go finds the simulator's keys.
func (w storeWalk) keysByIndex(path string, hasIndex bool, values []string) bool {
	w.run(path, values...)
	if hasIndex && w.endsAfterMutation() {
		return false
	}
	w.enter("storeIndex.getKeysByIndex", 0)
	w.set(values...)
	w.either(hasIndex, "138 139- 143 144!!", "138 139+* 140!!")
	w.leave()
	return true
}

// endsAfterMutation ends a lookup at the latest line if client-go's index can differ from the simulator's.
func (w storeWalk) endsAfterMutation() bool {
	if w.wasMutated() {
		w.call().Remark = "index-after-mutation"
		w.cause(trace.IndexResult)
	}
	return w.wasMutated()
}

func (w storeWalk) listByNamespace(namespace string, hasIndex bool, found []trace.Ref, selector string) {
	switch {
	case namespace == "":
		w.run("66+ 67")
		w.enter("ListAll", 0)
		w.run("35- 39", "all", strconv.FormatBool(selector == ""), "keys", w.refNames(found), "selector", selector)
		if selector == "" {
			w.forEach(found, "40/next 41+ 44* 45")
		} else {
			w.filter(w.storedRefs(), found, "40/next 41- 47 48- 51+* 52", "40/next 41- 47 48- 51-")
		}
		w.returns("40/end 55!!")
	case !hasIndex:
		w.run("66- 70 71+* 78")
		w.filter(w.storedRefs(), found, "79/next 80 81- 84+ 85", "79/next 80 81- 84-")
		w.run("79/end 89!!")
	default:
		var examined []trace.Ref
		for _, key := range w.entryKeys("namespace=" + namespace) {
			examined = append(examined, trace.Ref{Key: key})
		}
		w.run("66- 70!!/found 71- 92", "examined", w.refNames(examined), "selector", selector)
		if selector == "" {
			w.forEach(found, "93/next 94+ 97 98")
		} else {
			w.filter(examined, found, "93/next 94- 100 101- 104+ 105", "93/next 94- 100 101- 104-")
		}
		w.run("93/end 109")
	}
}

// filter runs one of two paths for each examined object.
func (w storeWalk) filter(examined, found []trace.Ref, match, mismatch string) {
	matches := keySet(found)
	for _, ref := range examined {
		w.set("key", w.s.Name(ref.Key))
		w.either(matches[ref.Key], match, mismatch)
	}
}

func (w storeWalk) listerGet(e trace.Event) {
	key := w.s.Text(e.Key)
	w.enter("ResourceIndexer.Get", e.Key)
	w.set("full", key, "rv", decimal(e.RV()))
	w.either(strings.Contains(key, "/"), "58 59- 62", "58 59+ 60")
	w.either(e.Val != 0, "64! 65- 68- 71", "64! 65- 68+* 69")
	w.leave()
}
