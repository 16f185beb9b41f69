// Package lessonref reads and replaces the references to lessons in a text, such as {S07}.
package lessonref

import (
	"regexp"
	"strings"
)

var (
	number    = regexp.MustCompile(`\bS1?\d\d\b`)
	reference = regexp.MustCompile(`\{(S\d+)\}`)
	// chineseReference also matches the words and spaces around a reference, which suit only a number.
	chineseReference = regexp.MustCompile(`第 ?\{S\d+\} ?课| ?\{S\d+\} ?`)
)

// Lookup returns the text for a lesson's number, or "" to leave its references unchanged.
type Lookup func(number string) string

// Replace replaces each reference with the result of name.
func Replace(text string, name Lookup) string { return replace(reference, text, name) }

// Cite replaces each reference with a quoted title. lang is the language of the text.
func Cite(lang, text string, title Lookup) string {
	pattern := reference
	if lang == "zh" {
		pattern = chineseReference
	}
	return replace(pattern, text, func(number string) string {
		if t := title(number); t != "" {
			return "“" + strings.Trim(t, "“”") + "”"
		}
		return ""
	})
}

func replace(pattern *regexp.Regexp, text string, lookup Lookup) string {
	if !strings.Contains(text, "{S") {
		return text
	}
	return pattern.ReplaceAllStringFunc(text, func(match string) string {
		if found := lookup(Numbers(match)[0]); found != "" {
			return found
		}
		return match
	})
}

// Numbers returns the numbers of the lessons that a text refers to.
func Numbers(text string) (numbers []string) {
	for _, m := range reference.FindAllStringSubmatch(text, -1) {
		numbers = append(numbers, m[1])
	}
	return numbers
}

// BareNumbers returns the lesson numbers in a text that lack their braces.
func BareNumbers(text string) []string {
	return number.FindAllString(reference.ReplaceAllString(text, ""), -1)
}
