//go:build bench && unix

package analyze

import (
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/play"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// BenchmarkPagedWatchScaling runs each command on kubectl's watches of 5,000 and 50,000 objects. The small
// file is read before and after the large one, so that other load affects both. The target is a ratio of at most 12.
func BenchmarkPagedWatchScaling(b *testing.B) {
	for _, command := range []string{"play", "analyze", "why"} {
		for _, format := range []string{"json", "yaml"} {
			b.Run(command+"/"+format, func(b *testing.B) {
				small, large := savePaged(b, format, 5000), savePaged(b, format, 50_000)
				var smallCPU, largeCPU float64
				for b.Loop() {
					smallCPU += meanCPU(b, command, small, 5) / 2
					largeCPU += meanCPU(b, command, large, 1)
					smallCPU += meanCPU(b, command, small, 5) / 2
				}
				b.ReportMetric(largeCPU/float64(b.N), "cpu-s/50000")
				b.ReportMetric(largeCPU/smallCPU, "cpu-ratio")
			})
		}
	}
}

// savePaged returns the path of a watch. Input that stayed in memory would delay garbage collection, and so make
// the small file cheaper than it is for a user.
func savePaged(b *testing.B, format string, objects int) string {
	path := filepath.Join(b.TempDir(), "watch."+format)
	if err := os.WriteFile(path, []byte(synthetic.PagedWatch(format, objects)), 0o600); err != nil {
		b.Fatal(err)
	}
	return path
}

// meanCPU returns the seconds of CPU time that one of several runs takes.
func meanCPU(b *testing.B, command, file string, runs int) (seconds float64) {
	for range runs {
		debug.FreeOSMemory() // start like a new process
		used := cpuSeconds(b)
		readPaged(b, command, file)
		seconds += cpuSeconds(b) - used
	}
	return seconds / float64(runs)
}

func readPaged(b *testing.B, command, file string) {
	code, stderr := 0, ""
	if command == "play" {
		var errs strings.Builder
		code = cli.Run(b.Context(), play.Command(nil), []string{file}, strings.NewReader(""), io.Discard, &errs)
		stderr = errs.String()
	} else {
		code, _, stderr = run(b, "", command, file)
	}
	if code != 0 || strings.Contains(stderr, "damaged") {
		b.Fatalf("exit %d: %s", code, stderr)
	}
}
