package diagram

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// MaxTokenW is the width of the widest token, px. A longer name is shortened even if there is room.
const MaxTokenW = 220.0

// labelStep rounds the room of a label down, so that a key has only a few short forms, px.
const labelStep = 8

// Name returns what a token says if it has room. It has the namespace only if another key has the same name.
func (l *Legend) Name(key string) string { return l.tags.entry(key).name }

// Widest returns the width of the widest token of the legend's first keys, px. size is the height of a token.
func (l *Legend) Widest(size, minText float64) float64 {
	if l.keys == nil { // a watch can meet any name
		return size
	}
	for _, key := range l.Keys()[l.measured:] {
		if name := l.tags.wholeName(key); labelWidth(name) > labelWidth(l.longest) {
			l.longest = name
		}
	}
	l.measured = len(l.Keys())
	if labelWidth(l.longest) <= SmallToken {
		return size
	}
	return max(size, min(widthFor(l.longest, max(TagSize, minText)), MaxTokenW))
}

// leastPadding is the room that a text needs in a token, besides the slack of draw.TextWidth, px.
const leastPadding = 4

// widthFor returns the width of a token with a text, px.
func widthFor(text string, textSize float64) float64 {
	const padding = 14
	width := max(TextWidth(textSize, draw.Bold(text))+padding, draw.TextWidth(text, textSize, true, false)+leastPadding)
	return 2 * math.Ceil(width/2)
}

// Fit returns the token with as much of its name as fits in a width, px. size is the token's height. The result is
// no wider than its text needs. A dot, and a token that did not come from a Legend, stay as they are.
func (t Token) Fit(size, width float64) Token {
	if t.names == nil || size < SmallToken || t.names.name == t.names.tag {
		return t
	}
	if width == t.width { // the steps of its label must not shorten it again
		return t
	}
	textSize := max(TagSize, t.MinText)
	width = math.Floor(max(size, min(width, MaxTokenW)))
	room := width
	if width > LargeToken { // around a longer text, the slack of draw.TextWidth is not enough
		room -= leastPadding
	}
	t.Tag, t.width = t.names.label(room*TagSize/textSize), 0
	if t.Tag != t.names.tag {
		t.width = min(width, widthFor(t.Tag, textSize))
	}
	return t
}

// FitKey is like Fit, but the token also shows the namespace if the whole key fits.
func (t Token) FitKey(size, width float64) Token {
	if t.names == nil || size < SmallToken || !strings.Contains(t.Key, "/") {
		return t.Fit(size, width)
	}
	key := draw.Plain(t.Key)
	if w := widthFor(key, max(TagSize, t.MinText)); w <= min(width, MaxTokenW) {
		t.Tag, t.width = key, w
		return t
	}
	return t.Fit(size, width)
}

// WithLabel returns a small token with a text of the caller's choice.
func (t Token) WithLabel(label string) Token {
	t.Tag, t.width = label, 0
	if labelWidth(label) > SmallToken {
		t.width = widthFor(label, TagSize)
	}
	return t
}

// IsWhole reports whether the token shows its whole name.
func (t Token) IsWhole() bool { return t.names == nil || t.Tag == t.names.name || t.Tag == t.Key }

func labelWidth(label string) float64 { return draw.TextWidth(label, TagSize, true, false) }

// label returns the longest form of the name that is at most room px wide at TagSize, or else the tag.
func (k *taggedKey) label(room float64) string {
	if k.nameW <= room {
		return k.name
	}
	steps := int(room / labelStep)
	if label, known := k.labels[steps]; known {
		return label
	}
	label := k.shorten(float64(steps * labelStep))
	if k.labels == nil {
		k.labels = map[int]string{}
	}
	k.labels[steps] = label
	k.all.owners[look(label)] = k.key
	return label
}

// shorten returns the longest form that fits and that could stand for no other key, or else the tag.
func (k *taggedKey) shorten(room float64) string {
	const narrowestLetter = 4 // px
	if lead := k.all.differing[k.name].lead; lead != "" {
		if label := lead + "…"; labelWidth(label) <= room && k.all.isFreeFor(label, k.key) {
			return label
		}
		return k.tag
	}
	name := []rune(k.name)
	differsAt := k.firstDifference()
	for form := range shortForms {
		for keep := min(len(name)-1, int(room/narrowestLetter)); keep >= 2; keep-- {
			pieces := shortForm(form, name, keep, differsAt)
			label := strings.Join(pieces, "…")
			if pieces == nil || labelWidth(label) > room {
				continue
			}
			if k.all.isFreeFor(label, k.key) && !k.isAmbiguous(pieces) {
				return label
			}
			break
		}
	}
	return k.tag
}

// firstDifference returns the index of the first letter in which the name differs from the most similar one.
func (k *taggedKey) firstDifference() int {
	longest := 0
	for _, other := range k.all.siblings {
		same := 0
		for other != k.name && same < min(len(other), len(k.name)) && other[same] == k.name[same] {
			same++
		}
		longest = max(longest, same)
	}
	return len([]rune(strings.ToValidUTF8(k.name[:longest], "")))
}

// isAmbiguous reports whether another name also consists of the pieces, with something between them.
func (k *taggedKey) isAmbiguous(pieces []string) bool {
	last := len(pieces) - 1
	return slices.ContainsFunc(k.all.siblings, func(other string) bool {
		rest, starts := strings.CutPrefix(other, pieces[0])
		rest, ends := strings.CutSuffix(rest, pieces[last])
		hasMiddle := last == 1 || strings.Contains(rest, pieces[1])
		return starts && ends && hasMiddle && other != k.name
	})
}

// The ways to shorten a name, best first.
const (
	withoutNamespace   = iota // prod…/coredns
	startAndSuffix            // paym…, web…x2k4p, prom…12
	startAndDifference        // paym…a
	aroundDifference          // cust…-eu-…
	onlyDifference            // …eu…
	bothEnds                  // for a name that is the start of another
	shortForms
)

// shortForm keeps some letters of a name, or returns nil. An ellipsis stands between the pieces.
func shortForm(form int, name []rune, keep, differsAt int) (pieces []string) {
	text := string(name)
	ordinal := len(text) - len(strings.TrimRight(text, digits)) // a part of it would be another number
	head, tail := keep/2, max(keep/2, ordinal)
	switch form {
	case withoutNamespace:
		tail = len(name) - slices.Index(name, '/')
	case startAndSuffix:
		if tail = ordinal; hasGeneratedSuffix(text) {
			tail = min(keep, generatedLength)
		}
	case startAndDifference:
		tail = max(ordinal, len(name)-differsAt)
	case onlyDifference:
		head = 0
		fallthrough
	case aroundDifference:
		start := differsAt - (keep-head-1)/2
		if end := start + keep - head; head < start && end < len(name) {
			return []string{string(name[:head]), string(name[start:end]), ""}
		}
		return nil
	}
	if tail > keep {
		return nil
	}
	return []string{string(name[:keep-tail]), string(name[len(name)-tail:])}
}
