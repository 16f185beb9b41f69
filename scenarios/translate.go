package scenarios

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Translate reads the narration in another language: "# id" and the text below it; below a
// gate's question "- answer" lines, in the order of the .iq file, and below an answer
// "> why". An id that the lesson does not have is an error; one that is missing falls back to
// English, see Missing. Below "# step labels", each line is "English label = translation".
func (l *Lesson) Translate(file, lang, text string) error {
	text = unixLines(text)
	if err := sized(file, text); err != nil {
		return err
	}
	texts, gates, whys, stands := map[string]string{}, map[string][]string{}, map[string][]string{}, map[string]standing{}
	lines, sectionLines := cutCourseSection(strings.Split(text, "\n"))
	section, err := readCourseSection(file, len(lines), sectionLines)
	if err != nil {
		return err
	}
	var ownLabels []labelTranslation
	var knownLabels []string
	id := ""
	for i, line := range lines {
		line = strings.TrimSpace(charset.TrimMark(line))
		at := &parser{file: file, line: i + 1, text: line}
		if err := at.readable(); err != nil {
			return err
		}
		typed := trimSpace(line)
		line = l.normalizeTranslation(typed, id, gates[id] != nil)
		startsNote := isNoteID(id) && texts[id] == ""
		switch {
		case line == "# "+labelsHeading:
			id, knownLabels = labelsHeading, l.stepLabels()
		case startsNote && strings.HasPrefix(line, "# ") && l.texts["en"][line[2:]] == "":
			texts[id] = typed // a note can start with #
		case strings.HasPrefix(line, "# "):
			id = strings.TrimSpace(line[2:])
			if l.texts["en"][id] == "" {
				return at.fail("%q is not an id of %s%s", id, l.ID, suggest.Near(id, append([]string{labelsHeading}, l.order...)))
			}
			if _, twice := texts[id]; twice {
				return at.fail("%q is already translated above: merge the two sections", id)
			}
			texts[id], stands[id] = "", standing{file, i + 1}
		case line == "" || pasted.StartsWithFence(line):
		case id == "":
			return at.fail("%q: expected a heading with an id before the first text, as in # title", line)
		case id == labelsHeading:
			label, err := at.readLabel(line, knownLabels)
			if err != nil {
				return err
			}
			ownLabels = append(ownLabels, label)
		case strings.HasPrefix(line, "- ") && l.gates["en"][id] != nil:
			gates[id] = append(gates[id], strings.TrimSpace(line[2:]))
		case strings.HasPrefix(line, "> ") && gates[id] != nil:
			whys[id] = append(whys[id], strings.TrimSpace(line[2:]))
		default:
			texts[id] += line
		}
		if err := at.fits("the text of "+id, texts[id], MaxText); err != nil {
			return err
		}
		for _, all := range [][]string{gates[id], whys[id]} {
			if n := len(all); n > 0 {
				if err := at.fits("an answer of "+id, all[n-1], MaxText); err != nil {
					return err
				}
			}
		}
	}
	for _, id := range l.order {
		if have, want := len(gates[id]), len(l.gates["en"][id]); have != 0 && have != want {
			return failure(file, stands[id].line, "", fmt.Errorf("question %s: the number of translated answers is %d, but the lesson has %d: write one line starting with - per answer", id, have, want))
		}
	}
	l.texts[lang], l.gates[lang], l.whys[lang], l.stands[lang] = texts, gates, whys, stands
	l.labels[lang], l.sections[lang] = ownLabels, section
	return nil
}

var (
	answerMark      = regexp.MustCompile(`^(?:(?:[-*+–—]|\d+[.)])[\t\p{Zs}]|[－•·]|\d+[、．）])`)
	explanationMark = regexp.MustCompile(`^[>＞》]`)
)

// normalizeTranslation converts the other Markdown and full-width forms of a heading, an answer or an
// explanation to the form that Translate reads. id is the current section, and answered reports
// whether the section has an answer yet.
func (l *Lesson) normalizeTranslation(line, id string, answered bool) string {
	if rest := strings.TrimLeft(line, "#＃"); rest != line {
		heading := strings.Trim(ascii(rest, nil), " #:")
		if strings.EqualFold(heading, labelsHeading) {
			return "# " + labelsHeading
		}
		// Text can start with an issue number such as #3157.
		if l.texts["en"][heading] != "" || trimSpace(rest) != rest || goodID(heading) && !digits(heading) {
			return "# " + heading
		}
	}
	if l.gates["en"][id] == nil {
		return line
	}
	if mark := answerMark.FindString(line); mark != "" {
		return "- " + line[len(mark):]
	}
	if mark := explanationMark.FindString(line); mark != "" && answered {
		return "> " + line[len(mark):]
	}
	return line
}

// Prose writes the narration in a language, as Translate reads it; what is not translated stands in English, to
// be written over.
func (l *Lesson) Prose(lang string) string {
	var b strings.Builder
	for _, id := range l.order {
		said := cmp.Or(l.texts[lang][id], l.texts["en"][id])
		fmt.Fprintf(&b, "# %s\n%s\n", id, said)
		options, whys := l.gates[lang][id], l.whys[lang][id]
		if len(options) == 0 {
			options, whys = l.gates["en"][id], l.whys["en"][id]
		}
		for i, o := range options {
			b.WriteString("- " + o + "\n")
			if i < len(whys) {
				b.WriteString("> " + whys[i] + "\n")
			}
		}
		b.WriteByte('\n')
	}
	if len(l.labels[lang]) > 0 {
		b.WriteString("# " + labelsHeading + "\n")
		for _, own := range l.labels[lang] {
			b.WriteString(own.english + " = " + own.translated + "\n")
		}
		b.WriteByte('\n')
	}
	return strings.TrimSuffix(b.String(), "\n")
}
