package running

import (
	"strings"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// isNameless reports whether a token of a chain has room for so few letters that they would name no workload.
func (p *painter) isNameless(l look) bool {
	const shortestCutName = 100 // px
	return p.isChain && l.width < min(p.nameWidth(l.object), shortestCutName)
}

// tokenIn returns an object's token with as much of its name as fits in some room.
func (p *painter) tokenIn(o *object, room float64) diagram.Token {
	switch {
	case o.hasNamesake:
		return o.names.Token(o.key).FitKey(diagram.SmallToken, room)
	case o.row == 0: // it is a key, or not in a chain
		return o.names.Token(o.key).Fit(diagram.SmallToken, room)
	}
	plain := diagram.Token{Key: o.key}
	if named := plain.WithLabel(shortLabel(o)); named.Width(diagram.SmallToken) <= room {
		return named
	}
	return plain
}

// shortLabel returns what tells a child from its siblings. Its row already has the name of its owner.
func shortLabel(o *object) string {
	const generated, shortName = 5, 8 // characters
	name := draw.Plain(nameOf(o.key))
	added, isDerived := strings.CutPrefix(name, nameOf(o.facts.Parent)+"-")
	last := name[strings.LastIndexByte(name, '-')+1:]
	switch {
	case len(name) <= shortName || !utf8.ValidString(name[len(name)-generated:]):
		return name
	case isDerived && o.isRevision() && len(added) > generated: // the hash of a template
		return string([]rune(added)[:min(generated, utf8.RuneCountInString(added))])
	case isDerived && len(added) < generated: // an ordinal
		return "…-" + added
	case isDerived:
		return added
	case o.facts.Parent != "" && o.facts.Counts == "" && len(last) >= generated:
		// The API server cuts a long name before it adds the suffix, and so can drop the last dash.
		return name[len(name)-generated:]
	}
	return name
}

// wrapName breaks a name into lines of some width, after a dash, a dot or a slash if it can.
func wrapName(name string, room, size float64, isBold bool) (lines []string) {
	fits := func(text string) bool { return diagram.TextWidth(size, draw.Run{Text: text, Bold: isBold}) <= room }
	for !fits(name) {
		end := 0
		for next := range name {
			if end > 0 && !fits(name[:next]) {
				break
			}
			end = next
		}
		if end == 0 { // one letter is wider than the room
			break
		}
		if joint := strings.LastIndexAny(name[:end], "-./"); joint >= end/2 {
			end = joint + 1
		}
		lines, name = append(lines, name[:end]), name[end:]
	}
	return append(lines, name)
}
