// Package baseline names the build that a benchmark compares this checkout with. See "Comparisons with earlier builds"
// in docs/development/testing.md.
package baseline

import (
	"os"
	"testing"
)

const variable = "INFORMERSCOPE_BASELINE"

// Command returns the path of the other build's informerscope, or "".
func Command() string { return os.Getenv(variable) }

// Require is like Command, but skips the test if there is no other build.
func Require(tb testing.TB) string {
	tb.Helper()
	if Command() == "" {
		tb.Skip("set " + variable)
	}
	return Command()
}
