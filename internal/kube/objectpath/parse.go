// Package objectpath reads the fields of an API object by kubectl's paths, such as
// .spec.containers[*].image. Objects are compact JSON.
//
// It implements the part of client-go's jsonpath that names fields, because that package can neither
// remove a field nor read an object without decoding all of it.
package objectpath

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// MaxLength is the length of the longest path, in bytes.
const MaxLength = 400

// Path selects values in an object. The zero Path selects the whole object.
type Path struct {
	steps  []step
	splits bool // see ParseIndexed
}

type stepKind uint8

const (
	field       stepKind = iota // .name
	everyMember                 // .*
	everyItem                   // [*]
	item                        // [0] or [-1]
	slice                       // [1:3] or [-2:]
	filter                      // [?(@.type=="Ready")]
)

type step struct {
	kind     stepKind
	name     string // of a field, the text of a slice, or the value that a filter compares with
	position int    // of an item, or where a slice starts; a negative one counts from the end
	end      int    // of a slice
	operand  Path   // of a filter
	operator string // of a filter, or "" if it asks whether the operand exists
	quoted   bool   // a filter's value is a string
}

// special lists the characters that a field's name must escape.
const special = `.[]{}()$@,=!*'"\`

var sliceSyntax = regexp.MustCompile(`^(-?\d{1,9})?:(-?\d{1,9})?$`)

// Parse reads a path. Like kubectl's custom columns, it also accepts {.spec.nodeName} and spec.nodeName.
// An error suggests a correction.
func Parse(text string) (Path, error) {
	if len(text) > MaxLength {
		return Path{}, fmt.Errorf("a path has %d characters; at most %d: make it shorter", len(text), MaxLength)
	}
	rest := unwrap(unwrap(unwrap(fullWidth.Replace(strings.TrimSpace(text)), "'", "'"), `"`, `"`), "{", "}")
	rest = "." + strings.TrimPrefix(strings.TrimPrefix(dotted(rest), "$"), ".")
	var p Path
	for rest != "" {
		var next step
		var err error
		switch rest[0] {
		case '.':
			next, rest, err = p.parseField(rest[1:])
		case '[':
			next, rest, err = p.parseBrackets(rest[1:])
		default:
			err = corrected(errors.New("expected a dot after ]"), p.String()+"."+rest)
		}
		if err != nil {
			return Path{}, fmt.Errorf(`path "%s": %w`, text, err)
		}
		p.steps = append(p.steps, next)
	}
	return p, nil
}

func unwrap(text, opening, closing string) string {
	if len(text) > 1 && strings.HasPrefix(text, opening) && strings.HasSuffix(text, closing) {
		return text[1 : len(text)-1]
	}
	return text
}

// corrected adds a suggestion to err. It does not use %q, which would double the backslashes.
func corrected(err error, path string) error {
	return fmt.Errorf(`%w (did you mean "%s"?)`, err, path)
}

// parseField reads the name after a dot. p is the path so far.
func (p Path) parseField(text string) (_ step, rest string, err error) {
	if rest, ok := strings.CutPrefix(text, "*"); ok && (rest == "" || rest[0] == '.' || rest[0] == '[') {
		return step{kind: everyMember}, rest, nil
	}
	if quoted, ok := strings.CutPrefix(text, `"`); ok {
		name, rest, _ := strings.Cut(quoted, `"`)
		return step{}, "", p.unquoted(name, rest)
	}
	var name strings.Builder
	escaped := false
	for i, r := range text {
		if !escaped && (r == '.' || r == '[') {
			rest = text[i:]
			break
		}
		switch {
		case r == '\\': // a path that was copied from a shell can have two
			escaped = true
			continue
		case unicode.IsSpace(r), unicode.IsControl(r), !escaped && strings.ContainsRune(special, r):
			return step{}, "", fmt.Errorf("unexpected character %q: expected a path such as .spec.containers[*].image", r)
		}
		name.WriteRune(r)
		escaped = false
	}
	switch {
	case name.Len() > 0:
		return step{kind: field, name: name.String()}, rest, nil
	case len(p.steps) == 0:
		return step{}, "", errors.New("a field name is missing: expected a path such as .spec.containers[*].image")
	}
	return step{}, "", corrected(errors.New("a field name is missing"), p.String()+rest)
}

