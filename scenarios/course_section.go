package scenarios

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// CourseSection returns the entries below "==== course" in the lesson's file or in a translation. Only
// those of a built-in lesson have an effect. The type is internal to this module, and its API can change.
func (l *Lesson) CourseSection(lang string) coursefile.Section { return l.sections[lang] }

// cutCourseSection splits the lines of a file before its course section, if it has one.
func cutCourseSection(lines []string) (scenario, section []string) {
	at := slices.IndexFunc(lines, isCourseMarker)
	if at < 0 {
		return lines, nil
	}
	return lines[:at:at], lines[at:]
}

func isCourseMarker(line string) bool {
	line = trimSpace(line)
	if !strings.HasPrefix(line, "====") && !strings.HasPrefix(line, "＝") {
		return false
	}
	word, rest := firstWord(line)
	return strings.EqualFold(word+" "+rest, coursefile.Marker)
}

// readCourseSection parses the lines of a section. above is the number of lines before them.
func readCourseSection(file string, above int, lines []string) (section coursefile.Section, err error) {
	for i, line := range lines {
		line = trimSpace(line)
		if i == 0 || pasted.StartsWithFence(line) || line == pasted.Comment {
			continue
		}
		if err := section.ReadLine(above+i+1, line); err != nil {
			at := &parser{file: file, line: above + i + 1, text: line}
			return nil, cmp.Or(at.readable(), at.fail("%w", err))
		}
	}
	return section, nil
}

// withCourseSection returns the text of a file that has these lines and the lesson's course section.
func (l *Lesson) withCourseSection(lines []string) string {
	return strings.Join(slices.Concat(lines, l.sectionLines), "\n")
}
