// Package leak fails a test run that leaves goroutines of this module behind.
//
// Deprecated: Use [go.uber.org/goleak].
package leak

import (
	"fmt"
	"os"
	"strings"

	"go.uber.org/goleak"
)

// attempts is how often Check calls goleak.Find, which waits for about half a second each time.
const attempts = 10

// Check runs the tests and returns their exit code. If they pass but a goroutine is still running
// code of this module, Check prints the stacks and returns 1.
//
// Deprecated: Use [goleak.VerifyTestMain].
func Check(m interface{ Run() int }) (code int) {
	if code = m.Run(); code != 0 {
		return code
	}
	var err error
	for range attempts {
		if err = goleak.Find(); err == nil || !strings.Contains(err.Error(), "github.com/informerscope/informerscope/") {
			return 0
		}
	}
	fmt.Fprintln(os.Stderr, err)
	return 1
}
