package quantity

import (
	"errors"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// maxExact is the largest whole number up to which a float64 holds every whole number.
const maxExact = 1 << 53

// exponents has the suffixes that multiply a number. It lacks "m", which Kubernetes uses for a thousandth.
var exponents = map[string]string{
	"": "", "k": "e3", "K": "e3", "千": "e3", "thousand": "e3", "万": "e4", "萬": "e4", "w": "e4", "W": "e4",
	"M": "e6", "百万": "e6", "million": "e6", "亿": "e8",
}

var (
	leadingDigits = regexp.MustCompile(`^\.?\d+([.,_' ]\d+)*\.?([eE][-+]?\d+)?`)
	thousands     = regexp.MustCompile(`^[1-9]\d*([,' ]\d\d\d)+(\.\d*)?$`)
	dotThousands  = regexp.MustCompile(`^[1-9]\d?\d?(\.\d\d\d)+$`)
	decimalComma  = regexp.MustCompile(`^\d+,\d+$`)
	conversion    = regexp.MustCompile(`^(u?int(?:8|16|32|64)?|float32|float64|rate\.Limit)\(`)
	separators    = strings.NewReplacer(",", "", "'", "", " ", "")
	perUnit       = regexp.MustCompile(`(?i)^(.+?) ?(?:req|requests?|ops|次|个)? ?(?:/|per |每) ?(.+)$`)
	perSecond     = regexp.MustCompile(`(?i) ?[qr]ps$`)
	unitFirst     = regexp.MustCompile(`^每(\D+?) ?(\d.*)$`)
)

// Count reads a whole number, such as 10000, 10,000, 10 000, 10_000, 1e4, 10k or 1万. 10.000 is ambiguous.
func Count(text string) (int, error) {
	if n, err := strconv.Atoi(text); err == nil {
		return n, nil
	}
	text = strings.TrimRight(tidy(text), "个次 ")
	if err := checkDot(text); err != nil {
		return 0, err
	}
	n, err := number(text)
	switch {
	case err != nil:
		return 0, err
	case n != math.Trunc(n):
		return 0, ErrSyntax
	case math.Abs(n) >= min(maxExact, math.MaxInt):
		return 0, ErrRange
	}
	return int(n), nil
}

// Range reads two counts, as in 1..10k.
func Range(text string) (from, to int, err error) {
	low, high, _ := strings.Cut(text, "..")
	if from, err = Count(low); err == nil {
		to, err = Count(high)
	}
	return from, to, err
}

// Decimal reads a finite number that can have a fraction, in the spellings of Count. A measurement such as
// 2.333 is a fraction. 1.000 and 1.500 are ambiguous, because a fraction needs no trailing zeros.
func Decimal(text string) (float64, error) {
	text = tidy(text)
	if err := checkDot(text); err != nil && strings.HasSuffix(text, "00") {
		return 0, err
	}
	return number(text)
}

// Percent reads 5, 5% or 5 percent as 5.
func Percent(text string) (float64, error) {
	text, hasSign := strings.CutSuffix(tidy(text), "%")
	if !hasSign {
		text = strings.TrimSuffix(text, "percent")
	}
	return number(text)
}

// Fraction reads 0.05 or 5% as 0.05.
func Fraction(text string) (float64, error) {
	if n, err := number(tidy(text)); err == nil {
		return n, nil
	}
	n, err := Percent(text)
	return n / 100, err
}

// Rate returns a number per second. It reads a Decimal, 20/s, 20 req/s, 20 QPS, 600 per minute, 1/5s or 每秒20次.
func Rate(text string) (float64, error) {
	text = unitFirst.ReplaceAllString(tidy(text), "$2/$1")
	parts := perUnit.FindStringSubmatch(text)
	if parts == nil {
		return Decimal(perSecond.ReplaceAllString(text, ""))
	}
	n, err := Decimal(parts[1])
	if err != nil {
		return 0, err
	}
	period, isUnit := units[strings.ToLower(parts[2])]
	if !isUnit {
		if period, err = Duration(parts[2]); err != nil {
			return 0, err
		}
	}
	rate := n / (float64(period) / float64(time.Second))
	if period <= 0 || math.IsInf(rate, 0) {
		return 0, ErrRange
	}
	return rate, nil
}

// checkDot returns an error if the only dot of a number can also separate thousands.
func checkDot(text string) error {
	_, digits := cutSign(text)
	if strings.Count(digits, ".") != 1 || !dotThousands.MatchString(digits) {
		return nil
	}
	fraction := strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
	return &AmbiguousError{Text: text, Readings: [2]string{fraction, strings.Replace(text, ".", "", 1)}}
}

// number reads a tidy text that has a sign, digits and one of the exponents, or a Go conversion.
func number(text string) (float64, error) {
	if conversion.MatchString(text) {
		return evaluate(text, 0)
	}
	sign, text := cutSign(arabic(text))
	digits, suffix := cutDigits(text)
	exponent, known := exponents[suffix]
	if !known {
		return 0, ErrSyntax
	}
	n, err := readDigits(digits, exponent)
	return sign * n, err
}

// cutDigits splits off the leading digits with their separators.
func cutDigits(text string) (digits, rest string) {
	digits = leadingDigits.FindString(text)
	return digits, strings.TrimSpace(text[len(digits):])
}

// readDigits takes the exponent as text, because 1.1 times 1000 is not exactly 1100 in floating point.
func readDigits(digits, exponent string) (float64, error) {
	switch {
	case thousands.MatchString(digits):
		digits = separators.Replace(digits)
	case strings.Count(digits, ".") > 1 && dotThousands.MatchString(digits):
		digits = strings.ReplaceAll(digits, ".", "")
	case strings.HasPrefix(digits, "0,"): // no group of thousands follows a zero
		digits = strings.Replace(digits, ",", ".", 1)
	case decimalComma.MatchString(digits):
		whole, fraction, _ := strings.Cut(digits, ",")
		return 0, &AmbiguousError{Text: digits, Readings: [2]string{whole + "." + fraction, strings.TrimLeft(whole, "0") + fraction}}
	}
	n, err := strconv.ParseFloat(strings.ReplaceAll(digits, "_", "")+exponent, 64)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return 0, ErrRange
	case err != nil:
		return 0, ErrSyntax
	}
	return n, nil
}
