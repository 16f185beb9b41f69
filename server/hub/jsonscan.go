package hub

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"
)

// The functions in this file slice JSON without decoding or copying it. Their input must be
// valid and compact, which ParseObject ensures with json.Compact.

// member is one key and value of a JSON object. The key includes its quotes.
type member struct{ key, value []byte }

// name returns the decoded key.
func (m member) name() []byte { return unquote(m.key) }

// unquote decodes a JSON string. It returns any other value unchanged.
func unquote(value []byte) []byte {
	if !startsWith(value, '"') {
		return value
	}
	if bytes.IndexByte(value, '\\') < 0 {
		return value[1 : len(value)-1]
	}
	var s string
	_ = json.Unmarshal(value, &s) // the input is valid
	return []byte(s)
}

func startsWith(value []byte, c byte) bool { return len(value) > 0 && value[0] == c }

// valueLen returns the length of the key or value at the start of b.
func valueLen(b []byte) int {
	for i, depth := 0, 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			for i++; b[i] != '"'; i++ {
				if b[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth < 0 {
				return i
			}
		case ',', ':':
			if depth == 0 {
				return i
			}
		}
	}
	return len(b)
}

// members yields the members of an object, and nothing for any other value.
func members(object []byte) iter.Seq[member] {
	return func(yield func(member) bool) {
		if !startsWith(object, '{') {
			return
		}
		for rest := object[1:]; len(rest) > 1; {
			colon := valueLen(rest)
			end := colon + 1 + valueLen(rest[colon+1:])
			if !yield(member{rest[:colon], rest[colon+1 : end]}) {
				return
			}
			rest = rest[end+1:]
		}
	}
}

// elements returns the elements of an array.
func elements(array []byte) (all [][]byte) {
	for rest := array[1:]; len(rest) > 1; {
		end := valueLen(rest)
		all, rest = append(all, rest[:end]), rest[end+1:]
	}
	return all
}

// lookup returns the value at path, or nil if it is absent or null.
func lookup(value []byte, path ...string) []byte {
	if len(path) == 0 && string(value) != "null" {
		return value
	}
	for m := range members(value) {
		if string(m.name()) == path[0] {
			return lookup(m.value, path[1:]...)
		}
	}
	return nil
}

// rewrite returns a copy of object with sorted keys. Members named in replace get that value,
// or are removed if it is nil. The copy has no spare capacity, because it may be cached.
func rewrite(object []byte, replace map[string][]byte) []byte {
	var kept []member
	size := len("{}")
	for m := range members(object) {
		if value, ok := replace[string(m.name())]; ok {
			m.value = value
		}
		if m.value != nil {
			kept = append(kept, m)
			size += len(m.key) + len(m.value) + len(":,")
		}
	}
	slices.SortStableFunc(kept, func(a, b member) int { return bytes.Compare(a.name(), b.name()) })
	b := append(make([]byte, 0, size), '{')
	for i, m := range kept {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(append(append(b, m.key...), ':'), m.value...)
	}
	return append(b, '}')
}
