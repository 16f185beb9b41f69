// Package chinese translates step labels and error messages by patterns, and lints Chinese text.
package chinese

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// sayInstead are words that would be a second one for a thing that has one already, and counters
// that their nouns do not take.
var sayInstead = [][2]string{
	{"限流", "限速"}, {"等待堆", "延迟堆"}, {"堆上", "堆里"}, {"工作 queue", "工作队列"}, {"work queue", "工作队列"},
	{"应答", "响应"}, {"答复", "响应"}, {"回应", "响应"}, {"被告知", "得到通知"},
	{"上架", "存入 store"}, {"下架", "离开 store"}, {"架子", "store"},
	{"画廊", "图集"}, {"填满", "填充 or 同步好"},
	{"个列表", "份列表"}, {"个通知", "条通知"}, {"个变更", "次变更"},
}

// Faults returns the mistakes of wording, punctuation and spacing in a text without markup. banned lists
// translations of names that stay in English, and maxSentence is in Han characters.
func Faults(text string, banned []string, maxSentence int) (bad []string) {
	for _, word := range banned {
		if strings.Contains(text, word) {
			bad = append(bad, fmt.Sprintf("says %s; keep the English name", word))
		}
	}
	for _, w := range sayInstead {
		if strings.Contains(text, w[0]) {
			bad = append(bad, fmt.Sprintf("says %s; the standard term is %s", w[0], w[1]))
		}
	}
	for _, name := range [][2]string{{"pod", "Pod"}, {"list", "LIST or 列表"}} {
		parts := strings.Split(text, name[0])
		for i, part := range parts[1:] {
			before, _ := utf8.DecodeLastRuneInString(strings.TrimSuffix(parts[i], " ")) // a relist is none, nor a value in a row of them
			if next, _ := utf8.DecodeRuneInString(strings.TrimPrefix(part, " ")); (isHan(before) || i == 0 && before == utf8.RuneError) && (isHan(next) || isFull(next)) {
				bad = append(bad, fmt.Sprintf("says %s; use %s", name[0], name[1]))
			}
		}
	}
	runes := []rune(text)
	for i := 1; i < len(runes); i++ {
		a, b := runes[i-1], runes[i]
		around := string(runes[max(0, i-6):min(len(runes), i+6)])
		switch {
		case isHan(a) && isHalf(b) || isHalf(a) && isHan(b):
			bad = append(bad, fmt.Sprintf("%q has half-width punctuation", around))
		case isFull(a) && b == ' ' || a == ' ' && isFull(b):
			bad = append(bad, fmt.Sprintf("%q has a space next to full-width punctuation", around))
		case isHan(a) && isLatin(b) || isLatin(a) && isHan(b):
			bad = append(bad, fmt.Sprintf("%q lacks a space", around))
		}
	}
	for _, sentence := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("。！？；|\n", r) }) {
		if n := utf8.RuneCountInString(sentence); strings.ContainsFunc(sentence, isHan) {
			if n = n - others(sentence)/2; n > maxSentence {
				bad = append(bad, fmt.Sprintf("a sentence of %d characters, %d at most: %s", n, maxSentence, sentence))
			}
		}
	}
	return bad
}

func others(s string) (n int) {
	for _, r := range s {
		if r < 0x2e80 {
			n++
		}
	}
	return n
}

func isHan(r rune) bool { return unicode.Is(unicode.Han, r) }

// isFull reports whether r is punctuation as wide as a Han character; quotes are, beside one.
func isFull(r rune) bool { return strings.ContainsRune("，。；：、？！（）“”", r) }

func isHalf(r rune) bool { return strings.ContainsRune(`,;:?!"`, r) }

// isLatin reports whether r is of a name, a number, or a place where one is filled in.
func isLatin(r rune) bool {
	return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || strings.ContainsRune("{}&@%", r)
}
