package rules

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// occurrencesOf returns one occurrence for each write.
func occurrencesOf(p *Pass, writes []analysis.WriteID) (list []analysis.Occurrence) {
	for _, id := range writes {
		o := analysis.Occurrence{Reconcile: p.Writes[id].Reconcile, Write: id}
		if o.Reconcile == 0 {
			o.Seq = p.Writes[id].Sent
		}
		list = append(list, o)
	}
	return list
}

// keysOf returns the keys of some occurrences, with repeats.
func keysOf(p *Pass, list []analysis.Occurrence) (keys []analysis.KeyID) {
	for _, o := range list {
		keys = append(keys, p.Reconciles[o.Reconcile].Key)
	}
	return keys
}

func pathsOf(changes []trace.Change) (paths []string) {
	for _, c := range changes[:min(len(changes), maxPaths)] {
		paths = append(paths, c.String())
	}
	return paths
}

// sectionOf returns the top-level field of a change, such as "status".
func sectionOf(c trace.Change) string {
	if len(c.Path) == 0 {
		return ""
	}
	return c.Path[0]
}

// most reports whether part is more than half of whole.
func most(part, whole int) bool { return part*2 > whole }

// timeArg returns the argument "time" of a message.
func timeArg(ns int64) []string { return []string{"time", explain.Duration(ns)} }

// grouped collects values by key, and keeps the keys in order of first appearance.
type grouped[K comparable, V any] struct {
	keys   []K
	values map[K][]V
}

func (g *grouped[K, V]) add(key K, value V) {
	if g.values == nil {
		g.values = map[K][]V{}
	}
	if g.values[key] == nil {
		g.keys = append(g.keys, key)
	}
	g.values[key] = append(g.values[key], value)
}

func (g *grouped[K, V]) all(yield func(K, []V) bool) {
	for _, key := range g.keys {
		if !yield(key, g.values[key]) {
			return
		}
	}
}
