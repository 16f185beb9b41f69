package scenarios

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// These match what precedes a duration.
var (
	beforeHandlerTime = regexp.MustCompile(`=`)
	beforeClock       = regexp.MustCompile(`(^| )t=([^=]*\.\.)?`)
	beforeTimeInItem  = regexp.MustCompile(`^t=|@|\.\.`)
)

// failValue is like fail, but names both readings if err is about an ambiguous value.
func (p *parser) failValue(err error, format string, args ...any) error {
	return p.fail("%w", quantity.Explain(err, fmt.Errorf(format, args...)))
}

// readQPS reads a rate. Stored scenarios can have a fraction such as 2.500, so that gets only a warning.
func (p *parser) readQPS(text string) (float64, error) {
	qps, err := quantity.Rate(text)
	fraction, notFraction := strconv.ParseFloat(text, 64)
	if ambiguous := quantity.Ambiguous(err); ambiguous != nil && notFraction == nil {
		p.warn("fraction", strings.Join(ambiguous.Readings[:], " / "))
		return fraction, nil
	}
	return qps, err
}

// readSeed reads a count, or any uint64.
func readSeed(text string) (uint64, error) {
	if n, err := quantity.Count(text); n >= 0 && !errors.Is(err, quantity.ErrRange) {
		return uint64(n), err
	}
	return strconv.ParseUint(text, 10, 64)
}

// splitSettings splits a header's value at spaces, except inside a value such as max=5 * time.Minute.
func splitSettings(text string) (settings []string) {
	for word := range strings.FieldsSeq(text) {
		if last := len(settings) - 1; last >= 0 && continuesSetting(settings[last], word) {
			settings[last] += " " + word
		} else {
			settings = append(settings, word)
		}
	}
	return settings
}

// continuesSetting reports whether a word belongs to the setting before it.
func continuesSetting(setting, word string) bool {
	if strings.Contains(word, "=") || slices.Contains(limiterPresets, word) || slices.Contains(limiterPresets, setting) {
		return false
	}
	// The default resync period can follow that of a kind, as in Node=1m 30s.
	name, value, _ := strings.Cut(setting, "=")
	_, incomplete := quantity.Duration(value)
	isKindsPeriod := name != strings.ToLower(name) && incomplete == nil
	return !isKindsPeriod || strings.ContainsAny(word[:1], "*/+")
}

// respellTimes writes the times in a line of assertions as the state prints them.
func respellTimes(line string) (string, error) {
	line, err := quantity.Respell(line, beforeClock)
	for _, item := range splitItems(line) {
		view, _, _ := strings.Cut(item, "=")
		hasTimes := view == "t" || strings.HasSuffix(strings.TrimSuffix(view, "~"), "heap")
		if hasTimes && err == nil {
			var respelled string
			respelled, err = quantity.Respell(item, beforeTimeInItem)
			line = strings.Replace(line, item, respelled, 1)
		}
	}
	return line, err
}

// isQuantity reports whether a word such as ＋５秒 or w｛1..1万｝ is ASCII syntax around a number with a Chinese unit.
var isQuantity = regexp.MustCompile(`^(\+|t=|prio=|resync=|[\w-]*\{\d+\.\.)([\d.]+[毫秒分钟小时天千万]+)+\}?$`).MatchString
