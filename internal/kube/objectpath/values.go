package objectpath

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// MapError says that a path ends at a map, which has no single value.
type MapError struct {
	Path string
	Keys []string // sorted and not empty
	Hint string   // the error suggests the key that is most similar to this word
}

func (e *MapError) Error() string {
	example := e.PathTo(e.Keys[0])
	if similar := suggest.Nearest(e.Hint, e.Keys, 1); len(similar) > 0 {
		example = e.PathTo(similar[0])
	}
	return fmt.Sprintf("%s is a map with the keys %s: add one of them, as in %s", e.Path, strings.Join(e.Keys, ", "), example)
}

// child is a member of a map, or an item of a list.
type child struct {
	name            []byte // nil for an item
	position, count int    // of an item and its list
	value           []byte
}

// isBefore compares an item's position with one that counts from the end if it is negative.
func (c child) isBefore(position int) bool {
	if position < 0 {
		position += c.count
	}
	return c.position < position
}

func children(value []byte) iter.Seq[child] {
	return func(yield func(child) bool) {
		for m := range rawjson.Members(value) {
			if !yield(child{name: m.Name(), value: m.Value}) {
				return
			}
		}
		items := rawjson.Elements(value)
		for i, value := range items {
			if !yield(child{position: i, count: len(items), value: value}) {
				return
			}
		}
	}
}

func (s step) selects(c child) bool {
	switch {
	case s.kind == everyMember:
		return true
	case s.kind == field:
		return string(c.name) == s.name
	case c.name != nil:
		return false
	case s.kind == item:
		return s.position == c.position || s.position == c.position-c.count
	case s.kind == filter:
		return s.accepts(c.value)
	case s.kind == slice:
		return !c.isBefore(s.position) && c.isBefore(s.end)
	}
	return true
}

// find appends the JSON values that steps select in value.
func find(found [][]byte, value []byte, steps []step) [][]byte {
	if len(steps) == 0 {
		return append(found, value)
	}
	for c := range children(value) {
		if steps[0].selects(c) {
			found = find(found, c.value, steps[1:])
			if steps[0].kind == field {
				break
			}
		}
	}
	return found
}

// Values returns the values at the path as text, in the object's order. A list gives its items. A missing
// field, null and an empty map give nothing, and any other map gives a *MapError.
func (p Path) Values(object []byte) ([]string, error) {
	values, err := p.appendTexts(nil, find(nil, object, p.steps))
	if p.splits {
		values = splitValues(values)
	}
	return values, err
}

func (p Path) appendTexts(texts []string, values [][]byte) (_ []string, err error) {
	for _, value := range values {
		switch {
		case string(value) == "null", string(value) == "{}":
		case rawjson.StartsWith(value, '{'):
			return nil, &MapError{Path: p.String(), Keys: keys(value)}
		case rawjson.StartsWith(value, '['):
			items := Path{steps: append(slices.Clip(p.steps), step{kind: everyItem})}
			if texts, err = items.appendTexts(texts, rawjson.Elements(value)); err != nil {
				return nil, err
			}
		default:
			texts = append(texts, string(rawjson.Unquote(value)))
		}
	}
	return texts, nil
}

// Matches reports whether the object has anything at the path.
func (p Path) Matches(object []byte) bool { return len(find(nil, object, p.steps)) > 0 }

func keys(value []byte) (names []string) {
	for m := range rawjson.Members(value) {
		names = append(names, string(m.Name()))
	}
	slices.Sort(names)
	return names
}
