package quantity

import (
	"errors"
	"regexp"
	"strings"
	"time"
)

// Cut reads the longest value at the start of a line, with a function such as Duration. A value can have several
// words. After an error, rest is the whole line.
func Cut[T any](line string, read func(string) (T, error)) (value T, rest string, err error) {
	for end := min(len(line), maxExpression); end > 0; end-- {
		if !canEndAt(line, end) {
			continue
		}
		value, err = read(line[:end])
		switch {
		case err == nil:
			return value, line[end:], nil
		case !errors.Is(err, ErrSyntax):
			return value, line, err
		}
	}
	return value, line, ErrSyntax
}

// canEndAt reports whether a word of the line ends at an offset.
func canEndAt(line string, end int) bool {
	if strings.ContainsRune(" ,", rune(line[end-1])) {
		return false
	}
	return end == len(line) || strings.ContainsRune(" \t,:)]{}=!<>&|+", rune(line[end])) || strings.HasPrefix(line[end:], "..")
}

// Respell rewrites the duration after each match of before, so that time.ParseDuration reads it. It leaves any
// other text alone. The error is an *AmbiguousError.
func Respell(line string, before *regexp.Regexp) (string, error) {
	var out strings.Builder
	done := 0
	for _, match := range before.FindAllStringIndex(line, -1) {
		start := match[1]
		d, rest, err := Cut(line[start:], Duration)
		if Ambiguous(err) != nil {
			return line, err
		}
		if err != nil || start < done {
			continue
		}
		end := len(line) - len(rest)
		if _, notGo := time.ParseDuration(line[start:end]); notGo != nil {
			out.WriteString(line[done:start] + d.String())
			done = end
		}
	}
	return out.String() + line[done:], nil
}
