package scenarios

import (
	"regexp"
	"strings"
)

// A text refers to a lesson by its number in braces, such as {S07}.
var (
	lessonNumber = regexp.MustCompile(`\bS1?\d\d\b`)
	lessonRef    = regexp.MustCompile(`\{(S\d+)\}`)
	// chineseLessonRef also matches the words and spaces around a reference, which suit only a number.
	chineseLessonRef = regexp.MustCompile(`第 ?\{S\d+\} ?课| ?\{S\d+\} ?`)
)

// lessonText returns the text for a lesson's number, or "" to leave its references unchanged.
type lessonText func(number string) string

// citeRefs replaces each reference with a quoted title. lang is the language of the text.
func citeRefs(lang, text string, title lessonText) string {
	pattern := lessonRef
	if lang == "zh" {
		pattern = chineseLessonRef
	}
	return replaceMatches(pattern, text, func(number string) string {
		if t := title(number); t != "" {
			return "“" + strings.Trim(t, "“”") + "”"
		}
		return ""
	})
}

func replaceMatches(pattern *regexp.Regexp, text string, lookup lessonText) string {
	if !strings.Contains(text, "{S") {
		return text
	}
	return pattern.ReplaceAllStringFunc(text, func(match string) string {
		if found := lookup(referredNumbers(match)[0]); found != "" {
			return found
		}
		return match
	})
}

// referredNumbers returns the numbers of the lessons that a text refers to.
func referredNumbers(text string) (numbers []string) {
	for _, m := range lessonRef.FindAllStringSubmatch(text, -1) {
		numbers = append(numbers, m[1])
	}
	return numbers
}

// bareNumbers returns the lesson numbers in a text that lack their braces.
func bareNumbers(text string) []string {
	return lessonNumber.FindAllString(lessonRef.ReplaceAllString(text, ""), -1)
}
