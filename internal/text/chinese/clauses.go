package chinese

import (
	"strings"
	"unicode/utf8"
)

// joints separate the clauses of an error message, loosest first. Each has its Chinese form.
var joints = [][2]string{{": ", "："}, {", as in ", "，例如 "}, {", such as ", "，例如 "}, {" such as ", "，例如 "}}

// Clauses translates an error message clause by clause.
func (all Patterns) Clauses(text string) string {
	if head, guess, ok := strings.Cut(text, " (did you mean "); ok {
		guess, rest, _ := strings.Cut(guess, "?)")
		return all.Clauses(head) + "（是否想写 " + guess + "？）" + all.Clauses(rest)
	}
	for _, joint := range joints {
		head, tail, ok := cutOutsideQuotes(text, joint[0])
		if !ok {
			continue
		}
		head, translated := all.Clauses(head), all.Clauses(tail)
		if joint[0] == ": " && !endsInHan(head) && !startsWithHan(translated) { // a header such as "id: x"
			return head + joint[0] + translated
		}
		return head + joint[1] + translated
	}
	return all.errorClause(text)
}

// errorClause translates one clause with the most specific pattern that matches it.
func (all Patterns) errorClause(clause string) string {
	if strings.HasPrefix(clause, `"`) && strings.Index(clause[1:], `"`) == len(clause)-2 {
		return clause
	}
	best, pattern, parts := 0, "", []string(nil)
	for _, pair := range all {
		fixed := strings.Split(pair[0], "*")
		weight := len(pair[0]) - len(fixed) + 1
		if between, ok := fits(fixed, clause); ok && weight > best && quotesAreWhole(between) {
			best, pattern, parts = weight, pair[1], between
		}
	}
	if best == 0 {
		return clause
	}
	pieces := strings.Split(pattern, "*")
	out := pieces[0]
	for i, part := range parts {
		if part = all.errorClause(part); best < weakPattern && isEnglish(part) {
			return clause
		}
		out = joinWords(joinWords(out, part), pieces[i+1])
	}
	return out
}

// weakPattern is the length below which a pattern such as "no *" also matches clauses that it is not meant for.
const weakPattern = 5

// isEnglish reports whether a text has two lower-case words in a row.
func isEnglish(text string) bool {
	previous := false
	for word := range strings.FieldsSeq(text) {
		lower := strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == ""
		if lower && previous {
			return true
		}
		previous = lower
	}
	return false
}

// quotesAreWhole reports whether no part begins or ends inside quoted text.
func quotesAreWhole(parts []string) bool {
	for _, part := range parts {
		if (strings.Count(part, `"`)-strings.Count(part, `\"`))%2 == 1 {
			return false
		}
	}
	return true
}

func cutOutsideQuotes(text, sep string) (before, after string, ok bool) {
	for from := 0; ; from++ {
		at := strings.Index(text[from:], sep)
		if at < 0 {
			return text, "", false
		}
		if from += at; quotesAreWhole([]string{text[:from]}) {
			return text[:from], text[from+len(sep):], true
		}
	}
}

// joinWords concatenates two texts, without a space between Chinese characters.
func joinWords(a, b string) string {
	if left, right := strings.TrimSuffix(a, " "), strings.TrimPrefix(b, " "); endsInHan(left) && startsWithHan(right) {
		return left + right
	}
	return a + b
}

func startsWithHan(s string) bool { r, _ := utf8.DecodeRuneInString(s); return isHan(r) }
func endsInHan(s string) bool     { r, _ := utf8.DecodeLastRuneInString(s); return isHan(r) }
