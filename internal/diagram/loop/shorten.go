package loop

import (
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// fitField shortens a note such as "status.phase: Ready" by dropping the start of its path, and then the whole path.
// A value can be a name, so it loses only its domain, or the start of a time. The result can still be too wide.
func fitField(note string, width float64) string {
	fits := func(s string) bool { return draw.TextWidth(s, minText, false, false) <= width }
	path, value, ok := strings.Cut(note, ": ")
	if fits(note) {
		return note
	} else if !ok {
		return strings.Replace(note, "generation ", "gen. ", 1)
	}
	path = path[strings.IndexByte(path, '.')+1:] + ": "
	if !fits(path + value) {
		path = lastField(path)
	}
	domain, name, _ := strings.Cut(value, "/")
	isTime := strings.Contains(value, ":") && unicode.IsDigit(rune(value[0]))
	switch {
	case fits(path + value):
		return path + value
	case strings.Contains(domain, ".") && name != "":
		return fitField(path+name, width)
	case fits(value) && !strings.ContainsFunc(value, unicode.IsDigit) && path != "owner: ": // a word says more than its field
		return value
	case len(value) <= 4: // a small number needs its field
		return shortPath(path, width-draw.TextWidth(": "+value, minText, false, false)) + ": " + value
	case !isTime:
		return path + value
	}
	for rest := []rune(value); !fits(path+value) && len(rest) > 4; {
		rest = rest[1:]
		value = "…" + string(rest)
	}
	if !fits(path + value) {
		return value
	}
	return path + value
}

// lastField returns the last field of a path, with its index or key.
func lastField(path string) string {
	end := len(path)
	if strings.HasSuffix(strings.TrimSuffix(path, ": "), "]") {
		end = strings.LastIndexByte(path, '[') + 1
	}
	return path[strings.LastIndexByte(path[:end], '.')+1:]
}

// shortPath abbreviates the last words of a field's name until it fits, as in "observedGen.".
func shortPath(path string, width float64) string {
	path = lastField(strings.TrimSuffix(path, ": "))
	if at := strings.LastIndexFunc(path, unicode.IsUpper); at > 0 && len(path) > at+3 {
		if short := path[:at+3] + "."; draw.TextWidth(short, minText, false, false) <= width {
			return short
		}
	}
	return path
}

// halves splits a name at the word boundary that is closest to its middle.
func halves(s string) []string {
	if first, second, ok := strings.Cut(s, ", "); ok {
		return []string{first + ",", second}
	}
	best := 0
	for i := 1; i < len(s); i++ {
		boundary := strings.IndexByte(" -/.(", s[i-1]) >= 0 || 'A' <= s[i] && s[i] <= 'Z'
		if boundary && max(i, len(s)-i) < max(best, len(s)-best) {
			best = i
		}
	}
	if best == 0 {
		return []string{s}
	}
	return []string{strings.TrimSpace(s[:best]), s[best:]}
}

// fitNote is like fitField, but never leaves the word "changed" or "removed" without its field.
func (p *painter) fitNote(note string, width float64) string {
	fitted := fitField(note, width)
	if fitted == note || fitted != p.say("field.changed") && fitted != p.say("field.removed") {
		return fitted
	}
	path, _, _ := strings.Cut(note, ": ")
	return shortPath(path+": ", width-draw.TextWidth(": "+fitted, minText, false, false)) + ": " + fitted
}
