package anonymise

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// A policy decides what an API object keeps. A Resource keeps the values that the API defines, such as
// quantities. An Anonymiser keeps what the findings of a watch need, such as managers and the prefixes of names.
// Each hides something that the other keeps, so a rule of one is not safe to copy to the other.
type policy interface {
	// member adds the anonymised member of the JSON object at a location to masked, or drops it.
	member(masked map[string]any, at location, key string, v any)
	keepsNumber(at location) bool
	number(original string) int64
	text(at location, s string) string
}

// location says where in an object a value is.
type location struct {
	parent, field string
	private       bool // below a key that is not API vocabulary, where a Resource keeps no value
}

func (at location) below(key string) location {
	return location{parent: at.field, field: key, private: at.private}
}

// maskJSON returns an anonymised copy of the JSON at a location.
func maskJSON(p policy, at location, raw []byte) ([]byte, error) {
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.UseNumber()
	var v any
	if err := dec.Decode(&v); err != nil {
		return nil, err
	}
	return json.Marshal(mask(p, at, v))
}

// mask passes every key, string and number through a policy. It keeps the structure and booleans.
func mask(p policy, at location, v any) any {
	switch v := v.(type) {
	case map[string]any:
		masked := make(map[string]any, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) {
			p.member(masked, at, key, v[key])
		}
		return masked
	case []any:
		for i := range v {
			v[i] = mask(p, at, v[i])
		}
	case json.Number:
		if !p.keepsNumber(at) {
			return p.number(string(v))
		}
	case string:
		return p.text(at, v)
	}
	return v
}
