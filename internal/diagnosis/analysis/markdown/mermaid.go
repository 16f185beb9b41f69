package markdown

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/columns"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

const (
	// lineWidth is where a label wraps, in columns. Mermaid widens the diagram to its longest line.
	lineWidth = 36
	// maxLines limits one label. The list below the diagram has the whole text of a step at fault.
	maxLines = 4
	// faultTint is translucent, so that it works in light and dark themes.
	faultTint = "rgba(229, 72, 77, 0.16)"
)

// Mermaid returns the source of a sequence diagram. It numbers the steps from 1 and tints those at fault.
func Mermaid(steps []evidence.Step, lang string) string {
	var head, body strings.Builder
	var actors []evidence.Actor
	lane := func(a evidence.Actor) string {
		if !slices.Contains(actors, a) {
			actors = append(actors, a)
			head.WriteString("    participant P" + strconv.Itoa(len(actors)) + " as " + label(a.Name) + "\n")
		}
		return "P" + strconv.Itoa(slices.Index(actors, a)+1)
	}
	line := func(s string) { body.WriteString("    " + s + "\n") }
	reconciles := map[string]int{} // the last one that each lane has shown
	for i, s := range steps {
		from, title := lane(s.Actor), label(strconv.Itoa(i+1)+". "+s.Label)
		if number := strconv.Itoa(s.Reconcile); s.Reconcile != 0 && s.Reconcile != reconciles[from] {
			reconciles[from] = s.Reconcile
			if !strings.Contains(s.Label, "#"+number) {
				title += "<br/>" + label(text.In(lang, "markdown.in", "number", number))
			}
		}
		if s.Fault != "" {
			line("rect " + faultTint)
		}
		answered := s.Action == evidence.Request || s.Action == evidence.Read
		withResult := title
		if s.Result != "" {
			withResult += "<br/>" + label(s.Result)
		}
		switch {
		case s.Target == evidence.Actor{}:
			line("Note over " + from + ": " + withResult)
		case answered:
			line(from + "->>" + lane(s.Target) + ": " + title)
			if s.Result != "" {
				line(lane(s.Target) + "-->>" + from + ": " + label(s.Result))
			}
		default:
			line(from + "-)" + lane(s.Target) + ": " + withResult)
		}
		if hasSite(&s) && s.Fault != "" {
			position := baseName(s.Stack[0].File) + ":" + strconv.Itoa(s.Stack[0].Line)
			line("Note over " + from + ": " + label(s.Fault) + "<br/>" + label(position))
		} else if s.Fault != "" {
			line("Note over " + from + ": " + label(s.Fault))
		}
		if s.Fault != "" {
			line("end")
		}
	}
	return "sequenceDiagram\n" + head.String() + body.String()
}

// flowchart returns the source of a chain's diagram. It tints the first link.
func flowchart(c evidence.Chain) string {
	source := "flowchart TD\n"
	for i, l := range c.Links {
		node := "L" + strconv.Itoa(i+1)
		source += "    " + node + `["` + label(l.Writer+" → "+l.Object()) + "<br/>" + label(l.Change) + "\"]\n"
		if i > 0 {
			source += "    L" + strconv.Itoa(i) + ` -->|"` + label(l.Relation) + `"| ` + node + "\n"
		}
	}
	if c.Open {
		return source
	}
	return source + "    style L1 fill:#e5484d29,stroke:#e5484d,stroke-width:2px\n"
}

// label wraps and escapes text for a participant, a message or a note.
func label(s string) string {
	lines := wrap(text.Visible(s))
	if len(lines) > maxLines {
		lines = lines[:maxLines]
		lines[maxLines-1] += "…"
	}
	for i := range lines {
		lines[i] = escapeLabel(lines[i])
	}
	return strings.Join(lines, "<br/>")
}

// wrap breaks text at spaces, and inside a word that is much longer than a line.
func wrap(s string) (lines []string) {
	s = cmp.Or(strings.Join(strings.Fields(s), " "), "?") // Mermaid rejects an empty label
	words := linebreak.Breaker{Rule: linebreak.AtSpaces, Fits: func(line string) bool { return columns.Width(line) <= lineWidth }}
	letters := linebreak.Breaker{Rule: linebreak.Anywhere, Fits: func(line string) bool { return columns.Width(line) <= lineWidth*3/2 }}
	for s != "" {
		line, rest := words.Cut(s)
		if !letters.Fits(line) {
			line, rest = letters.Cut(s)
		}
		lines = append(lines, line)
		s = rest
	}
	return lines
}

// escapeLabel keeps the characters that have no meaning in Mermaid, and writes entity codes for the rest.
func escapeLabel(s string) string {
	// Mermaid reads "wrap:" and "nowrap:" as options. It also drops the last semicolon of a line in which
	// "style" or "classDef" precedes a colon and an entity code.
	for _, keyword := range [...]string{"wrap:", "style", "classDef"} {
		s = strings.ReplaceAll(s, keyword, "\x00"+keyword)
	}
	var b strings.Builder
	escapeNext := false
	for _, r := range s {
		switch {
		case r == 0:
		case escapeNext, strings.ContainsRune("#;<>&%$`@\\\"{}¶ﬂ", r):
			b.WriteString("#" + strconv.Itoa(int(r)) + ";")
		default:
			b.WriteRune(r)
		}
		escapeNext = r == 0
	}
	return b.String()
}
