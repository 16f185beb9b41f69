package calls

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// LookupPrefix starts the ID of an index's value in a diagram. INDEX=VALUE follows.
const LookupPrefix = closeup.LookupPrefix

// Value is where a diagram shows a value of an index.
type Value struct {
	ID             string
	X0, Y0, X1, Y1 float64
}

// Values returns the index values of a diagram.
func Values(shapes []draw.Shape) (values []Value) {
	for _, s := range shapes {
		entry, isEntry := strings.CutPrefix(s.Part, "index ") // in the store view
		isTitle := s.ID == "" && s.Key == "" && len(s.Runs) > 0
		if isEntry && isTitle && strings.Contains(entry, "=") {
			s.ID = LookupPrefix + entry
		}
		if !strings.HasPrefix(s.ID, LookupPrefix) {
			continue
		}
		x0, y0, x1, y1 := s.Bounds()
		i := slices.IndexFunc(values, func(v Value) bool { return v.ID == s.ID })
		if i < 0 {
			values = append(values, Value{s.ID, x0, y0, x1, y1})
			continue
		}
		v := values[i]
		values[i] = Value{s.ID, min(v.X0, x0), min(v.Y0, y0), max(v.X1, x1), max(v.Y1, y1)}
	}
	return values
}

// Lookup returns the call of ByIndex for the ID of a value.
func Lookup(id string) Call {
	index, value, _ := strings.Cut(strings.TrimPrefix(id, LookupPrefix), "=")
	value = cmp.Or(value, `""`)
	return Call{Label: "ByIndex " + tell.Name(value), Commands: "ByIndex " + index + " " + value}
}

// lookup offers the value with the most keys, in the views that show the result.
func (o *offer) lookup() {
	entry, most := "", 1
	for _, e := range o.State.Index {
		if len(e.Keys) >= most {
			entry, most = e.Name, len(e.Keys)
		}
	}
	if entry != "" && (o.View == "index" || o.View == "store") {
		call := Lookup(entry)
		o.add(call.Label, call.Commands)
	}
}