// parseBrackets reads what follows a [. p is the path so far.
func (p Path) parseBrackets(text string) (_ step, rest string, err error) {
	inside, rest, closed := strings.Cut(text, "]")
	if end := strings.Index(text, ")]"); end >= 0 && strings.HasPrefix(text, "?(") { // a filter can have brackets
		inside, rest = text[:end+len(")")], text[end+len(")]"):]
	}
	if !closed {
		end := strings.IndexByte(text+".", '.')
		if parenthesis := strings.IndexByte(text, ')'); parenthesis >= 0 {
			end = parenthesis + 1
		}
		return step{}, "", corrected(errors.New("a ] is missing"), p.String()+"["+text[:end]+"]"+text[end:])
	}
	if position, err := strconv.Atoi(inside); err == nil {
		return step{kind: item, position: position}, rest, nil
	}
	if m := filterSyntax.FindStringSubmatch(inside); m != nil {
		s, err := parseFilter(m)
		return s, rest, err
	}
	switch {
	case inside == "*" || inside == ":":
		return step{kind: everyItem}, rest, nil
	case sliceSyntax.MatchString(inside):
		from, to, _ := strings.Cut(inside, ":")
		s := step{kind: slice, name: inside, end: math.MaxInt}
		s.position, _ = strconv.Atoi(from) // 0 if it is missing
		if to != "" {
			s.end, _ = strconv.Atoi(to)
		}
		return s, rest, nil
	case strings.HasPrefix(inside, "?"):
		return step{}, "", errors.New(`expected a filter with at most one comparison, as in [?(@.type=="Ready")]`)
	case strings.ContainsFunc(inside, unicode.IsLetter):
		return step{}, "", p.unquoted(strings.Trim(inside, `"'`), rest)
	}
	return step{}, "", corrected(errors.New("expected [*], a position or a filter"), p.String()+"[*]"+rest)
}

// unquoted returns the error for a key that is written as in jq or Go.
func (p Path) unquoted(name, rest string) error {
	key := step{kind: field, name: strings.ReplaceAll(name, `\`, "")}
	return corrected(errors.New("a key follows a dot, without quotes or brackets"), p.String()+key.String()+rest)
}

// String returns the path as kubectl reads it.
func (p Path) String() string {
	var b strings.Builder
	for _, s := range p.steps {
		b.WriteString(s.String())
	}
	return b.String()
}

func (s step) String() string {
	switch s.kind {
	case everyMember:
		return ".*"
	case everyItem:
		return "[*]"
	case item:
		return "[" + strconv.Itoa(s.position) + "]"
	case slice:
		return "[" + s.name + "]"
	case filter:
		value := s.name
		if s.quoted {
			value = `"` + value + `"`
		}
		return "[?(@" + s.operand.String() + s.operator + value + ")]"
	}
	text := []byte{'.'}
	for _, c := range []byte(s.name) {
		if strings.IndexByte(special, c) >= 0 {
			text = append(text, '\\')
		}
		text = append(text, c)
	}
	return string(text)
}

// Name returns the name of the last field in the path, such as "image".
func (p Path) Name() (name string) {
	for _, s := range p.steps {
		if s.kind == field {
			name = s.name
		}
	}
	return name
}

// Cut is like strings.Cut for a text that starts with a path. It skips a separator that is escaped or in brackets.
func Cut(text string, separator byte) (path, rest string, found bool) {
	depth := 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\':
			i++
		case c == '[':
			depth++
		case c == ']':
			depth--
		case c == separator && depth <= 0:
			return text[:i], text[i+1:], true
		}
	}
	return text, "", false
}
