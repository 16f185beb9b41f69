package load

import (
	"math"
	"strconv"
	"time"
)

// Span returns a time with two or three digits, such as "34 min".
func Span(t Text, d time.Duration) string { return span(t, d, math.Round) }

// SpanDown is like Span, but never rounds up. Use it for a lower bound.
func SpanDown(t Text, d time.Duration) string { return span(t, d, math.Floor) }

func span(t Text, d time.Duration, round func(float64) float64) string {
	unit, key := time.Hour, "load.unit.h"
	switch {
	case d > 0 && d < time.Second:
		unit, key = time.Millisecond, "load.unit.ms"
	case d < 2*time.Minute:
		unit, key = time.Second, "load.unit.s"
	case d < 2*time.Hour:
		unit, key = time.Minute, "load.unit.min"
	}
	n := round(float64(d) / float64(unit))
	if d < 10*unit {
		n = round(float64(10*d)/float64(unit)) / 10
	}
	return t(key, "n", strconv.FormatFloat(n, 'f', -1, 64))
}

// Count returns a number that is not negative, with commas between its thousands.
func Count(n int) string {
	digits := strconv.Itoa(n)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}
