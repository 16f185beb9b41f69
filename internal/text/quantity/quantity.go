// Package quantity reads the numbers and durations that users type or paste: 10k, 1万, 20/s, 5%, 1 min or
// 30 * time.Second. Pass the text as typed. The caller checks the range of the value, which can be negative.
// GoExpression writes a duration for generated code.
//
// Every error is ErrSyntax, ErrRange or an *AmbiguousError.
package quantity

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
)

var (
	// ErrSyntax means that the text is not a value of the requested kind.
	ErrSyntax = errors.New("invalid syntax")
	// ErrRange means that the value does not fit its Go type.
	ErrRange = errors.New("value out of range")
)

// AmbiguousError reports a text that has two meanings, such as 10.000.
type AmbiguousError struct {
	Text     string    // the ambiguous part of the value
	Readings [2]string // an unambiguous spelling of each meaning
}

func (e *AmbiguousError) Error() string { return e.In("en") }

// In returns the message in a language, "en" or "zh", without a full stop.
func (e *AmbiguousError) In(lang string) string {
	format := "%q can mean %s or %s: write the one that you mean"
	if lang == "zh" {
		format = "%q 可能是 %s，也可能是 %s：请写明是哪一个"
	}
	return fmt.Sprintf(format, e.Text, e.Readings[0], e.Readings[1])
}

// Ambiguous returns the AmbiguousError in err, or nil.
func Ambiguous(err error) *AmbiguousError {
	ambiguous, _ := errors.AsType[*AmbiguousError](err)
	return ambiguous
}

// Explain returns err if it names two readings, and otherwise the caller's usual error, which can be nil.
func Explain(err, usual error) error {
	if Ambiguous(err) != nil {
		return err
	}
	return usual
}

// lookalikes maps what input methods and word processors write to ASCII.
var lookalikes = map[rune]rune{'。': '.', '−': '-', '–': '-', '×': '*', '’': '\'', '‘': '\'', '“': '"', '”': '"'}

// tidy converts full-width characters to ASCII, and removes quotes, invisible characters and extra spaces.
func tidy(text string) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case '！' <= r && r <= '～':
			return r - '！' + '!'
		case lookalikes[r] != 0:
			return lookalikes[r]
		case unicode.Is(unicode.Cf, r):
			return -1
		}
		return r
	}, text)
	return strings.Trim(strings.Join(strings.Fields(text), " "), "\"'` ")
}

// cutSign splits off a leading + or -, and returns it as 1 or -1.
func cutSign(text string) (sign float64, rest string) {
	if rest, ok := strings.CutPrefix(text, "-"); ok {
		return -1, strings.TrimSpace(rest)
	}
	return 1, strings.TrimSpace(strings.TrimPrefix(text, "+"))
}
