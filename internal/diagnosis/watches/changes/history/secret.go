package history

import (
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// hiddenValue stands for the value of a Secret's key.
var hiddenValue = []byte(redact.Hidden)

// secretMaps are the maps of a Secret that ParseObject drops.
var secretMaps = [][]string{{"data"}, {"stringData"}, {"metadata", "annotations"}}

// secretEdits returns what managedFields says about a Secret's keys: which were set, removed, or taken over
// by another manager. It says nothing about a value that its owner changed.
func secretEdits(before, after []entry) (edits []edit) {
	if len(before) == 0 || len(after) == 0 { // someone cleared managedFields, or started them
		return nil
	}
	for _, names := range secretMaps {
		old, now := keyOwners(before, names), keyOwners(after, names)
		all := maps.Clone(old)
		maps.Copy(all, now)
		for _, key := range slices.Sorted(maps.Keys(all)) {
			e := edit{before: hiddenValue, after: hiddenValue}
			switch {
			case old[key] == nil:
				e.before = nil
			case now[key] == nil:
				e.after = nil
			case slices.Contains(now[key], old[key][0]), slices.Contains(old[key], now[key][0]):
				continue // an owner stays, so nobody overwrote its value
			default:
				e.opaque = true
			}
			for _, name := range append(slices.Clip(names), key) {
				e.path = append(e.path, segment{name: name})
			}
			edits = append(edits, e)
		}
	}
	return edits[:min(len(edits), maxEdits)]
}

// keyOwners returns the managers of each key in the map at a path.
func keyOwners(entries []entry, path []string) map[string][]string {
	owners := map[string][]string{}
	for _, e := range entries {
		set := e.fields
		for _, name := range path {
			set = rawjson.Lookup(set, "f:"+name)
		}
		for m := range rawjson.Members(set) {
			if key, ok := strings.CutPrefix(string(m.Name()), "f:"); ok && key != lastApplied {
				owners[key] = append(owners[key], e.manager)
			}
		}
	}
	return owners
}
