package objectpath

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

var null = []byte("null")

// rebuild returns a map or a list with each child replaced by edit's result, or removed if that is nil.
// It returns any other value unchanged.
func rebuild(value []byte, edit func(child) []byte) []byte {
	if !rawjson.StartsWith(value, '{') && !rawjson.StartsWith(value, '[') {
		return value
	}
	out := []byte{value[0]}
	for c := range children(value) {
		edited := edit(c)
		if edited == nil {
			continue
		}
		if len(out) > 1 {
			out = append(out, ',')
		}
		if c.name != nil {
			name, _ := json.Marshal(string(c.name)) // a string cannot fail
			out = append(append(out, name...), ':')
		}
		out = append(out, edited...)
	}
	return append(out, value[len(value)-1])
}

// Remove returns a copy of the object without the values at the path.
func (p Path) Remove(object []byte) []byte {
	if len(p.steps) == 0 {
		return nil
	}
	return rebuild(object, func(c child) []byte {
		if !p.steps[0].selects(c) {
			return c.value
		}
		return Path{steps: p.steps[1:]}.Remove(c.value)
	})
}
