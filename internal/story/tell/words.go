package tell

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/text"
)

// dot stands between parts of a line. Where the line breaks, it goes along with what follows.
const dot = " ·\u00a0"

// preciseBelow is the time below which a fraction of a millisecond matters.
const preciseBelow = 20 * time.Millisecond

// Wait prints a wait as people say it: 10ms, 9.6s, 2m, 16m40s.
func Wait(d time.Duration) string {
	switch {
	case d >= 100*time.Second:
		d = d.Round(time.Second)
	case d >= time.Second:
		d = d.Round(10 * time.Millisecond)
	case d >= preciseBelow:
		d = d.Round(time.Millisecond)
	case d >= time.Millisecond:
		d = d.Round(10 * time.Microsecond)
	}
	text := d.String()
	for _, empty := range []string{"m0s", "h0m"} {
		if strings.HasSuffix(text, empty) {
			text = text[:len(text)-2]
		}
	}
	return text
}

// Tenths prints a wait to the tenth of a second, so that it can be read while it changes.
func Tenths(ns int64) string {
	return Wait(time.Duration(max(ns, 0)).Round(100 * time.Millisecond))
}

// Seconds prints a moment: 72.3 s.
func Seconds(ns int64) string {
	if time.Duration(ns) >= preciseBelow {
		ns -= ns % 1e6
	}
	ns -= ns % 1e3
	return strconv.FormatFloat(float64(ns)/1e9, 'f', -1, 64) + " s"
}

// Clock prints a moment as the stage does: 72.3 s, 21m51s.
func Clock(ns int64) string {
	if ns >= 100e9 {
		return time.Duration(ns).Round(time.Second).String()
	}
	return Seconds(ns)
}

// Middle limits a text from outside, such as an error or a URL, to n characters. A key has its label instead.
func Middle(s string, n int) string {
	r := []rune(s)
	if len(r) <= n {
		return s
	}
	return string(r[:n/2]) + "…" + string(r[len(r)-(n-1)/2:])
}

// OrDash is s, or a dash where there is nothing.
func OrDash(s string) string {
	if s == "" {
		return "–"
	}
	return s
}

// Bytes prints a size as people say it: 12 KB, 3.4 MB.
func Bytes(n int) string {
	if n < 1<<20 {
		return strconv.Itoa((n+1023)/1024) + " KB"
	}
	return strconv.FormatFloat(float64(n)/(1<<20), 'f', 1, 64) + " MB"
}

// WholeItems limits a list in the notation of assertions, such as "{n1:[a b] n2:[c]}", to about n characters. It leaves
// out items in the middle, and keeps the first and the last one.
func WholeItems(list string, n int) string {
	list = text.Visible(list)
	if utf8.RuneCountInString(list) <= n {
		return list
	}
	items := outerItems(list)
	if isLong := func(item string) bool { return len(item) > n }; slices.ContainsFunc(items, isLong) {
		items = strings.Split(list, " ") // an inner list has to lose items too
	}
	last := len(items) - 1
	used := utf8.RuneCountInString(items[0] + " … " + items[last])
	for i := 1; i < last; i++ {
		if used += 1 + utf8.RuneCountInString(items[i]); used > n {
			return strings.Join(items[:i], " ") + " … " + items[last]
		}
	}
	return list
}

// outerItems splits a list at the spaces that are not in an inner list.
func outerItems(list string) (items []string) {
	depth, start := 0, 0
	for i, r := range list {
		switch {
		case r == '[' || r == '{':
			depth++
		case r == ']' || r == '}':
			depth--
		case r == ' ' && depth <= 1:
			items, start = append(items, list[start:i]), i+1
		}
	}
	return append(items, list[start:])
}
