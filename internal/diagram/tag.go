package diagram

import (
	"cmp"
	"container/list"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/wasm/draw"
)

const (
	digits  = "0123456789"
	letters = "abcdefghijklmnopqrstuvwxyz"
)

// maxTags is how many keys keep their tag. A long watch meets more, and then the least recently used key loses its tag.
const maxTags = 8192

// tags gives keys short and distinct names.
type tags struct {
	byKey  map[string]*list.Element
	taken  map[string]bool // by look
	recent list.List       // of taggedKey, least recently used first
	serial int             // of the next arbitrary tag
}

type taggedKey struct{ key, tag string }

// look maps a capital I and some Cyrillic and Greek letters to the Latin letters that they resemble.
func look(tag string) string {
	return strings.Map(func(r rune) rune { return cmp.Or(lookalikes[r], r) }, tag)
}

var lookalikes = map[rune]rune{
	'I': 'l', '\u0430': 'a', '\u0441': 'c', '\u0435': 'e', '\u043e': 'o', '\u03bf': 'o', '\u0440': 'p', '\u0445': 'x', '\u0443': 'y',
}

// assign tags the first keys. A key that is short enough to be its own tag comes first, so that no other key takes it.
func (t *tags) assign(keys []string, first int) {
	for _, key := range keys {
		if fitsToken(nameOf(key)) {
			t.of(key)
		}
	}
	for _, key := range keys[:min(first, len(keys))] {
		t.of(key)
	}
}

func (t *tags) of(key string) string {
	if entry, known := t.byKey[key]; known {
		t.recent.MoveToBack(entry)
		return entry.Value.(taggedKey).tag
	}
	if t.byKey == nil {
		t.byKey = map[string]*list.Element{}
		t.taken = map[string]bool{}
	}
	if t.recent.Len() == maxTags {
		oldest := t.recent.Remove(t.recent.Front()).(taggedKey)
		delete(t.taken, look(oldest.tag))
		delete(t.byKey, oldest.key)
	}
	tag := t.choose(key)
	t.byKey[key] = t.recent.PushBack(taggedKey{key, tag})
	t.taken[look(tag)] = true
	return tag
}

func nameOf(key string) string { return draw.Plain(key[strings.LastIndexByte(key, '/')+1:]) }

func fitsToken(tag string) bool {
	isBlank := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsMark(r) }
	return tag != "" && draw.TextWidth(tag, TagSize, true, false) <= SmallToken && !strings.ContainsFunc(tag, isBlank)
}

func (t *tags) isFree(tag string) bool { return !t.taken[look(tag)] && fitsToken(tag) }

// choose returns the first free tag for a key. More than maxTags tags of three letters fit, so one is always free.
func (t *tags) choose(key string) string {
	natural, initial := abbreviations(key)
	if i := slices.IndexFunc(natural, t.isFree); i >= 0 {
		return natural[i]
	}
	for _, second := range letters {
		if tag := initial + string(second); t.isFree(tag) {
			return tag
		}
	}
	for {
		const n = len(letters)
		tag := string([]byte{letters[t.serial/n/n], letters[t.serial/n%n], letters[t.serial%n]})
		t.serial = (t.serial + 1) % (n * n * n)
		if t.isFree(tag) {
			return tag
		}
	}
}

// abbreviations returns the tags that a reader would guess from a key, best first, and the first letter of its name.
// Apart from a generated suffix, a tag ends with a number only if that is the key's whole ordinal,
// so that pod-12 is never p1.
func abbreviations(key string) (all []string, initial string) {
	name := nameOf(key)
	all = []string{name}
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return all, ""
	}
	initial = string([]rune(words[0])[0])
	last := words[len(words)-1]
	if hasGeneratedSuffix(name) { // only the suffix tells it from its siblings
		all = append(all, slices.DeleteFunc([]string{last[:2], last[:3], last[3:]}, readsAsAmount)...)
	}
	stem := strings.TrimRight(last, digits)
	if ordinal := last[len(stem):]; ordinal != "" && !hasGeneratedSuffix(name) {
		ordinal = cmp.Or(strings.TrimLeft(ordinal, "0"), "0")
		if namespace := []rune(key)[0]; fitsToken(name) && name != key { // ns/p1 as n1 would look like another short name
			all = append(all, string(namespace)+initial)
		}
		for _, word := range []string{words[0], words[max(0, len(words)-2)], key} { // a key starts with its namespace
			if first := []rune(word)[0]; unicode.IsLetter(first) {
				all = append(all, string(first)+ordinal)
			}
		}
		all = append(all, ordinal)
	}
	rest := []rune(last)
	if len(words) == 1 {
		rest = rest[1:]
	} else if len(rest) == 1 && stem != "" {
		all = append(all, last) // pod-a is a
	}
	rest = slices.DeleteFunc(rest, unicode.IsDigit)
	for _, r := range rest {
		all = append(all, initial+string(r))
	}
	if !strings.Contains(digits, initial) {
		all = append(all, initial)
	}
	for _, r := range slices.Backward(rest) { // only one Chinese character fits
		if r > unicode.MaxASCII {
			all = append(all, string(r))
		}
	}
	return all, initial
}

// readsAsAmount reports whether a tag looks like a count or a duration, such as x2 or 5s.
func readsAsAmount(tag string) bool {
	isNumber := func(s string) bool { return s != "" && strings.Trim(s, digits) == "" }
	return isNumber(strings.TrimPrefix(tag, "x")) || isNumber(strings.TrimRight(tag, "hms"))
}
