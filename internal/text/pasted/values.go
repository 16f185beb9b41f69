package pasted

import "strings"

// Values tells the lines of YAML that continue a string from those that have syntax. The zero value is ready.
type Values struct {
	indent int // the least indentation of a line that continues the last value, or 0 if none can

	parent       string // the last key that opened a list or a map
	parentIndent int
	hasFields    bool // a key with a value has followed it
}

// Continues reports whether a line is part of a block scalar or of a wrapped value.
func (v *Values) Continues(line string) bool {
	return v.indent > 0 && len(line) >= v.indent && strings.TrimLeft(line[:v.indent], " ") == ""
}

// open notes a key whose value starts on the next line, unless the key is in a comment.
func (v *Values) open(key string, indent int) {
	if !strings.HasPrefix(key, "#") {
		v.parent, v.parentIndent, v.hasFields = key, indent, false
	}
}

// Add takes the next line for which Continues is false.
func (v *Values) Add(line string) {
	text := strings.TrimLeft(line, " ")
	if strings.TrimSpace(text) == "" {
		return
	}
	v.indent = len(line) - len(text)
	for strings.HasPrefix(text, "- ") {
		v.indent = len(line) - len(text) + 1
		text = strings.TrimLeft(text[1:], " ")
	}
	value := strings.TrimSpace(text)
	isQuoted := startsIn(value, `"'`) && !containsAny(value, `":`, "':")
	if key, after, hasKey := strings.Cut(value, ": "); hasKey && !isQuoted {
		v.indent = len(line) - len(text) + 1
		value = strings.TrimSpace(after)
		v.hasFields = v.hasFields || !startsIn(text, `#"'`)
		if startsIn(value, "#&") || value == "[" {
			v.open(key, len(line)-len(text))
		}
	} else if !isQuoted && strings.HasSuffix(value, ":") {
		v.open(value[:len(value)-1], len(line)-len(text))
		value = ""
	}
	if startsIn(value, "&!") {
		_, value, _ = strings.Cut(value, " ")
	}
	isEmpty := value == "" || value == "-" || text[0] == '#'
	if isEmpty || startsIn(value, "#{[}]") {
		v.indent = 0
	}
}
