// Package rawjson slices JSON without decoding or copying it. Its input must be valid and compact,
// which json.Compact ensures.
package rawjson

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"
)

// Member is one key and value of a JSON object. The key includes its quotes.
type Member struct{ key, Value []byte }

// Name returns the decoded key.
func (m Member) Name() []byte { return Unquote(m.key) }

// Unquote decodes a JSON string. It returns any other value unchanged.
func Unquote(value []byte) []byte {
	if !StartsWith(value, '"') {
		return value
	}
	if bytes.IndexByte(value, '\\') < 0 {
		return value[1 : len(value)-1]
	}
	var s string
	_ = json.Unmarshal(value, &s) // the input is valid
	return []byte(s)
}

// StartsWith reports whether c is the first byte of value, which tells its type.
func StartsWith(value []byte, c byte) bool { return len(value) > 0 && value[0] == c }

// valueLen returns the length of the key or value at the start of b.
func valueLen(b []byte) int {
	for i, depth := 0, 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			i = closingQuote(b, i)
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

// closingQuote returns the index of the end of the string that starts at b[i].
func closingQuote(b []byte, i int) int {
	for {
		next := bytes.IndexByte(b[i+1:], '"')
		if next < 0 {
			return len(b)
		}
		i += 1 + next
		escaped := false
		for j := i - 1; b[j] == '\\'; j-- {
			escaped = !escaped
		}
		if !escaped {
			return i
		}
	}
}

// Members yields the members of an object, and nothing for any other value.
func Members(object []byte) iter.Seq[Member] {
	return func(yield func(Member) bool) {
		if !StartsWith(object, '{') {
			return
		}
		for rest := object[1:]; len(rest) > 1; {
			colon := valueLen(rest)
			end := colon + 1 + valueLen(rest[colon+1:])
			if !yield(Member{rest[:colon], rest[colon+1 : end]}) {
				return
			}
			rest = rest[end+1:]
		}
	}
}

// Elements returns the elements of an array, and nothing for any other value.
func Elements(array []byte) (all [][]byte) {
	if !StartsWith(array, '[') {
		return nil
	}
	for rest := array[1:]; len(rest) > 1; {
		end := valueLen(rest)
		all, rest = append(all, rest[:end]), rest[end+1:]
	}
	return all
}

// Lookup returns the value at path, or nil if it is absent or null.
func Lookup(value []byte, path ...string) []byte {
	for _, name := range path {
		value = fromMember(value, name)
	}
	// Only the last value is measured. Those around it can be most of the object.
	if len(path) > 0 {
		value = value[:valueLen(value)]
	}
	if string(value) == "null" {
		return nil
	}
	return value
}

// fromMember takes text that starts with an object, and returns it from a member's value on, or nil.
func fromMember(text []byte, name string) []byte {
	if !StartsWith(text, '{') || StartsWith(text[1:], '}') {
		return nil
	}
	for isLast := false; !isLast; isLast = !StartsWith(text, ',') {
		key, rest := Next(text[1:])
		if len(rest) == 0 {
			break
		}
		if string(Unquote(key)) == name {
			return rest[1:]
		}
		_, text = Next(rest[1:])
	}
	return nil
}

// Rewrite returns a copy of object with sorted keys. Members named in replace get that value,
// or are removed if it is nil. The copy has no spare capacity, because it may be cached.
func Rewrite(object []byte, replace map[string][]byte) []byte {
	var kept []Member
	size := len("{}")
	for m := range Members(object) {
		if value, ok := replace[string(m.Name())]; ok {
			m.Value = value
		}
		if m.Value != nil {
			kept = append(kept, m)
			size += len(m.key) + len(m.Value) + len(":,")
		}
	}
	slices.SortStableFunc(kept, func(a, b Member) int { return bytes.Compare(a.Name(), b.Name()) })
	b := append(make([]byte, 0, size), '{')
	for i, m := range kept {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(append(append(b, m.key...), ':'), m.Value...)
	}
	return append(b, '}')
}

// Text returns the string at path, the literal of any other value, or "" if there is none.
func Text(value []byte, path ...string) string { return string(Unquote(Lookup(value, path...))) }

// Compact returns a compact copy of any data, or nil and false if it is not JSON.
func Compact(data []byte) ([]byte, bool) {
	var b bytes.Buffer
	if json.Compact(&b, data) != nil {
		return nil, false
	}
	return b.Bytes(), true
}

// IsCompact reports whether valid JSON has no white space outside its strings.
func IsCompact(valid []byte) bool {
	for i := 0; i < len(valid); i++ {
		if valid[i] == '"' {
			i = closingQuote(valid, i)
		} else if valid[i] <= ' ' {
			return false
		}
	}
	return true
}

// Next splits data after the key or value at its start.
func Next(data []byte) (value, rest []byte) {
	n := valueLen(data)
	return data[:n], data[n:]
}
