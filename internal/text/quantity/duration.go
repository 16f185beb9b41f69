package quantity

import (
	"math"
	"regexp"
	"strings"
	"time"
	"unicode"
)

// units maps each lower-case name of a unit to its length.
var units = func() map[string]time.Duration {
	byName := map[string]time.Duration{}
	for unit, names := range map[time.Duration]string{
		time.Nanosecond:    "ns nanosecond nanoseconds 纳秒",
		time.Microsecond:   "us µs μs usec microsecond microseconds 微秒",
		time.Millisecond:   "ms msec msecs millis millisecond milliseconds 毫秒",
		time.Second:        "s sec secs second seconds 秒 秒钟",
		time.Minute:        "m min mins minute minutes 分 分钟 分鐘",
		time.Hour:          "h hr hrs hour hours 时 小时 个小时 小時",
		24 * time.Hour:     "d day days 天",
		7 * 24 * time.Hour: "w week weeks 周",
	} {
		for name := range strings.FieldsSeq(names) {
			byName[name] = unit
		}
	}
	return byName
}()

var clock = regexp.MustCompile(`^(\d+):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?$`)

// Duration reads what time.ParseDuration reads, and also 1 min, 1 hr 30 min, 1分30秒, 2d, 00:01:30 and Go
// expressions such as 30 * time.Second. Every number but 0 needs a unit. 1:30 and 1,500s are ambiguous.
func Duration(text string) (time.Duration, error) {
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil
	}
	text = strings.ToLower(tidy(text))
	if strings.Contains(text, "time.") {
		return goDuration(text)
	}
	if parts := clock.FindStringSubmatch(text); parts != nil {
		hoursAndMinutes := parts[1] + "h" + parts[2] + "m"
		if parts[3] == "" {
			return 0, &AmbiguousError{Text: text, Readings: [2]string{parts[1] + "m" + parts[2] + "s", hoursAndMinutes}}
		}
		text = hoursAndMinutes + parts[3] + "s"
	}
	if unit, isHalf := strings.CutPrefix(text, "半"); isHalf && units[unit] != 0 {
		return units[unit] / 2, nil
	}
	return sumOfUnits(arabic(text))
}

// DurationIn is like Duration, but also reads a bare number as a multiple of unit. Prometheus reports seconds.
func DurationIn(text string, unit time.Duration) (time.Duration, error) {
	_, unsigned := cutSign(tidy(text))
	if _, suffix := cutDigits(unsigned); suffix != "" {
		return Duration(text)
	}
	if _, err := readAmount(unsigned, unit); Ambiguous(err) != nil {
		return 0, err
	}
	n, err := Decimal(text)
	if err != nil {
		return 0, err
	}
	return nanoseconds(n * float64(unit))
}

// sumOfUnits reads one or more numbers that each have a unit, from the largest to the smallest.
func sumOfUnits(text string) (time.Duration, error) {
	sign, text := cutSign(text)
	if text == "0" {
		return 0, nil
	}
	total, previous := 0.0, time.Duration(math.MaxInt64)
	for {
		digits, rest := cutDigits(text)
		text = strings.TrimLeftFunc(rest, unicode.IsLetter)
		unit, known := units[strings.TrimSuffix(rest, text)]
		if !known || unit >= previous {
			return 0, ErrSyntax
		}
		n, err := readAmount(digits, unit)
		if err != nil {
			return 0, err
		}
		total += n * float64(unit)
		previous = unit
		if text == "" {
			return nanoseconds(sign * total)
		}
		text = strings.TrimPrefix(strings.TrimSpace(text), "and ")
	}
}

// oneComma matches a number whose comma can be a decimal comma.
var oneComma = regexp.MustCompile(`^([1-9]\d{0,2}),(\d{1,3})$`)

// readAmount reads the number before a unit. Unlike a count, it often has a fraction.
func readAmount(digits string, unit time.Duration) (float64, error) {
	parts := oneComma.FindStringSubmatch(digits)
	isRoundThousands := unit < time.Second && strings.HasSuffix(digits, ",000")
	if parts == nil || isRoundThousands {
		return readDigits(digits, "")
	}
	decimal := parts[1] + "." + parts[2]
	if !thousands.MatchString(digits) {
		return readDigits(decimal, "")
	}
	decimal = strings.TrimSuffix(strings.TrimRight(decimal, "0"), ".")
	return 0, &AmbiguousError{Text: digits, Readings: [2]string{decimal, parts[1] + parts[2]}}
}

func nanoseconds(n float64) (time.Duration, error) {
	if math.IsNaN(n) || math.Abs(n) >= math.MaxInt64 {
		return 0, ErrRange
	}
	return time.Duration(math.Round(n)), nil
}
