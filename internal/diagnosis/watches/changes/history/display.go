package history

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// display returns an edit as a Field, and as the next Sample of a change after the earlier ones of that field. It is
// the only place where a changed value becomes text, so no output can show a credential.
//
// It also returns the edit without credentials. The rules judge that edit and the hashes of the whole values, so a
// file whose credentials are masked has the findings of its original.
func display(c *Change, e edit, path string, earlier Samples) (Field, Sample, edit) {
	field := e.field()
	if rawjson.StartsWith(e.before, '"') && rawjson.StartsWith(e.after, '"') {
		field = field.InChange(string(rawjson.Unquote(e.before)), string(rawjson.Unquote(e.after)))
	}
	before, hiddenBefore := field.JSON(string(e.before))
	after, hiddenAfter := field.JSON(string(e.after))
	f := Field{Path: path, HiddenChanged: hiddenBefore != "" && hiddenAfter != "" && hiddenBefore != hiddenAfter}
	difference := commonPrefix(before, after)
	if before == after {
		difference = e.hiddenDifference(field, before)
	}
	f.Old, f.New = shorten(before, after, difference)
	s := c.Sample("")
	s.Before, s.After, s.Opaque = sum(e.before), sum(e.after), e.opaque
	if f.HiddenChanged {
		s.numberHiddenValues(earlier)
		f.Old += " (" + letters(s.hiddenBefore) + ")"
		f.New += " (" + letters(s.hiddenAfter) + ")"
	}
	s.Value, s.HiddenChanged = f.New, f.HiddenChanged
	if hiddenBefore != "" || hiddenAfter != "" {
		e.before, e.after = orAbsent(before), orAbsent(after)
		e.newCredential = f.HiddenChanged || before == after
	}
	return f, s, e
}

func orAbsent(value string) []byte {
	if value == "" {
		return nil
	}
	return []byte(value)
}

// field returns what the path of an edit says about its values.
func (e edit) field() (f redact.Field) {
	for _, s := range e.path {
		switch {
		case s.element == nil:
			f = f.Member(s.name)
		case s.replaced != nil && f.Item(itemName(s.replaced)).Member("value").Sensitive():
			f = f.Item(itemName(s.replaced))
		default:
			f = f.Item(itemName(s.element))
		}
	}
	return f
}

func itemName(element []byte) string {
	return cmp.Or(rawjson.Text(element, "name"), rawjson.Text(element, "key"), rawjson.Text(element, "ParameterKey"))
}

// numberHiddenValues numbers the values in the order in which the field took them. Unlike a hash, such a number
// does not help to guess a value.
func (s *Sample) numberHiddenValues(earlier Samples) {
	var highest uint32
	for _, old := range earlier {
		highest = max(highest, old.hiddenBefore, old.hiddenAfter)
	}
	numberOf := func(hash uint64) uint32 {
		for _, old := range earlier {
			switch {
			case old.hiddenAfter == 0:
			case old.Before == hash:
				return old.hiddenBefore
			case old.After == hash:
				return old.hiddenAfter
			}
		}
		highest++
		return highest
	}
	s.hiddenBefore = numberOf(s.Before)
	s.hiddenAfter = numberOf(s.After)
}

// letters returns A for 1, B for 2 and AA for 27. The rules would take digits for a counter.
func letters(n uint32) (label string) {
	const alphabet = 26
	for ; n > 0; n = (n - 1) / alphabet {
		label = string(rune('A'+(n-1)%alphabet)) + label
	}
	return label
}

// hiddenDifference returns the position of the hidden part that changed, in an edit whose values look the same.
func (e edit) hiddenDifference(field redact.Field, shown string) int {
	if len(shown) <= maxValue {
		return 0
	}
	unchanged, _ := field.JSON(string(e.before[:commonPrefix(e.before, e.after)]))
	end := min(len(shown), len(unchanged)+len(redact.Hidden))
	return max(strings.LastIndex(shown[:end], redact.Hidden), 0)
}

// shorten limits the length of two values. Long values start near their first difference.
func shorten(before, after string, difference int) (_, _ string) {
	start := 0
	if max(len(before), len(after)) > maxValue {
		start = max(difference-context, 0)
	}
	for start > 0 && !utf8.RuneStart(before[start]) {
		start--
	}
	part := func(value string) string {
		s := strings.Clone(Clip(value[start:], maxValue)) // the history must not keep the whole value alive
		if start > 0 {
			return "…" + s
		}
		return s
	}
	return part(before), part(after)
}

// ChangesHiddenValue reports whether a change has a field whose hidden credential changed.
func (c *Change) ChangesHiddenValue() bool {
	return slices.ContainsFunc(c.Fields, func(f Field) bool { return f.HiddenChanged })
}
