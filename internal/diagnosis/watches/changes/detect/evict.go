package detect

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// evictRule warns of a Pod that is evicted, and then its replacement, and then that one's replacement too, at most 15
// minutes apart. Any DisruptionTarget condition is an eviction, so preemptions and taints count. An eviction from a
// cordoned Node is a drain, and does not count. The warning counts the evictions of all replicas.
//
// It is only a note if:
//   - Nodes are not watched, and the evictions can be drains of one Node after another (isUnwatched)
var evictRule = rule{ofFamily: findEvictions, keptAt: whole}

// VariantEvicted is a loop of evictions.
const VariantEvicted = "evicted"

func findEvictions(s *history.Store, f *history.Family) []candidate {
	if f.Evictions == nil {
		return nil
	}
	c := describeFamily(KindRecreate, VariantEvicted, f, f.Evicted)
	last := f.Evictions.Last().Life
	if last.Prefix != "" {
		c.Subject.Name = last.Prefix + "*"
	}
	c.Cause = last.Eviction
	if node := (history.Ref{Kind: "Node", Name: last.Node}); !s.IsWatched(node) && canBeDrains(f.Evictions) {
		c.Unwatched = []history.Ref{node}
	}
	return []candidate{c}
}

// canBeDrains is false if a replacement ran on the same Node, or was evicted from an earlier Node within 90 seconds.
func canBeDrains(evictions history.Run) bool {
	var nodes []string
	for i, c := range evictions[1:] {
		previous := evictions[i]
		nodes = append(nodes, previous.Life.Node)
		returned := slices.Contains(nodes, c.Life.Node) && c.At.Sub(previous.At) <= maxRepeatPace
		if returned || c.Life.Node == previous.Life.Node {
			return false
		}
	}
	return true
}
