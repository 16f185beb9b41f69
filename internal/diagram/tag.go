package diagram

import (
	"cmp"
	"container/list"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/keyname"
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
	owners map[string]string // the key that each tag, name and label stands for, by look
	recent list.List         // of *taggedKey, least recently used first
	serial int               // of the next arbitrary tag

	siblings  []string                 // the names of the first keys, from which a short form must differ
	isShared  map[string]bool          // by name: several of those keys have it
	differing map[string]differingPart // by name
}

// taggedKey is a key with all the forms of its name.
type taggedKey struct {
	all            *tags
	key, tag, name string
	nameW          float64        // at TagSize, px
	labels         map[int]string // by their room, in units of labelStep
}

// look maps a capital I and some Cyrillic and Greek letters to the Latin letters that they resemble.
func look(tag string) string {
	return strings.Map(func(r rune) rune { return cmp.Or(lookalikes[r], r) }, tag)
}

var lookalikes = map[rune]rune{
	'I': 'l', '\u0430': 'a', '\u0441': 'c', '\u0435': 'e', '\u043e': 'o', '\u03bf': 'o', '\u0440': 'p', '\u0445': 'x', '\u0443': 'y',
}

// assign tags the first keys. A key that is short enough to be its own tag comes first, so that no other key takes it.
func (t *tags) assign(keys []string, first int) {
	t.isShared = make(map[string]bool, len(keys))
	for _, key := range keys {
		name := nameOf(key)
		_, t.isShared[name] = t.isShared[name]
	}
	for _, key := range keys {
		t.siblings = append(t.siblings, t.wholeName(key))
	}
	t.differing = differingParts(slices.Collect(maps.Keys(t.isShared)))
	for _, key := range keys {
		if fitsToken(nameOf(key)) {
			t.entry(key)
		}
	}
	for _, key := range keys[:min(first, len(keys))] {
		t.entry(key)
	}
}

func (t *tags) entry(key string) *taggedKey {
	if entry, known := t.byKey[key]; known {
		t.recent.MoveToBack(entry)
		return entry.Value.(*taggedKey)
	}
	if t.byKey == nil {
		t.byKey = map[string]*list.Element{}
		t.owners = map[string]string{}
	}
	if t.recent.Len() == maxTags {
		t.forget(t.recent.Remove(t.recent.Front()).(*taggedKey))
	}
	k := &taggedKey{all: t, key: key, tag: t.choose(key), name: t.wholeName(key)}
	if k.name == "" || !t.isFreeFor(k.name, key) { // it looks like another key
		k.name = k.tag
	}
	k.nameW = labelWidth(k.name)
	t.byKey[key] = t.recent.PushBack(k)
	t.owners[look(k.tag)], t.owners[look(k.name)] = key, key
	return k
}

func (t *tags) forget(k *taggedKey) {
	delete(t.byKey, k.key)
	delete(t.owners, look(k.tag))
	delete(t.owners, look(k.name))
	for _, label := range k.labels {
		delete(t.owners, look(label))
	}
}

// wholeName returns a key without its namespace, unless that would be ambiguous.
func (t *tags) wholeName(key string) string {
	name := nameOf(key)
	if t.isShared[name] || !t.isFreeFor(name, key) {
		name = draw.Plain(key)
	}
	return strings.TrimSpace(name)
}

func (t *tags) isFreeFor(label, key string) bool {
	owner, taken := t.owners[look(label)]
	return !taken || owner == key
}

func nameOf(key string) string { return draw.Plain(keyname.Short(key)) }

func fitsToken(tag string) bool {
	isBlank := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsMark(r) }
	return tag != "" && draw.TextWidth(tag, TagSize, true, false) <= SmallToken && !strings.ContainsFunc(tag, isBlank)
}

// misleads reports whether a tag could be read as a word, such as "we", or as the name of a worker.
func misleads(tag string) bool {
	tag = strings.ToLower(tag)
	isWord := strings.Trim(tag, letters) == "" && strings.ContainsAny(tag, "aeiouy")
	isWorker := strings.TrimRight(tag, digits) == "w"
	return len(tag) > 1 && (isWord || isWorker)
}

// arbitraryTags is the number of tags that arbitraryTag makes.
const arbitraryTags = len(letters) * len(middles) * len(letters)

const middles = "-" + digits + letters

func arbitraryTag(serial int) string {
	const n = len(letters)
	return string([]byte{letters[serial/n%n], middles[serial/n/n], letters[serial%n]})
}

// choose returns the first free tag for a key. More than maxTags arbitrary tags fit, so one is always free.
func (t *tags) choose(key string) string {
	natural, initial := abbreviations(key)
	if part, found := t.differing[natural[0]]; found {
		natural = slices.Insert(natural, 1, part.tag)
	}
	isFree := func(tag string) bool {
		isName := tag == natural[0]
		return t.isFreeFor(tag, key) && fitsToken(tag) && (isName || !misleads(tag))
	}
	if i := slices.IndexFunc(natural, isFree); i >= 0 {
		return natural[i]
	}
	if own := t.fromDifference(natural[0]); slices.ContainsFunc(own, isFree) {
		return own[slices.IndexFunc(own, isFree)]
	}
	for _, second := range letters {
		if tag := initial + string(second); isFree(tag) {
			return tag
		}
	}
	for {
		tag := arbitraryTag(t.serial)
		t.serial = (t.serial + 1) % arbitraryTags
		if isFree(tag) {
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
	words := wordsOf(name)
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
				all = append(all, string(first)+ordinal, string(first)+"-"+ordinal)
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
	if len(words) == 1 && !strings.Contains(digits, initial) {
		all = append(all, initial+"…", initial)
	}
	for _, r := range rest {
		all = append(all, initial+string(r), initial+"-"+string(r))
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
