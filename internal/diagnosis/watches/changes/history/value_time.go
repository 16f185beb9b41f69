package history

import (
	"bytes"
	"regexp"
	"strconv"
	"time"
)

const (
	// A number is a Unix time only within maxOffset of the clock. A counter can have any size.
	maxOffset = 48 * time.Hour
	// A timestamp advances at most twice as far as the clock does, give or take maxJitter.
	maxJitter = 5 * time.Second
)

// timestamps matches dates, times of day, Go's monotonic clock readings, and numbers that can be a Unix
// time in seconds, or in ms, µs or ns.
var timestamps = regexp.MustCompile(`\d{4}-\d\d-\d\d[T _]\d\d[:.-]\d\d[:.-]\d\d([.,]\d+)?|\b\d\d:\d\d:\d\d(\.\d+)?|m=\+[\d.]+|\b\d{10}(\d{3}){0,3}(\.\d+)?\b`)

// followsClock reports whether the timestamps that differ between two texts behave like the time of
// their change, s. earlier holds the field's previous changes.
func followsClock(before, after []byte, earlier []Sample, s Sample) bool {
	old, now := timestamps.FindAll(before, -1), timestamps.FindAll(after, -1)
	for i := range min(len(old), len(now)) {
		if bytes.Equal(old[i], now[i]) {
			continue
		}
		from, _ := parseTimestamp(old[i])
		to, unix := parseTimestamp(now[i])
		if unix && to.Sub(s.At).Abs() > maxOffset {
			return false
		}
		// A date that runs ahead of the clock is progress, such as the position of a backfill.
		passed, known := sincePrevious(earlier, s)
		if known && (to.Sub(from)-passed).Abs() > passed.Abs()+maxJitter {
			return false
		}
	}
	return true
}

// sincePrevious returns the time from a field's previous change to s, if both have a time.
func sincePrevious(earlier []Sample, s Sample) (passed time.Duration, known bool) {
	if len(earlier) == 0 {
		return 0, false
	}
	previous := earlier[len(earlier)-1]
	return s.At.Sub(previous.At), !s.Untimed && !previous.Untimed
}

// parseTimestamp returns the second of a match of timestamps, or the zero time if the match has no date.
func parseTimestamp(match []byte) (at time.Time, unix bool) {
	const unixDigits, layout = len("1700000000"), "20060102150405"
	if seconds, err := strconv.ParseInt(string(match[:min(len(match), unixDigits)]), 10, 64); err == nil {
		return time.Unix(seconds, 0), true
	}
	digits := bytes.Join(bytes.FieldsFunc(match, func(c rune) bool { return !isDigit(byte(c)) }), nil)
	at, _ = time.Parse(layout, string(digits[:min(len(digits), len(layout))]))
	return at, false
}
