package draw

import (
	_ "embed"
	"encoding/json"
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// Text is measured with a table of advances, not with a font: browser and native place
// every label at the same pixel. The table holds printable ASCII in three styles and a few signs, in em;
// other characters count 0.55 em, and those of East Asian scripts 1 em.
//
//go:embed adv.json
var advJSON []byte

type advances struct {
	regular, Bold, mono [128]float64
	more                map[rune]float64 // the few others of the table, as regular
}

var adv = loadAdvances(advJSON)

func loadAdvances(data []byte) *advances {
	var raw map[string]map[string]float64
	if err := json.Unmarshal(data, &raw); err != nil {
		panic("draw: adv.json is not a table of advances: " + err.Error())
	}
	a := &advances{more: map[rune]float64{}}
	for style, to := range map[string]*[128]float64{"r": &a.regular, "b": &a.Bold, "m": &a.mono} {
		for i := range to {
			to[i] = other
		}
		for text, em := range raw[style] {
			r := []rune(text)
			switch {
			case len(r) != 1:
			case r[0] < 128:
				to[r[0]] = em
			case style == "r":
				a.more[r[0]] = em
			}
		}
	}
	return a
}

const other = 0.55 // em, of a character the table does not know

// TextWidth returns the width of s in px at size px.
func TextWidth(s string, size float64, bold, mono bool) float64 {
	table := &adv.regular
	switch {
	case mono:
		table = &adv.mono
	case bold:
		table = &adv.Bold
	}
	em := 0.0
	for _, r := range s {
		switch {
		case r < 128:
			em += table[r]
		case linebreak.IsWide(r):
			em++
		case mono:
			em += 0.6
		case adv.more[r] != 0:
			em += adv.more[r]
		default:
			em += other
		}
	}
	return em * size
}

// Width returns the width of runs in px, at size where a run has none of its own.
func Width(runs []Run, size float64) float64 {
	w := 0.0
	for _, r := range runs {
		z := r.Size
		if z == 0 {
			z = size
		}
		w += TextWidth(r.Text, z, r.Bold, r.Mono)
	}
	return w
}

// Wrap breaks s into at most most lines, at spaces and around Chinese characters: the first is
// at most first px wide, the others width. What is left over stays in the last one.
func Wrap(s string, first, width, size float64, bold bool, most int) (lines []string) {
	room := first
	fits := func(line string) bool { return TextWidth(line, size, bold, false) <= room }
	breaker := linebreak.Breaker{Rule: linebreak.BetweenWords, Fits: fits}
	for len(lines) < most-1 && !fits(s) {
		line, rest := breaker.Cut(s)
		switch {
		case fits(line):
			lines = append(lines, line)
			s = rest
		case room == width: // one word is wider than a line
			return append(lines, s)
		default: // the word may fit in the second line
			lines = append(lines, "")
			s = strings.TrimLeft(s, " ")
		}
		room = width
	}
	return append(lines, s)
}

// EndsNamePart reports whether a name's line can end after a character.
func EndsNamePart(r rune) bool { return strings.ContainsRune("-./_… ", r) }

// WrapName breaks a name into lines of at most room px, after a hyphen, dot or slash if it can.
func WrapName(name Run, size, room float64) (lines []string) {
	rest := name.Text
	for TextWidth(rest, size, name.Bold, name.Mono) > room {
		end, joint, used := 0, 0, 0.0
		for i, r := range rest {
			if used += TextWidth(string(r), size, name.Bold, name.Mono); i > 0 && used > room {
				break
			}
			_, length := utf8.DecodeRuneInString(rest[i:])
			if end = i + length; EndsNamePart(r) {
				joint = end
			}
		}
		if end == len(rest) { // one letter is wider than the room
			break
		}
		if joint >= (end+2)/3 {
			end = joint
		}
		lines, rest = append(lines, rest[:end]), rest[end:]
	}
	return append(lines, rest)
}
