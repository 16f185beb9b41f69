package redact

import (
	"bytes"
	"hash/maphash"
	"strings"
)

const (
	// maxObjectDepth limits the nesting that is read. A deeper value is masked as a whole.
	maxObjectDepth = 100
	// maxKnown limits the names, and the values without credentials, that a Masker remembers.
	maxKnown = 2048
)

// JSON masks the credentials in an API object, or in any other JSON value. The result is valid JSON with the same
// keys, in which a masked number is a string. It is data itself if nothing is masked. Data that is not JSON is
// masked as a text.
func (m *Masker) JSON(data []byte) []byte {
	if m == nil {
		return data
	}
	if m.start(); m.known == nil {
		m.known = &knownTexts{seed: m.seed, names: map[string]judgedName{}}
	}
	w := objectSearch{jsonText: jsonText{data: data}, known: m.known}
	end := w.value(w.skipSpace(0), objectPlace{})
	if w.isInvalid || w.skipSpace(end) < len(data) {
		return []byte(m.Text(string(data)))
	}
	if len(w.found) == 0 {
		return data
	}
	parts := merged(w.found)
	marks, size := make([]string, len(parts)), len(data)
	for i, part := range parts {
		if w.unquoted[part] {
			marks[i] = `"` + m.mark(string(data[part.from:part.to])) + `"`
		} else {
			marks[i] = m.mark(w.decoded(part))
		}
		size += len(marks[i]) - (part.to - part.from)
	}
	masked, done := make([]byte, 0, size), 0 // a cache can keep it, so it has no spare capacity
	for i, part := range parts {
		masked, done = append(append(masked, data[done:part.from]...), marks[i]...), part.to
	}
	return append(masked, data[done:]...)
}

// knownTexts remembers judgements, because the objects of a cluster repeat most of their names and values.
type knownTexts struct {
	seed     maphash.Seed
	names    map[string]judgedName
	harmless [maxKnown]uint64 // the hashes of values without credentials; a new one replaces an old one
}

type judgedName struct {
	text string
	own  sensitivity
}

func (k *knownTexts) judge(name []byte) judgedName {
	judged, isKnown := k.names[string(name)]
	if isKnown {
		return judged
	}
	judged.text = strings.TrimPrefix(string(name), "f:") // a field in managedFields
	judged.own = sensitivityOf(judged.text)
	if len(k.names) == maxKnown {
		clear(k.names)
	}
	if len(name) <= maxFieldName {
		k.names[string(name)] = judged
	}
	return judged
}

// search returns the credentials that a text has by itself.
func (k *knownTexts) search(text []byte) []extent {
	hash := maphash.Bytes(k.seed, text)
	if k.harmless[hash%maxKnown] == hash {
		return nil
	}
	s := newCredentialSearch(string(text))
	if s.scan(); len(s.found) == 0 {
		k.harmless[hash%maxKnown] = hash
	}
	return merged(s.found)
}

// objectSearch finds the credentials in a JSON value. Each method takes the position of a value, and returns the
// position after it.
type objectSearch struct {
	jsonText
	known    *knownTexts
	found    []extent
	unquoted map[extent]bool // those of found that are not inside a string
}

// objectPlace is the position of a value in an object.
type objectPlace struct {
	field Field
	list  Field  // of the list that the value is an item of, or zero
	top   string // the member of the root that leads to the value
	depth int
}

// identityMembers are the members of the metadata by which other objects and every screen refer to an object.
var identityMembers = newWordSet("name generateName namespace ownerReferences")

func (w *objectSearch) value(i int, at objectPlace) int {
	c := w.peek(i)
	isContainer := c == '{' || c == '['
	switch {
	case isContainer && at.depth >= maxObjectDepth:
		end := w.valueEnd(i)
		w.hideUnquoted(extent{i, end})
		return end
	case c == '{':
		return w.object(i, at)
	case c == '[':
		return w.list(i, at)
	}
	scalar := extent{i, w.valueEnd(i)}
	switch {
	case w.isInvalid:
	case at.field.own > referenceField && at.field.hides(w.decoded(w.content(scalar))):
		w.hideWithin(scalar, []extent{scalar}, 0)
	case c == '"':
		w.hideWithin(scalar, w.known.search(w.data[scalar.from:scalar.to]), scalar.from)
	}
	return scalar.to
}

