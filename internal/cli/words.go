package cli

import (
	"fmt"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/columns"
	"github.com/informerscope/informerscope/internal/text/linebreak"
)

// Value is a state as a message has room for it.
func Value(v string) string { return text.Visible(Short(v, 400)) }

// Printable makes the control characters in a text of several lines visible.
func Printable(s string) string {
	lines := strings.Split(s, "\n")
	for i := range lines {
		lines[i] = text.Visible(lines[i])
	}
	return strings.Join(lines, "\n")
}

// Short cuts a text in the middle.
func Short(v string, most int) string {
	r := []rune(v)
	if len(r) <= most {
		return v
	}
	return string(r[:most*2/3]) + " … " + string(r[len(r)-most/3:])
}

// Count is "1 step" or "2 steps".
func Count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// Wrap breaks s into lines of at most most columns: at blanks, and between the characters of
// scripts that have none.
func Wrap(s string, most int) []string {
	fits := func(line string) bool { return columns.Width(line) <= most }
	return linebreak.Breaker{Rule: linebreak.BetweenWords, Fits: fits, Hang: true}.Lines(s)
}

// Invariant returns the web app's description of an invariant, given the text that traces store.
func Invariant(stored string) string {
	if key := pipeline.PromiseKey(stored); key != "" {
		return strings.TrimSuffix(text.For("en").Text(key), ".")
	}
	return stored
}
