package diagram

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/keyname"
)

// Legend gives each key its colour and its label, and never changes them. It is not safe for concurrent use.
//
// The zero Legend colours keys by owner, which suits a watch that can grow to any size.
type Legend struct {
	// Owner, if set, returns the name and the colour of a key's real owner, or draw.None if it knows of none.
	Owner func(key string) (name string, ink draw.Ink)

	keys    []string
	by      grouping
	groups  []string               // in the order in which they got their colours
	uses    [draw.TokenColours]int // how many groups have each colour
	colours map[string]int         // by group

	labels, others Names           // of the keys, and of all other names
	isShared       map[string]bool // by name: several of the keys have it
	hasNamespaces  bool            // the keys are in several
}

const digits = "0123456789"

// grouping says which keys share a colour.
type grouping int

const (
	byOwner grouping = iota
	byNamespace
	byKey
)

// Limits of a legend.
const (
	ScannedEvents = 4096 // KeysOf reads this many events
	scannedKeys   = 128  // and returns this many keys
	maxGroups     = 1024 // later groups get their colour from a hash
)

// KeysOf returns the first keys of a trace, in the order in which they appear.
func KeysOf(rec *trace.Recorder) (keys []string) {
	seen := map[trace.ID]bool{0: true}
	first := max(1, rec.Oldest())
	last := min(rec.Len(), first+ScannedEvents-1)
	for seq := first; seq <= last && len(keys) < scannedKeys; seq++ {
		if key := rec.Event(seq).Key; !seen[key] {
			seen[key] = true
			keys = append(keys, rec.Text(key))
		}
	}
	return keys
}

// NewLegend returns the legend of a run with some keys. Up to eight keys get a colour each. More keys are
// coloured by owner, or else by namespace. With more than eight groups, the colours repeat.
func NewLegend(keys []string) *Legend {
	l := &Legend{keys: keys, by: groupingOf(keys)}
	l.isShared = make(map[string]bool, len(keys))
	for _, key := range keys {
		l.Ink(key)
		l.hasNamespaces = l.hasNamespaces || keyname.Namespace(key) != keyname.Namespace(keys[0])
		name := nameOf(key)
		_, l.isShared[name] = l.isShared[name]
	}
	for _, key := range keys {
		l.labels.expect(l.wholeName(key))
	}
	for _, key := range keys { // a label must not depend on the order in which the keys are drawn
		l.label(key)
	}
	return l
}

// Keys returns the keys that the legend was made with, and those that have got their own colour since.
func (l *Legend) Keys() []string {
	if l.by == byKey && len(l.groups) > len(l.keys) {
		return l.groups
	}
	return l.keys
}

func groupingOf(keys []string) grouping {
	if len(keys) <= draw.TokenColours {
		return byKey
	}
	for _, by := range []grouping{byOwner, byNamespace} {
		groups := map[string]bool{}
		for _, key := range keys {
			groups[by.prefix(key)] = true
		}
		hasReplicas := by == byOwner && len(groups) <= len(keys)/2
		if len(groups) > 1 && (len(groups) <= draw.TokenColours || hasReplicas) {
			return by
		}
	}
	return byKey
}

// prefix returns what the keys of a group have in common.
func (by grouping) prefix(key string) string {
	switch by {
	case byOwner:
		if prefix := ownerPrefix(key); prefix != "" {
			return prefix
		}
	case byNamespace:
		return keyname.Namespace(key)
	}
	return key
}

// OwnerLabel returns the name of the row in which a key is one dot of a crowd, such as "web-*".
func (l *Legend) OwnerLabel(key string) string {
	if name, ink := l.owner(key); ink != draw.None {
		return l.Name(name)
	}
	prefix := ownerPrefix(key)
	if prefix == "" {
		return l.Label(key)
	}
	if !l.hasNamespaces {
		prefix = keyname.Short(prefix)
	}
	return l.Name(prefix) + "*"
}

// ownerPrefix returns a key without the generated suffix or the ordinal that its owner added, or "".
// A workqueue has only keys, so the owner has to come from the name.
func ownerPrefix(key string) string {
	if hasGeneratedSuffix(key) {
		return key[:strings.LastIndexByte(key, '-')+1]
	}
	if prefix := strings.TrimRight(key, digits); prefix != key {
		return prefix
	}
	return ""
}

// generatedLength is the length of the suffix that the API server adds to a generateName.
const generatedLength = 5

// hasGeneratedSuffix reports whether a name ends like one that the API server made from a generateName.
func hasGeneratedSuffix(name string) bool {
	const alphabet = "bcdfghjklmnpqrstvwxz0123456789"
	dash := strings.LastIndexByte(name, '-')
	suffix := name[dash+1:]
	return dash >= 0 && len(suffix) == generatedLength && strings.Trim(suffix, alphabet) == ""
}

