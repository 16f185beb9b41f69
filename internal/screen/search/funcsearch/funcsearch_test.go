package funcsearch

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

func TestFind(t *testing.T) {
	for _, c := range []struct {
		query, first string
		leads        bool
	}{
		{"updateIndices", "storeIndex.updateSingleIndex", true},
		{"HandleDeltas", "processDeltas", true},
		{"DeltaFIFO.Replace", "DeltaFIFO.Replace", true},
		{"(*Typed[T]).Done()", "Typed.Done", true},
		{"queueActionLocked 源码", "DeltaFIFO.queueActionInternalLocked", true},
		{"realfifo的pop源代码分析", "RealFIFO.Pop", true},
		{"waitingloop", "delayingType.waitingLoop", true},
		{"client-go workqueue Add source", "Typed.Add", true},
		{"workqueue.Get", "Typed.Get", true},
		{"resync", "DeltaFIFO.Resync", false},
		{"why does AddAfter not fire", "delayingType.AddAfter", false},
		{"how do I add an index", "", false},
		{"run two workers", "", false},
		{"graceful shutdown", "", false},
		{"r.Get returns an old object", "", false},
		{"why does the cache not update", "", false},
		{"源码", "", false},
	} {
		r, first := Find(c.query), ""
		if len(r.Hits) > 0 {
			first = r.Hits[0].Func.Name
		}
		if first != c.first || r.Leads != c.leads {
			t.Errorf("%q finds %q, leads %t; want %q, %t", c.query, first, r.Leads, c.first, c.leads)
		}
	}
	for _, query := range []string{"cache update", "reflector list"} {
		if Find(query).Leads {
			t.Errorf("%q displaces the lessons", query)
		}
	}
}

func TestEveryNameFindsItsFunction(t *testing.T) {
	for _, f := range upstream.Funcs {
		for _, name := range f.Names() {
			for _, query := range []string{name, upstream.Short(name)} {
				if !slices.ContainsFunc(Find(query).Hits, func(hit Hit) bool { return hit.Func == f }) {
					t.Errorf("%q does not find %s", query, f.Name)
				}
			}
		}
	}
}

func TestMechanismsFindTheirFigures(t *testing.T) {
	for query, figure := range map[string]string{
		"AddIfNotPresent": "add-if-not-present", "cache.ErrRequeue 源码": "err-requeue", "emitDeltaTypeReplaced": "emit-replaced",
		"Replace without knownObjects": "replace-without-known", "delete an unknown key": "delete-unknown", "删除未知的 key": "delete-unknown",
		"KeyOf": "key-of", "DeltaFIFO.GetByKey": "key-of", "GetIndexers": "index-by-object", "Index": "index-by-object", "ErrFIFOClosed": "pop-waits",
		"NewListWatchFromClient": "list-watch", "WatchFunc": "list-watch", "WithCustomResyncConfig": "custom-resync", "custom resync period": "custom-resync",
	} {
		if !slices.ContainsFunc(Find(query).Hits, func(hit Hit) bool { return hit.Figure.ID == figure && hit.Func != nil }) {
			t.Errorf("%q does not find %s", query, figure)
		}
	}
}
