package diagram

import (
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/wasm/draw"
)

const (
	digits  = "0123456789"
	letters = "abcdefghijklmnopqrstuvwxyz"
)

// maxTags is how many keys keep their tag. A long watch meets more, and then the oldest tag is used again.
const maxTags = 600

// tags gives keys short and distinct names.
type tags struct {
	byKey map[string]string
	taken map[string]bool
	order []string // the keys, oldest first
}

// assign tags some keys. A key that is short enough to be its own tag comes first, so that no other key takes it.
func (t *tags) assign(keys []string) {
	for _, key := range keys {
		if fitsToken(nameOf(key)) {
			t.of(key)
		}
	}
	for _, key := range keys {
		t.of(key)
	}
}

func (t *tags) of(key string) string {
	if tag, known := t.byKey[key]; known {
		return tag
	}
	if t.byKey == nil {
		t.byKey = map[string]string{}
		t.taken = map[string]bool{}
	}
	if len(t.order) == maxTags {
		delete(t.taken, t.byKey[t.order[0]])
		delete(t.byKey, t.order[0])
		t.order = t.order[1:]
	}
	tag := t.choose(nameOf(key))
	t.byKey[key] = tag
	t.taken[tag] = true
	t.order = append(t.order, key)
	return tag
}

func nameOf(key string) string { return draw.Plain(key[strings.LastIndexByte(key, '/')+1:]) }

func fitsToken(tag string) bool {
	return strings.TrimSpace(tag) != "" && draw.TextWidth(tag, TagSize, true, false) <= SmallToken
}

// choose returns the first free tag for a name. Two letters always give one, because they outnumber maxTags.
func (t *tags) choose(name string) string {
	isFree := func(tag string) bool { return !t.taken[tag] && fitsToken(tag) }
	natural, initial := abbreviations(name)
	if i := slices.IndexFunc(natural, isFree); i >= 0 {
		return natural[i]
	}
	for _, first := range initial + letters {
		for _, second := range letters { // a digit could be mistaken for another key's ordinal
			if tag := string([]rune{first, second}); isFree(tag) {
				return tag
			}
		}
	}
	return ""
}

// abbreviations returns the tags that a reader would guess from a name, best first, and the name's first letter.
func abbreviations(name string) (all []string, initial string) {
	all = []string{name}
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return all, ""
	}
	initial = string([]rune(words[0])[0])
	last := words[len(words)-1]
	stem := strings.TrimRight(last, digits)
	isGenerated := len(words) > 1 && len(last) == 5
	if ordinal := last[len(stem):]; ordinal != "" && !isGenerated {
		all = append(all, initial+ordinal, ordinal)
	}
	rest := []rune(last)
	if len(words) == 1 {
		rest = rest[1:]
	} else if len(rest) == 1 && stem != "" {
		all = append(all, last) // pod-a is a
	}
	for _, r := range rest {
		all = append(all, initial+string(r))
	}
	all = append(all, initial)
	for _, r := range slices.Backward(rest) { // only one Chinese character fits
		if r > unicode.MaxASCII {
			all = append(all, string(r))
		}
	}
	return all, initial
}
