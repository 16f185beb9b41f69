package diagram

import (
	"path"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/kube/keyname"
)

// Legend gives each key its colour and its tag, and never changes them. It is not safe for concurrent use.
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
	tags    tags

	longest  string // the widest name of the first measured keys
	measured int
}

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
// coloured by owner, or else by namespace. If neither gives two to eight groups, the colours repeat.
func NewLegend(keys []string) *Legend {
	l := &Legend{keys: keys, by: groupingOf(keys)}
	for _, key := range keys {
		l.Ink(key)
	}
	const tagged = 24 // the others get their tags when they are first drawn
	l.tags.assign(keys, tagged)
	return l
}

// Expect tells a zero Legend of a key that it may have to draw, so that short forms keep the part of a name that
// differs from the latest such keys.
func (l *Legend) Expect(key string) {
	kept := l.tags.siblings[max(0, len(l.tags.siblings)-scannedKeys):]
	l.tags.siblings = append(kept, nameOf(key))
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
		if len(groups) > 1 && len(groups) <= draw.TokenColours {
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

// Tag returns the few characters that stand for a key on its token.
func (l *Legend) Tag(key string) string { return l.tags.entry(key).tag }

// Token returns the smallest token of an object. Token.Fit gives it more of its name.
func (l *Legend) Token(key string) Token {
	names := l.tags.entry(key)
	return Token{Key: key, Tag: names.tag, Ink: l.Ink(key), names: names}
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