func (w *objectSearch) object(start int, at objectPlace) int {
	var label objectLabel
	return w.members(start, func(key extent, value int) int {
		name := w.known.judge(w.name(key))
		inner := objectPlace{field: at.field.judgedMember(name.text, name.own), top: at.top, depth: at.depth + 1}
		switch {
		case at.depth == 0:
			inner.top = name.text
		case at.depth == 1 && at.top == "metadata" && identityMembers[name.text]:
			return w.valueEnd(value)
		}
		switch {
		// These members are sensitive because of the others in their object.
		case isValueMember(name.text):
			label.read(w, start)
			item := at.list.judgedItem(label.name.text, label.name.own)
			inner.field.own = max(inner.field.own, item.judgedMember(name.text, name.own).own)
		case name.text == "data":
			if label.read(w, start); label.isSecret {
				inner.field.own = contentField
			}
		case name.text == "stringData":
			inner.field.own = contentField
		// In managedFields, a key quotes the item of a list.
		case strings.HasPrefix(name.text, "v:") || strings.HasPrefix(name.text, "k:"):
			inner.field = at.field.Item("")
			w.quotedItem(key, inner.field)
		}
		return w.value(value, inner)
	})
}

// quotedItem searches a key such as "v:\"abc\"" or "k:{\"name\":\"abc\"}".
func (w *objectSearch) quotedItem(key extent, item Field) {
	w.hideWithin(key, w.known.search(w.data[key.from:key.to]), key.from)
	if item.own > referenceField {
		s := newCredentialSearch(string(w.data[key.from : key.to-1]))
		s.hideValue(len(`"v:`), item, 0)
		w.hideWithin(key, merged(s.found), key.from)
	}
}

func (w *objectSearch) list(start int, at objectPlace) int {
	// Only the status shows its arguments one by one. Elsewhere, a word such as python3 is no credential.
	if at.field.list == argumentList && at.top != "status" {
		at.field.list = 0
	}
	item := objectPlace{field: at.field.judgedItem("", ordinaryField), list: at.field, top: at.top, depth: at.depth + 1}
	item.field.named = ordinaryField // object judges the member "value" when it knows the item's name
	hasFlag := false
	end := w.items(start, func(i int) int {
		hasFlag = hasFlag || bytes.HasPrefix(w.data[i:], []byte(`"-`))
		return w.value(i, item)
	})
	if hasFlag && !w.isInvalid {
		w.commandLine(extent{start, end})
	}
	return end
}

// commandLine searches a list as a whole, because a flag or a program makes a later item a credential.
func (w *objectSearch) commandLine(list extent) {
	parts := w.known.search(w.data[list.from:list.to])
	if len(parts) == 0 {
		return
	}
	w.items(list.from, func(i int) int {
		item := extent{i, w.valueEnd(i)}
		for len(parts) > 0 && list.from+parts[0].to <= item.from {
			parts = parts[1:]
		}
		if isScalar := !isOneOf(w.data[i], "{["); isScalar {
			w.hideWithin(item, parts, list.from)
		}
		return item.to
	})
}

// hideWithin hides what a scalar has of some sorted parts, whose positions count from an offset. It keeps the JSON
// valid: a part never includes a quote, or half of an escape or of a character.
func (w *objectSearch) hideWithin(scalar extent, parts []extent, offset int) {
	content := w.content(scalar)
	i := content.from
	for _, part := range parts {
		from, to := max(part.from+offset, content.from), min(part.to+offset, content.to)
		switch {
		case from >= content.to:
			return
		case from >= to:
			continue
		case content == scalar:
			w.hideUnquoted(scalar)
			return
		}
		for i < content.to && w.characterEnd(i) <= from {
			i = w.characterEnd(i)
		}
		from = min(from, i)
		for i < to {
			i = w.characterEnd(i)
		}
		w.found = append(w.found, extent{from, min(i, content.to)})
	}
}

func (w *objectSearch) hideUnquoted(value extent) {
	if w.unquoted == nil {
		w.unquoted = map[extent]bool{}
	}
	w.found, w.unquoted[value] = append(w.found, value), true
}

// objectLabel holds the members that say what an object is.
type objectLabel struct {
	isRead, isSecret bool
	name             judgedName // the most sensitive one
}

// read reads the object at start, once. The path of a JSON patch counts as a name.
func (l *objectLabel) read(w *objectSearch, start int) {
	if l.isRead {
		return
	}
	l.isRead = true
	w.members(start, func(key extent, i int) int {
		value := extent{i, w.valueEnd(i)}
		if w.peek(i) != '"' || w.isInvalid {
			return value.to
		}
		switch member := string(w.name(key)); {
		case member == "kind":
			l.isSecret = string(w.name(value)) == "Secret"
		case isNameMember(member), member == "path":
			if name := w.known.judge(w.name(value)); l.name.text == "" || name.own > l.name.own {
				l.name = name
			}
		}
		return value.to
	})
}
