package frontmatter

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v2"
)

// readYAML returns the fields of a text, and whether YAML reads it as a mapping.
func readYAML(text string) (fields []field, isMapping bool) {
	first, isExact := decodeYAML(text, yaml.UnmarshalStrict)
	if isExact {
		return first, true
	}
	// Of a repeated key, the strict decoder keeps the first value, and the other one the last. Only these two resolve
	// aliases, and only the entries survive a syntax error.
	last, isMapping := decodeYAML(text, yaml.Unmarshal)
	return slices.Concat(first, readEntries(text), last), isMapping
}

// decodeYAML returns the fields that a decoder finds, with those of params first, and whether it has read everything.
func decodeYAML(text string, unmarshal func([]byte, any) error) (fields []field, isExact bool) {
	var top map[string]yamlValue
	isExact = unmarshal([]byte(text), &top) == nil && top != nil
	var nested []field
	for _, key := range slices.Sorted(maps.Keys(top)) {
		if strings.ContainsAny(key, "：=") { // in "title：Week 3: queues", YAML sees the wrong colon
			isExact = false
			continue
		}
		value := top[key]
		fields = append(fields, field{key: strings.ToLower(key), value: value.Value})
		if strings.EqualFold(key, params) {
			isExact = isExact && value.err == nil
			for _, inner := range slices.Sorted(maps.Keys(value.members)) {
				nested = append(nested, field{key: strings.ToLower(inner), value: Value(value.members[inner])})
			}
		}
	}
	return append(nested, fields...), isExact
}

// yamlLeaf is a value whose members are of no interest.
type yamlLeaf Value

// UnmarshalYAML implements yaml.Unmarshaler. Decoding into a string keeps a scalar's spelling, such as that of 1.10.
func (v *yamlLeaf) UnmarshalYAML(unmarshal func(any) error) error {
	v.IsCollection = unmarshal(&v.Text) != nil
	if items := []string(nil); v.IsCollection && unmarshal(&items) == nil && len(items) > 0 {
		v.Text = items[0]
	}
	return nil
}

// yamlValue is a top-level value.
type yamlValue struct {
	Value
	members map[string]yamlLeaf
	err     error // of members
}

// UnmarshalYAML implements yaml.Unmarshaler.
func (v *yamlValue) UnmarshalYAML(unmarshal func(any) error) error {
	v.err = unmarshal(&v.members)
	return (*yamlLeaf)(&v.Value).UnmarshalYAML(unmarshal)
}

// readEntries reads each entry of a text by itself, so that a mistake in one does not hide the others.
func readEntries(text string) []field { return entriesAt(0, text) }

func entriesAt(depth int, text string) (fields []field) {
	const maxDepth = 2 // a template around params
	for _, entry := range splitEntries(text) {
		if read, isExact := decodeYAML(entry, yaml.UnmarshalStrict); isExact {
			fields = append(fields, read...)
			continue
		}
		head, below, _ := strings.Cut(entry, "\n")
		f, hasKey := readTyped(head)
		if hasKey {
			fields = append(fields, f)
		}
		if hasOwnKeys := !hasKey || f.key == params; hasOwnKeys && depth < maxDepth {
			fields = append(fields, entriesAt(depth+1, below)...)
		}
	}
	return fields
}

// splitEntries cuts a text before each line that is indented no further than the entry above it.
func splitEntries(text string) (entries []string) {
	start, end, margin := -1, 0, 0
	for line := range strings.Lines(text) {
		content := strings.TrimLeft(line, " \t")
		indent := len(line) - len(content)
		isFiller := strings.TrimSpace(content) == "" || content[0] == '#'
		continues := start >= 0 && (indent > margin || strings.HasPrefix(content, "- "))
		if !isFiller && !continues {
			if start >= 0 {
				entries = append(entries, text[start:end])
			}
			start, margin = end, indent
		}
		end += len(line)
	}
	if start >= 0 {
		entries = append(entries, text[start:])
	}
	return entries
}

var (
	// typedField matches a key and its value, also after the tags of a template.
	typedField = regexp.MustCompile(`^\s*(?:\{[{%].*?[}%]\}\s*)*["']?([\w-]+)["']?\s*[:=：]\s*(.*)`)
	comment    = regexp.MustCompile(`(?:^|\s)#.*`)
	quoted     = regexp.MustCompile(`^(?:"(.*?)"|'(.*?)')\s*(?:#.*)?$`)
)

// readTyped reads a line that a parser has refused.
func readTyped(line string) (f field, ok bool) {
	m := typedField.FindStringSubmatch(strings.TrimSpace(line))
	if m == nil {
		return f, false
	}
	f.key = strings.ToLower(m[1])
	var pair map[string]string
	switch inQuotes := quoted.FindStringSubmatch(m[2]); {
	case yaml.Unmarshal([]byte("value: "+m[2]), &pair) == nil: // only the key or its colon was wrong
		f.value.Text = pair["value"]
	case inQuotes != nil:
		f.value.Text = inQuotes[1] + inQuotes[2]
	default:
		f.value.Text = strings.TrimSpace(comment.ReplaceAllString(m[2], ""))
	}
	return f, true
}
