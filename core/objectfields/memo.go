package objectfields

import (
	"slices"

	"github.com/informerscope/informerscope/core/cluster"
)

// maxMemoBytes limits the contents that a memo holds.
const maxMemoBytes = 1 << 20

// memo remembers the values of one field by Content, which is equal for all replicas in the Live view.
type memo struct {
	values map[string][]string
	size   int
}

// read is like f.Read. The caller must not change the values.
func (m *memo) read(f Field, o *cluster.Object) ([]string, error) {
	if o.Content == "" || f.setByCommands() {
		return f.Read(o)
	}
	if values, ok := m.values[o.Content]; ok {
		return values, nil
	}
	values, err := f.Read(o)
	if err != nil {
		return nil, err
	}
	if m.values == nil || m.size > maxMemoBytes {
		*m = memo{values: map[string][]string{}}
	}
	values = slices.Clip(values)
	m.values[o.Content] = values
	m.size += len(o.Content)
	return values, nil
}
