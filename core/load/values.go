package load

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// read returns the number that a text means in a field, or why the field refuses it.
func (f *Field) read(typed string) (float64, *Problem) {
	switch {
	case f.Word == auto && isLabel(typed, auto, "automatic|自动"):
		return float64(Auto), nil
	case f.Word == off && isLabel(typed, off, "none|never|no limit|unlimited|关闭|无|不限"):
		return 0, nil
	}
	n, err := f.parse(typed)
	if ambiguous := quantity.Ambiguous(err); ambiguous != nil {
		fraction, isKept := f.keptFraction(typed, ambiguous)
		if !isKept {
			return 0, &Problem{f.Name, "load.bad.ambiguous", readings(ambiguous)}
		}
		n, err = fraction, nil
	}
	switch {
	case err != nil:
		return 0, f.problem(typed)
	case f.Name == "qps" && n == -1: // rest.Config turns the limit off with -1
		return 0, nil
	case f.Name == "burst" && n == 0:
		return 0, &Problem{f.Name, "load.bad.burst", nil}
	case !f.allows(n):
		return 0, f.problem(typed)
	}
	return n, nil
}

func (f *Field) allows(n float64) bool {
	isOff := f.Word == off && n == 0
	return isOff || f.Min <= n && n <= f.Max
}

// parse reads a number in the field's unit, whatever its range.
func (f *Field) parse(typed string) (float64, error) {
	switch {
	case f.Name == "failures":
		return quantity.Percent(typed)
	case f.Name == "qps", f.Name == "bucket-qps":
		return quantity.Rate(typed)
	case f.Kind() == Decimal:
		return quantity.Decimal(typed)
	case f.Kind() == Whole:
		n, err := quantity.Count(typed)
		return float64(n), err
	}
	// Prometheus reports seconds with a fraction. A whole number more likely lacks its unit.
	if n, err := strconv.Atoi(normalise(typed)); err == nil && n > 0 {
		digits, other := strconv.Itoa(n), "m"
		if f.Max == hour {
			other = "ms"
		}
		return 0, &quantity.AmbiguousError{Text: digits, Readings: [2]string{digits + "s", digits + other}}
	}
	d, err := quantity.DurationIn(typed, time.Second)
	return float64(d), err
}

// keptFraction reads a number such as 2.500 with a decimal point, as stored files and links expect. It returns
// false for any other text, and for a count that is also valid as thousands. See [surprises] for the notice.
func (f *Field) keptFraction(typed string, e *quantity.AmbiguousError) (float64, bool) {
	if !strings.Contains(e.Text, ".") || normalise(typed) != e.Text {
		return 0, false
	}
	if thousands, _ := f.parse(e.Readings[1]); f.Kind() == Whole && f.allows(thousands) {
		return 0, false
	}
	n, err := f.parse(e.Text + "0") // four digits are never thousands
	return n, err == nil
}

// readings returns the placeholders of a message about an ambiguous value.
func readings(e *quantity.AmbiguousError) []string {
	return []string{"value", strconv.Quote(shorten(e.Text)), "first", shorten(e.Readings[0]), "second", shorten(e.Readings[1])}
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
