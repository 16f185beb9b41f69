package funcsearch

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// mechanisms are the parts of client-go that have a figure, but are not listed functions. A method without a type is DeltaFIFO's.
var mechanisms = []struct {
	name           string
	spellings      string // other than name; in lower case, each without spaces and punctuation
	figure, method string
	step           int
}{
	{"AddIfNotPresent", "", "add-if-not-present", "Pop", 2},
	{"ErrRequeue", "", "err-requeue", "Pop", 2},
	{"ErrFIFOClosed", "", "pop-waits", "Pop", 4},
	{"EmitDeltaTypeReplaced", "", "emit-replaced", "Replace", 2},
	{"knownObjects", "", "deltafifo-replace", "Replace", 3},
	{"knownObjects", "", "replace-without-known", "Replace", 3},
	{"DeltaFIFO.Delete", "unknownkey 未知key 不存在key", "delete-unknown", "Delete", 4},
	{"DeltaFIFO.Get, GetByKey, List, ListKeys", "deltafifoget deltafifolist", "key-of", "KeyOf", 2},
	{"ListWatch", "listfunc watchfunc listerwatcher", "list-watch", "Reflector.watch", 2},
	{"WithCustomResyncConfig", "customresync 自定义resync", "custom-resync", "sharedInformerFactory.InformerFor", 2},
}

// findMechanisms returns the mechanisms that the words of a query mention.
func findMechanisms(words []string) (r Results) {
	query := strings.ToLower(strings.Join(words, ""))
	for _, m := range mechanisms {
		spellings := append(strings.Fields(m.spellings), strings.ToLower(m.name))
		if !slices.ContainsFunc(spellings, func(s string) bool { return strings.Contains(query, s) }) {
			continue
		}
		place := Place{Func: upstream.Named(state.LoneFIFO + "." + m.method), Engine: sim.StructureEngine(state.LoneFIFO), Queue: sim.ClientGoQueue, Step: m.step}
		if strings.Contains(m.method, ".") {
			place.Func, place.Engine = upstream.Named(m.method), sim.Newest()
		}
		place.Figure, _ = catalog.Find(m.figure)
		r.Hits = append(r.Hits, Hit{Place: place, Mechanism: m.name})
		r.Leads = r.Leads || slices.Contains(spellings, query)
	}
	return r
}
