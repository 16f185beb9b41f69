package diagram

import (
	"cmp"
	"container/list"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// LongestName is the number of characters up to which a label is the whole name.
const LongestName = 40

// Limits of Names.
const (
	maxLabels = 8192 // a long watch meets more names, and then the least recently used one loses its label
	maxAlike  = 128  // long names that a shortened one is compared with
)

// Names gives each name one label, which differs from the label of every other name. Only a name above LongestName
// is shortened, and nothing else in a graph shortens a name. The zero value is ready to use.
type Names struct {
	byName map[string]*list.Element
	owners map[string]string // the name that each label stands for, by look
	recent list.List         // of *label, least recently used first
	long   []string          // the latest texts above LongestName
}

// label is a measured text. Its widths are those of bold text at a size of 1 px.
type label struct {
	name, text string
	em         float64
	split      int     // where the second line starts, or 0 if the text always has one line
	splitEm    float64 // of the wider line
}

// Label returns the label of an index value, a handler, a worker or any other name that is not a key.
func (n *Names) Label(name string) string {
	if len(name) <= LongestName {
		return draw.Plain(name)
	}
	return n.of(name, func() string { return draw.Plain(name) }).text
}

// expect notes a text, so that the short forms of similar texts show where they differ from it.
func (n *Names) expect(text string) {
	if len(text) > LongestName && !slices.Contains(n.long, text) {
		n.long = append(n.long[max(0, len(n.long)-maxAlike+1):], text)
	}
}

// of returns the label of a name. If the name is new, whole gives its text.
func (n *Names) of(name string, whole func() string) *label {
	if known, found := n.byName[name]; found {
		n.recent.MoveToBack(known)
		return known.Value.(*label)
	}
	if n.byName == nil {
		n.byName = map[string]*list.Element{}
		n.owners = map[string]string{}
	}
	if n.recent.Len() == maxLabels {
		oldest := n.recent.Remove(n.recent.Front()).(*label)
		delete(n.byName, oldest.name)
		delete(n.owners, look(oldest.text))
	}
	full := cmp.Or(strings.TrimSpace(whole()), `""`)
	short := n.shorten(full)
	n.expect(full)
	text := short
	for number := 2; n.isTaken(text); number++ {
		text = short + "#" + strconv.Itoa(number)
	}
	l := measure(text)
	l.name = name
	n.byName[name] = n.recent.PushBack(&l)
	n.owners[look(text)] = name
	return &l
}

func (n *Names) isTaken(text string) bool {
	_, taken := n.owners[look(text)]
	return taken
}

// look maps a capital I and some Cyrillic and Greek letters to the Latin letters that they resemble.
func look(text string) string {
	return strings.Map(func(r rune) rune { return cmp.Or(lookalikes[r], r) }, text)
}

var lookalikes = map[rune]rune{
	'I': 'l', '\u0430': 'a', '\u0441': 'c', '\u0435': 'e', '\u043e': 'o', '\u03bf': 'o', '\u0440': 'p', '\u0445': 'x', '\u0443': 'y',
}

// shorten keeps the start of a long text, which names the workload, and its end, which names the replica. If another
// text has the same two ends, it also keeps the place where they first differ.
func (n *Names) shorten(text string) string {
	letters := []rune(text)
	if len(letters) <= LongestName {
		return text
	}
	const usualTail, longestTail = 15, 27
	tail := usualTail
	if last := utf8.RuneCountInString(text[strings.LastIndexByte(text, '/')+1:]) + 1; last <= longestTail { // an image, or a key's name
		tail = max(tail, last)
	}
	head := LongestName - tail - 1
	start, end := string(letters[:head]), string(letters[len(letters)-tail:])
	differsAt := 0
	for _, other := range n.long {
		if other != text && strings.HasPrefix(other, start) && strings.HasSuffix(other, end) {
			differsAt = max(differsAt, sharedStart(letters, []rune(other)))
		}
	}
	if differsAt == 0 {
		return start + "…" + end
	}
	const side, window = 12, LongestName - 2*12 - 2
	from := max(side, min(differsAt-window/2, len(letters)-side-window-1))
	return string(letters[:side]) + "…" + string(letters[from:from+window]) + "…" + string(letters[len(letters)-side:])
}

func sharedStart(a, b []rune) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

func emOf(text string) float64 { return draw.TextWidth(text, 1, true, false) }

// measure finds the widths of a text, and the best place for its second line.
func measure(text string) label {
	const (
		longestLine = 11.0 // em, about 19 letters; a shorter text keeps one line
		widestHalf  = 12.0 // em; a break after a hyphen is not worth a wider line
	)
	l := label{text: text, em: emOf(text)}
	if l.em <= longestLine {
		return l
	}
	narrowest := func(isAllowed func(previous rune) bool) (split int, em float64) {
		em = math.Inf(1)
		first, previous := 0.0, rune(0)
		for i, r := range text {
			if wider := max(first, l.em-first); i > 0 && isAllowed(previous) && wider < em {
				split, em = i, wider
			}
			first += emOf(string(r))
			previous = r
		}
		return split, em
	}
	if l.split, l.splitEm = narrowest(draw.EndsNamePart); l.splitEm > widestHalf {
		l.split, l.splitEm = narrowest(func(rune) bool { return true })
	}
	return l
}
