package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// maxValues is how many values of one index are drawn, besides the pinned ones.
const maxValues = 12

// searched is how many events of a step are searched for changed entries.
const searched = 64

// shownIndex is an index with the entries to draw.
type shownIndex struct {
	state.Indexer
	Total   int             // entries
	Entries []state.Posting // the first ones in alphabetical order, and the pinned ones
	Pinned  []state.Posting
}

// collectIndexes returns every index of s. It pins the entry with the given name, and the first entries of some keys.
func collectIndexes(s *state.State, entry string, keys []trace.ID) []shownIndex {
	const entriesPerKey = 3
	byName := func(a, b state.Posting) int { return strings.Compare(a.Name, b.Name) }
	all := make([]shownIndex, len(s.Indexers))
	for i, indexer := range s.Indexers {
		in := shownIndex{Indexer: indexer}
		prefix := in.Name + "="
		for _, p := range s.Index {
			if !strings.HasPrefix(p.Name, prefix) {
				continue
			}
			in.Total++
			hasKey := slices.ContainsFunc(keys, func(key trace.ID) bool { return slices.Contains(p.Keys, key) })
			if p.Name == entry || hasKey && len(in.Pinned) < max(len(keys), entriesPerKey) {
				in.Pinned = append(in.Pinned, p)
			} else if len(in.Entries) < maxValues || p.Name < in.Entries[maxValues-1].Name {
				at, _ := slices.BinarySearchFunc(in.Entries, p, byName)
				in.Entries = slices.Insert(in.Entries, at, p)
				in.Entries = in.Entries[:min(len(in.Entries), maxValues)]
			}
		}
		in.Entries = append(in.Entries, in.Pinned...)
		listsort.Stable(in.Entries, byName)
		all[i] = in
	}
	return all
}

// deletedEntry returns the first entry of an index that lost its last key in the events, with that key.
func deletedEntry(s *state.State, events []trace.Event, index string) (entry string, key trace.ID) {
	for _, e := range events[:min(len(events), searched)] {
		if e.Op != trace.IndexDel {
			continue
		}
		entry = s.Text(e.Val)
		exists := slices.ContainsFunc(s.Index, func(p state.Posting) bool { return p.Name == entry })
		if strings.HasPrefix(entry, index+"=") && !exists {
			return entry, e.Key
		}
	}
	return "", 0
}

// fieldNote returns a key's values in the first index that its card does not otherwise explain, such as
// "image: envoy:1.31, nginx:1.27". It returns "" if there are none.
func fieldNote(s *state.State, key trace.ID, say func(key string, args ...string) string) string {
	for _, indexer := range s.Indexers {
		if isOnCard(indexer.Path) {
			continue
		}
		var values []string
		for _, p := range s.Index {
			if name, value, _ := strings.Cut(p.Name, "="); name == indexer.Name && slices.Contains(p.Keys, key) {
				values = append(values, cmp.Or(value, `""`))
			}
		}
		if values != nil {
			slices.Sort(values)
			return indexer.Name + ": " + briefValues(values, say)
		}
	}
	return ""
}

// briefValues joins values for a card, or counts them if that would be too long.
func briefValues(values []string, say func(key string, args ...string) string) string {
	if len(values) == 1 {
		return new(diagram.Names).Label(values[0])
	}
	if text := strings.Join(values, ", "); len(text) <= diagram.LongestName {
		return text
	}
	return say("diagram.values", "n", draw.Number(len(values)))
}

// movedToEntry reports whether the events put a key that was already stored in before into an entry.
func movedToEntry(before *state.State, events []trace.Event, entry string, key trace.ID) bool {
	for _, e := range events[:min(len(events), searched)] {
		if e.Op == trace.IndexAdd && e.Key == key && before.Text(e.Val) == entry {
			_, wasStored := before.Store.Get(key)
			return wasStored
		}
	}
	return false
}

// isOnCard reports whether the paths of an index read only an object's key and node, or are unknown.
func isOnCard(paths string) bool {
	for path := range strings.SplitSeq(paths, ",") {
		switch strings.TrimSuffix(path, "!") {
		case "", ".metadata.name", ".metadata.namespace", ".spec.nodeName":
		default:
			return false
		}
	}
	return true
}
