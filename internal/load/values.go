package load

import (
	"strconv"
	"strings"
	"time"
	"unicode"
)

// normalise returns a typed value in lower case, without spaces, and with ASCII for full-width characters.
func normalise(typed string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return -1
		}
		if '！' <= r && r <= '～' {
			r += '!' - '！'
		}
		return unicode.ToLower(r)
	}, typed)
}

// parseNumber accepts a comma only between thousands, because "1,5" may mean 1.5.
func parseNumber(text string) (float64, bool) {
	whole, _, _ := strings.Cut(text, ".")
	groups := strings.Split(whole, ",")
	for _, group := range groups[1:] {
		if len(group) != 3 || strings.TrimLeft(groups[0], "0") == "" {
			return 0, false
		}
	}
	n, err := strconv.ParseFloat(strings.Replace(text, ",", "", len(groups)-1), 64)
	return n, err == nil
}

var timeUnits = strings.NewReplacer(
	"milliseconds", "ms", "seconds", "s", "second", "s", "secs", "s", "sec", "s",
	"minutes", "m", "minute", "m", "mins", "m", "min", "m", "hours", "h", "hour", "h",
	"毫秒", "ms", "秒", "s", "分钟", "m", "分", "m", "小时", "h",
)

// parseTime reads a Go duration, whose units may be spelled out, and returns nanoseconds.
func parseTime(text string) (float64, bool) {
	d, err := time.ParseDuration(timeUnits.Replace(text))
	return float64(d), err == nil
}

// FormatTime returns an exact Go duration without empty units, such as 10m, 1000s or 350ms.
func FormatTime(d time.Duration) string {
	switch {
	case d < time.Minute:
		return d.String()
	case d%time.Hour == 0:
		return strconv.Itoa(int(d/time.Hour)) + "h"
	case d%time.Minute == 0:
		return strconv.Itoa(int(d/time.Minute)) + "m"
	case d%time.Second == 0:
		return strconv.Itoa(int(d/time.Second)) + "s"
	}
	return d.String()
}
