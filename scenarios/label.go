package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/chinese"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// labels holds the translations of the step labels that several scenarios share, by language.
var labels = map[string]chinese.Patterns{"zh": chinese.ReadPatterns(labelsZH)}

// labelsHeading starts the labels of a translation. It has a space, so it cannot be an id.
const labelsHeading = "step labels"

// labelTranslation is a line below labelsHeading.
type labelTranslation struct {
	english, translated string
	at                  standing
}

// Label translates a step's label with the built-in lessons' labels and the shared patterns. It returns
// any other label, such as "MODIFIED p1@11", unchanged.
func Label(lang, label string) string {
	if translated := lessonLabels.Get()[labelKey{lang, label}]; translated != "" {
		return translated
	}
	return labels[lang].Label(label)
}

type labelKey struct{ lang, english string }

// readLessonLabels returns the translated labels of the built-in lessons without parsing the lessons. If several
// translate a label, the lowest number wins. A test checks that the result agrees with [Lesson.Translate].
func readLessonLabels() map[labelKey]string {
	all := map[labelKey]string{}
	for _, lang := range Languages[1:] {
		for _, s := range Index().ByNumber {
			prose, _ := Files(s.ID + "." + lang + ".md")
			_, section, _ := strings.Cut(prose, "# "+labelsHeading)
			section, _, _ = strings.Cut(section, "\n# ")
			for line := range strings.Lines(section) {
				english, translated, ok := strings.Cut(trimSpace(line), " = ")
				key := labelKey{lang, english}
				if ok && all[key] == "" {
					all[key] = translated
				}
			}
		}
	}
	return all
}

// Label is like the function [Label], but it prefers the lesson's own translation. l can be nil.
func (l *Lesson) Label(lang, label string) string {
	if translated := l.ownLabel(lang, label); translated != "" {
		return translated
	}
	return Label(lang, label)
}

func (l *Lesson) ownLabel(lang, label string) string {
	if l == nil {
		return ""
	}
	for _, own := range l.labels[lang] {
		if own.english == label {
			return own.translated
		}
	}
	return ""
}

// stepLabels returns the English labels of the steps on all queues.
func (l *Lesson) stepLabels() (all []string) {
	for _, queue := range l.Queues {
		for _, it := range l.On(queue).Items {
			all = append(all, it.Label)
		}
	}
	return all
}

// readLabel parses "English = translation". Either side can contain an equals sign, so it splits the line
// after the longest known label, or else at the first sign.
func (p *parser) readLabel(line string, known []string) (label labelTranslation, err error) {
	if err := p.fits("a label", line, 2*MaxText); err != nil {
		return label, err
	}
	for i, r := range line {
		if r != '=' && r != '＝' {
			continue
		}
		english := trimSpace(line[:i])
		if typed := ascii(english, nil); slices.Contains(known, typed) {
			english = typed
		}
		if label.english == "" || slices.Contains(known, english) {
			label = labelTranslation{english, trimSpace(line[i+len(string(r)):]), standing{p.file, p.line}}
		}
	}
	if label.english == "" || label.translated == "" {
		return label, p.fail("%q: expected a step label, an equals sign and its translation", line)
	}
	return label, nil
}

// unusedLabels reports the translated labels that no step has.
func (t *linter) unusedLabels(lang string) {
	known := t.stepLabels()
	for _, own := range t.labels[lang] {
		if !slices.Contains(known, own.english) {
			t.sayAt(own.at, "no step has the label %q%s", own.english, suggest.Near(own.english, known))
		}
	}
}