// Ink returns the colour of a key.
func (l *Legend) Ink(key string) draw.Ink {
	if _, ink := l.owner(key); ink != draw.None {
		return ink
	}
	group := l.by.prefix(key)
	if n, known := l.colours[group]; known {
		return draw.TokenInk(n)
	}
	isFull := len(l.groups) >= maxGroups || l.by == byKey && len(l.groups) >= scannedKeys
	if isFull {
		return draw.TokenInk(hash(group))
	}
	if l.colours == nil {
		l.colours = map[string]int{}
	}
	colour := UsualColour(group)
	for l.uses[colour] > len(l.groups)/draw.TokenColours { // no colour repeats while another is free
		colour = (colour + 1) % draw.TokenColours
	}
	l.uses[colour]++
	l.colours[group] = colour
	l.groups = append(l.groups, group)
	return draw.TokenInk(colour)
}

// UsualColour returns the colour that a key has in every run, unless an earlier key of that run has taken it.
// Names in a series, such as a and b, or web, web-0 and web-1, get consecutive colours.
func UsualColour(key string) int {
	name := path.Base(key)
	stem := strings.TrimRight(name, digits)
	ordinal, err := strconv.ParseUint(name[len(stem):], 10, 16)
	stem = strings.TrimSuffix(stem, "-")
	// The first colours are the brightest, and the most common name in examples has the very first.
	const bright = 4
	colour := (hash(stem) + bright - hash("web")%bright) % bright
	switch hasOrdinal := err == nil; {
	case hasOrdinal && len(stem) <= 1:
		colour = int(ordinal) - 1
	case hasOrdinal:
		colour += int(ordinal) + 1
	case len(stem) == 1:
		colour = int(stem[0]) - 'a'
	}
	return (colour%draw.TokenColours + draw.TokenColours) % draw.TokenColours
}

func (l *Legend) owner(key string) (name string, ink draw.Ink) {
	if l.Owner == nil {
		return "", draw.None
	}
	return l.Owner(key)
}

func hash(s string) (h int) {
	for i := range len(s) {
		h = (h*31 + int(s[i])) % 1_000_003
	}
	return h
}

// Label returns what stands for a key wherever it is drawn or named.
func (l *Legend) Label(key string) string { return l.label(key).text }

// Name returns the label of a name that is not a key. See Names.Label.
func (l *Legend) Name(name string) string { return l.others.Label(name) }

func (l *Legend) label(key string) *label {
	return l.labels.of(key, func() string { return l.wholeName(key) })
}

// wholeName returns a key without its namespace, unless another key has the same name.
func (l *Legend) wholeName(key string) string {
	name := nameOf(key)
	if l.isShared[name] || l.labels.isTaken(name) {
		return draw.Plain(key)
	}
	return name
}

// Argument returns the label of a key with the key's namespace, because a call with the name alone would be
// about another key. A label that has the namespace or is shortened stays as it is.
func Argument(key, label string) string {
	if label != nameOf(key) {
		return label
	}
	return new(Names).Label(strings.TrimSuffix(key, keyname.Short(key))) + label
}

func nameOf(key string) string { return draw.Plain(keyname.Short(key)) }

// Token returns the token of an object.
func (l *Legend) Token(key string) Token {
	measured := l.label(key)
	return Token{Key: key, Label: measured.text, Ink: l.Ink(key), measured: measured}
}

// Widest returns the width of the widest token of the legend's keys, px. size is the height of a token. The zero
// Legend knows no keys in advance, and returns size.
func (l *Legend) Widest(size, minText float64) float64 {
	w := size
	for _, key := range l.Keys() {
		measured := l.label(key)
		w = max(w, Token{Label: measured.text, MinText: minText, measured: measured}.Width(size))
	}
	return w
}

// TokenSize returns size, or the height of a token with two lines if one of the legend's keys is that long.
func (l *Legend) TokenSize(size, minText float64) float64 {
	if slices.ContainsFunc(l.Keys(), func(key string) bool { return l.label(key).split > 0 }) {
		return max(size, TwoLineToken(minText))
	}
	return size
}

// Group returns the name of the keys that share a key's colour, such as "shop/web-*". It returns "" if
// each key has its own colour.
func (l *Legend) Group(key string) string {
	if name, ink := l.owner(key); ink != draw.None {
		return name
	}
	if l.by == byKey {
		return ""
	}
	if prefix := l.by.prefix(key); prefix != key {
		return prefix + "*"
	}
	return key
}
