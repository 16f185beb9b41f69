// Package coursefile reads the course section of a lesson's files: the lesson's place in the course, its
// actions, its load and its search topics. docs/development/lessons.md describes the format.
package coursefile

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Marker is the line that starts the section. The section extends to the end of the file.
const Marker = "==== course"

// The kinds of entries. The last four are search topics.
const (
	Part     = "part"
	Core     = "core"
	Action   = "action"
	Load     = "load"
	Topic    = "topic"
	Symptom  = "symptom"
	Overview = "overview"
	Wrapper  = "wrapper"
)

var kinds = []string{Part, Core, Action, Load, Topic, Symptom, Overview, Wrapper}

// fieldsOf returns the keys that an entry of a kind can have.
func fieldsOf(kind string) []string {
	switch kind {
	case Part, Core:
		return []string{"order"}
	case Action:
		return []string{"at", "label", "commands", "caption", "subject", "assert"}
	case Load:
		return []string{"settings", "label"}
	}
	return []string{"order", "title", "steps", "terms", "names", "phrases", "error", "finding", "screen", "load-of", "answer", "partly", "told", "missing"}
}

// Entry is a line "kind: id" and the fields below it.
type Entry struct {
	Kind, ID string
	Line     int
	// Order sorts the entries of all lessons. Without an order field, it is the largest value.
	Order  int
	Fields []Field // except order
}

// Field is a line "key: value".
type Field struct {
	Key, Value string
	Line       int
}

// Get returns the value of the entry's first field with a key, or "".
func (e Entry) Get(key string) string {
	for _, f := range e.Fields {
		if f.Key == key {
			return f.Value
		}
	}
	return ""
}

// Section has the entries of one file, in their order in the file.
type Section []Entry

// Of returns the entries of some kinds.
func (s Section) Of(kinds ...string) (found Section) {
	for _, e := range s {
		if slices.Contains(kinds, e.Kind) {
			found = append(found, e)
		}
	}
	return found
}

// Find returns an entry, or the zero Entry.
func (s Section) Find(kind, id string) Entry {
	for _, e := range s {
		if e.Kind == kind && e.ID == id {
			return e
		}
	}
	return Entry{}
}

// ReadLine adds line number n to the section. It skips blank lines and comments.
func (s *Section) ReadLine(n int, line string) error {
	line = strings.TrimSpace(line)
	if line == "" || line[0] == '#' {
		return nil
	}
	key, value, ok := strings.Cut(line, ":")
	if !ok || strings.Contains(key, "：") {
		key, value, ok = strings.Cut(line, "：")
	}
	key, value = strings.ToLower(strings.TrimSpace(key)), strings.TrimSpace(value)
	switch {
	case !ok:
		return fmt.Errorf("%q is in the course section: move it above %s", line, Marker)
	case value == "":
		return fmt.Errorf("%s has no value", key)
	case slices.Contains(kinds, key):
		if s.Find(key, value).ID != "" {
			return fmt.Errorf("%s: %s is listed twice: remove one", key, value)
		}
		*s = append(*s, Entry{Kind: key, ID: value, Line: n, Order: math.MaxInt})
		return nil
	case len(*s) == 0:
		return fmt.Errorf("unknown key %q%s", key, suggest.Instead(key, kinds))
	}
	return (*s)[len(*s)-1].add(Field{key, value, n})
}

func (e *Entry) add(f Field) (err error) {
	if known := fieldsOf(e.Kind); !slices.Contains(known, f.Key) {
		return fmt.Errorf("unknown field %q%s", f.Key, suggest.Instead(f.Key, slices.Concat(known, kinds)))
	}
	if f.Key != "order" {
		e.Fields = append(e.Fields, f)
		return nil
	}
	if e.Order, err = strconv.Atoi(f.Value); err != nil {
		return fmt.Errorf("order %q: expected a whole number such as 42", f.Value)
	}
	return nil
}
