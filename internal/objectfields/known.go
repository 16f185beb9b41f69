package objectfields

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
)

// KnownValues are the values that a scenario's YAML can give an index. The zero value has none.
type KnownValues struct {
	sorted     []string
	incomplete bool // commands can give the index other values
}

// Add adds the values that one of the index's paths has in the objects.
func (k *KnownValues) Add(f Field, objects []*cluster.Object) {
	if f.setByCommands() {
		k.incomplete = true
		return
	}
	for _, o := range objects {
		values, _ := f.Read(o) // a map gives no value
		k.sorted = append(k.sorted, values...)
	}
	slices.Sort(k.sorted)
	k.sorted = slices.Compact(k.sorted)
}

// Exclude reports whether the index can have some values, but never this one.
func (k *KnownValues) Exclude(value string) bool {
	_, found := slices.BinarySearch(k.sorted, value)
	return !found && !k.incomplete && len(k.sorted) > 0
}

// String lists the first few values.
func (k *KnownValues) String() string {
	const most = 3
	if len(k.sorted) > most {
		return strings.Join(k.sorted[:most], ", ") + ", …"
	}
	return strings.Join(k.sorted, ", ")
}
