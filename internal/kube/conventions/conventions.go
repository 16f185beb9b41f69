// Package conventions reads API objects by the conventions of Kubernetes: whether an object is ready, which
// objects it refers to, and which part of its name is generated. It knows the built-in kinds and the general
// conventions, but no vendor's kinds. It does no I/O.
//
// Objects are valid, compact JSON, as package rawjson requires. Any field can have any type.
package conventions

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// maxDepth limits how many levels of a spec or a status are read.
const maxDepth = 32

// Ref names an object, in any version of its API.
type Ref struct{ Group, Kind, Namespace, Name string }

// IsCustom reports whether an API group belongs to someone other than the Kubernetes project.
func IsCustom(group string) bool {
	return strings.Contains(group, ".") && !strings.HasSuffix(group, ".k8s.io")
}

func groupOf(apiVersion string) string {
	return apiVersion[:max(strings.IndexByte(apiVersion, '/'), 0)]
}

// object holds the top-level fields of an API object.
type object struct {
	kind               string // with its group, such as "Deployment.apps" or "Pod"
	group              string
	meta, spec, status []byte
}

func split(raw []byte) (o object) {
	for m := range rawjson.Members(raw) {
		switch value := rawjson.Lookup(m.Value); string(m.Name()) {
		case "apiVersion":
			o.group = groupOf(rawjson.Text(value))
		case "kind":
			o.kind = rawjson.Text(value)
		case "metadata":
			o.meta = value
		case "spec":
			o.spec = value
		case "status":
			o.status = value
		}
	}
	if o.group != "" {
		o.kind += "." + o.group
	}
	return o
}

func list(value []byte, path ...string) [][]byte {
	return rawjson.Elements(rawjson.Lookup(value, path...))
}

func number(value []byte, path ...string) (n int64, ok bool) {
	digits := strings.TrimSuffix(rawjson.Text(value, path...), ".0") // some tools write every number as a float
	n, err := strconv.ParseInt(digits, 10, 64)
	return n, err == nil
}

// Time returns the time at a path, or the zero time.
func Time(value []byte, path ...string) time.Time {
	text := rawjson.Text(value, path...)
	at, err := time.Parse(time.RFC3339, text)
	if err != nil && text != "" {
		at, _ = time.Parse("2006-01-02T15:04:05Z0700", text) // operators in Java omit the colon
	}
	return at
}

// StatusManager returns the field manager that last wrote an object's status, or "".
func StatusManager(raw []byte) (manager string) {
	var latest time.Time
	for _, entry := range list(raw, "metadata", "managedFields") {
		if at := Time(entry, "time"); rawjson.Lookup(entry, "fieldsV1", "f:status") != nil && !at.Before(latest) {
			manager, latest = stringAt(entry, "manager"), at
		}
	}
	return manager
}

// words splits camelCase, SNAKE_CASE or a sentence into lower-case words.
func words(s string) (all []string) {
	for _, part := range strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) }) {
		isUpper := func(i int) bool { return 'A' <= part[i] && part[i] <= 'Z' }
		start := 0
		for i := 1; i < len(part); i++ {
			endsAcronym := i+1 < len(part) && !isUpper(i+1)
			if isUpper(i) && (!isUpper(i-1) || endsAcronym) {
				all = append(all, strings.ToLower(part[start:i]))
				start = i
			}
		}
		all = append(all, strings.ToLower(part[start:]))
	}
	return all
}

// vocabulary is a set of words.
type vocabulary []string

func wordsOf(list string) vocabulary { return strings.Fields(list) }

func (v vocabulary) has(word string) bool { return slices.Contains(v, word) }

func (v vocabulary) hasAny(words []string) bool { return slices.ContainsFunc(words, v.has) }

func (v vocabulary) hasLast(words []string) bool { return len(words) > 0 && v.has(words[len(words)-1]) }
