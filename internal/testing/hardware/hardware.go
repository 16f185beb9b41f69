// Package hardware describes the machine that a benchmark ran on.
package hardware

import (
	"fmt"
	"os"
	"regexp"
	"runtime"
)

var modelName = regexp.MustCompile(`(?m)^model name\s*: (.*)$`)

// Describe returns the platform, CPUs and Go version, such as "linux/amd64, 2 × AMD EPYC, go1.26.8".
// It leaves out the host name because the result is published.
func Describe() string {
	cpu := "unknown processor"
	if info, err := os.ReadFile("/proc/cpuinfo"); err == nil {
		if m := modelName.FindSubmatch(info); m != nil {
			cpu = string(m[1])
		}
	}
	return fmt.Sprintf("%s/%s, %d × %s, %s", runtime.GOOS, runtime.GOARCH, runtime.NumCPU(), cpu, runtime.Version())
}
