package objectfields

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
)

// KnownValues are the values that a scenario's YAML can give an index. The zero value has none.
type KnownValues struct {
	sorted     []string
	splits     map[string]string // the results of SplitFor
	incomplete bool              // commands can give the index other values
}

// Add adds the values that one of the index's paths has in the objects.
func (k *KnownValues) Add(f Field, objects []*cluster.Object) {
	if f.setByCommands() {
		k.incomplete = true
		return
	}
	if k.splits == nil {
		k.splits = map[string]string{}
	}
	for _, o := range objects {
		values, _ := f.Read(o) // a map gives no value
		k.sorted = append(k.sorted, values...)
		if slices.ContainsFunc(values, func(v string) bool { return strings.Contains(v, ",") }) {
			parts, _ := f.Split().Values(content(o))
			for _, part := range parts {
				k.splits[part] = f.Split().Indexed()
			}
		}
	}
	slices.Sort(k.sorted)
	k.sorted = slices.Compact(k.sorted)
}

// Exclude reports whether the index can have some values, but never this one.
func (k *KnownValues) Exclude(value string) bool {
	_, found := slices.BinarySearch(k.sorted, value)
	return !found && !k.incomplete && len(k.sorted) > 0
}

// SplitFor returns the path that would find a value inside a comma-separated list, or "". k can be nil.
func (k *KnownValues) SplitFor(value string) string {
	if k == nil {
		return ""
	}
	return k.splits[value]
}

// String lists the first few values.
func (k *KnownValues) String() string {
	const most = 3
	if len(k.sorted) > most {
		return strings.Join(k.sorted[:most], ", ") + ", …"
	}
	return strings.Join(k.sorted, ", ")
}
