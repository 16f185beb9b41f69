//go:build bench && unix

package analyze

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func cpuSeconds(b *testing.B) float64 {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}

// BenchmarkAnalyzeScaling runs analyze --json on files of 10⁶ and 10⁷ events in turn. The target is a
// ratio of at most 12.
func BenchmarkAnalyzeScaling(b *testing.B) {
	var files []string
	for _, events := range []int{1e6, 1e7} {
		f, err := os.Create(filepath.Join(b.TempDir(), fmt.Sprint(events, ".jsonl")))
		if err == nil {
			err = errors.Join(synthetic.Write(f, events), f.Close())
		}
		if err != nil {
			b.Fatal(err)
		}
		files = append(files, f.Name())
	}
	var wall, cpu [2]float64
	for b.Loop() {
		for i, file := range files {
			debug.FreeOSMemory() // start like a new process
			start, used := time.Now(), cpuSeconds(b)
			if code, stdout, stderr := run(b, "", "analyze", file, "--json"); code != 0 || !strings.Contains(stdout, "hot-loop") {
				b.Fatalf("exit %d, or no hot loop: %s", code, stderr)
			}
			wall[i] += time.Since(start).Seconds()
			cpu[i] += cpuSeconds(b) - used
		}
	}
	b.ReportMetric(cpu[0]/float64(b.N), "cpu-s/1e6")
	b.ReportMetric(cpu[1]/float64(b.N), "cpu-s/1e7")
	b.ReportMetric(cpu[1]/cpu[0], "cpu-ratio")
	b.ReportMetric(wall[1]/wall[0], "wall-ratio")
}
