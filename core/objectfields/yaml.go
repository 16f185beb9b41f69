package objectfields

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v2"

	"github.com/informerscope/informerscope/internal/text/pasted"
)

// YAMLError says why a text does not describe one object.
type YAMLError struct {
	Line          int // of the text, from 1
	Cause, Advice string
}

func (e *YAMLError) Error() string { return "invalid YAML: " + e.Cause + ": " + e.Advice }

// CheckYAML returns a *YAMLError if text cannot give an object its fields.
func CheckYAML(text string) error {
	_, err := decodeYAML(text)
	return err
}

// node decodes a YAML value. A scalar keeps its text, so that 1.10, 010 and no do not become 1.1, 8 and false.
type node struct{ value any }

// skipped decodes nothing.
type skipped string

func (skipped) UnmarshalYAML(func(any) error) error { return nil }

// UnmarshalText receives the quoted string "null", which the library does not pass to UnmarshalYAML.
func (n *node) UnmarshalText(text []byte) error {
	n.value = string(text)
	return nil
}

func (n *node) UnmarshalYAML(unmarshal func(any) error) error {
	var text string
	if unmarshal(&text) == nil {
		err := unmarshal(&n.value)
		if encoded, _ := json.Marshal(n.value); string(encoded) != text {
			n.value = text
		}
		return err
	}
	if isList := unmarshal(new([]skipped)) == nil; isList {
		var items []node
		err := unmarshal(&items)
		list := make([]any, len(items))
		for i, item := range items {
			list[i] = item.value
		}
		n.value = list
		return err
	}
	var members map[string]node
	err := unmarshal(&members)
	object := map[string]any{}
	for key, member := range members {
		object[key] = member.value
		if member.value == nil && strings.ContainsAny(key, ":：，") {
			err = joinedKey(key)
		}
	}
	n.value = object
	return err
}

// joinedKey is a key that includes its value, as in {app:web}.
type joinedKey string

func (k joinedKey) Error() string { return fmt.Sprintf("%q is read as one word", string(k)) }

const fieldAdvice = "write each field with an ASCII colon and a space, as in name: web"

// decodeYAML returns the fields of one object. An empty text has none.
func decodeYAML(text string) (map[string]any, error) {
	text = asTyped(text)
	if json.Valid([]byte(text)) {
		text = jsonEscape.ReplaceAllStringFunc(text, yamlEscape)
	}
	// Strict mode rejects a repeated key, but also one that overrides a merged key.
	unmerged := strings.ReplaceAll(text, "<<:", "<_:")
	first, second, err := decodeTwo(unmerged, true)
	if err == nil && unmerged != text {
		first, second, err = decodeTwo(text, false)
	}
	if err != nil {
		return nil, explain(err, text)
	}
	fields, isObject := first.value.(map[string]any)
	kind, _ := fields["kind"].(string)
	switch {
	case second.value != nil, strings.HasSuffix(kind, "List") && fields["items"] != nil:
		return nil, &YAMLError{1, "it has several objects", "put each object below its own command"}
	case !isObject && first.value != nil:
		return nil, &YAMLError{1, "it has no fields", fieldAdvice}
	}
	return fields, nil
}

// decodeTwo returns the first two documents of a text.
func decodeTwo(text string, strict bool) (first, second node, err error) {
	decoder := yaml.NewDecoder(strings.NewReader(text))
	decoder.SetStrict(strict)
	if err = decoder.Decode(&first); err == nil {
		err = decoder.Decode(&second)
	}
	if err == io.EOF {
		err = nil
	}
	return first, second, err
}

// yamlEscape rewrites JSON's escapes, because the library knows neither \/ nor surrogate pairs.
func yamlEscape(escapes string) string {
	var text string
	_ = json.Unmarshal([]byte(`"`+escapes+`"`), &text) // they come from valid JSON
	quoted := strconv.QuoteToASCII(text)
	return quoted[1 : len(quoted)-1]
}

var (
	errorLine    = regexp.MustCompile(`line (\d+): (.*)`)
	fullWidthKey = regexp.MustCompile(`^((?:- +)?[\w./-]+)：`)
	jsonEscape   = regexp.MustCompile(`(\\u....|\\.)+`)
	wideSpaces   = strings.NewReplacer("\u00a0", " ", "\u3000", " ")
	syntaxPrefix = regexp.MustCompile(`^[\p{Zs}-]*([\w./-]+:\p{Zs}+)?`)
)

// asTyped undoes what web pages and input methods do to indentation, and to the colon after a key.
// Values stay unchanged.
func asTyped(text string) string {
	var b strings.Builder
	var values pasted.Values
	for line := range strings.Lines(text) {
		content := strings.TrimLeft(line, " \u00a0\u3000")
		indent := wideSpaces.Replace(line[:len(line)-len(content)])
		if !values.Continues(indent + content) {
			content = syntaxPrefix.ReplaceAllStringFunc(content, wideSpaces.Replace)
			content = fullWidthKey.ReplaceAllString(content, "$1: ")
			values.Add(indent + content)
		}
		b.WriteString(indent + content)
	}
	return b.String()
}

// explain adds the line and a correction to an error of the library.
func explain(err error, text string) *YAMLError {
	if key, ok := errors.AsType[joinedKey](err); ok {
		before, _, _ := strings.Cut(text, string(key))
		return &YAMLError{min(1+strings.Count(before, "\n"), lineCount(text)), key.Error(), fieldAdvice}
	}
	e := &YAMLError{1, strings.TrimPrefix(err.Error(), "yaml: "), "put a value with special characters in quotes"}
	if m := errorLine.FindStringSubmatch(err.Error()); m != nil {
		e.Line, _ = strconv.Atoi(m[1])
		e.Cause = m[2]
	}
	if strings.Contains(e.Cause, "already set") {
		e.Advice = "remove one"
		return e
	}
	lines := strings.SplitAfter(text, "\n")
	e.Line = firstBadLine(lines, min(e.Line+1, lineCount(text)))
	line := lines[e.Line-1]
	count := func(s string) int { return strings.Count(line, s) }
	switch {
	case strings.HasPrefix(strings.TrimLeft(line, " "), "\t"):
		e.Advice = "indent with spaces instead of tabs"
	case strings.ContainsAny(line, "｛｝【】"), count("{")+count("[") > 0 && strings.ContainsAny(line, "，："):
		e.Advice = "replace the full-width punctuation with ASCII"
	case count("{")+count("[") != count("}")+count("]"), count(`"`)%2 == 1:
		e.Advice = "close each bracket and quote"
	case count(": ")+count(":\n") == 0:
		e.Advice = fieldAdvice
	case strings.Contains(e.Cause, "expected"), strings.Contains(e.Cause, "not allowed") && count(": ") < 2:
		e.Advice = "indent the fields of one map equally, and put a space after each colon"
	}
	return e
}

func lineCount(text string) int { return 1 + strings.Count(strings.TrimSuffix(text, "\n"), "\n") }

// firstBadLine returns the line after the longest valid beginning of a text that is invalid by the line last. The
// library reports where it gave up, which can be before or after the mistake.
func firstBadLine(lines []string, last int) int {
	const maxTries = 20
	for n := last; n > 0 && n > last-maxTries; n-- {
		if yaml.Unmarshal([]byte(strings.Join(lines[:n-1], "")), new(skipped)) == nil {
			return n
		}
	}
	return last
}
