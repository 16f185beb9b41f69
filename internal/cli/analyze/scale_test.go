//go:build bench && unix

package analyze

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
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
	files := []string{writeSynthetic(b, 1e6), writeSynthetic(b, 1e7)}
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

var recording = flag.String("recording", "", "a recording that the release can read (default: a synthetic one)")

// BenchmarkAnalyzeBesideARelease compares the CPU time of analyze --json with that of a release. The
// target is a ratio of at most 1.05.
func BenchmarkAnalyzeBesideARelease(b *testing.B) {
	current, file := buildBesideRelease(b), *recording
	if file == "" {
		file = writeSynthetic(b, 5e6)
	}
	var cpu [2]float64
	for b.Loop() {
		for i, program := range []string{baseline.Command(), current} {
			cmd := exec.Command(program, "analyze", file, "--json")
			if err := cmd.Run(); err != nil {
				b.Fatalf("%s: %v", program, err)
			}
			cpu[i] += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
		}
	}
	b.ReportMetric(cpu[0]/float64(b.N), "release-cpu-s")
	b.ReportMetric(cpu[1]/cpu[0], "cpu-ratio")
}

// buildBesideRelease returns the binary of this checkout.
func buildBesideRelease(b *testing.B) string {
	baseline.Require(b)
	current := filepath.Join(b.TempDir(), "informerscope")
	if out, err := exec.Command("go", "build", "-o", current, "../../../cmd/informerscope").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	return current
}

func writeSynthetic(b *testing.B, events int) string {
	f, err := os.Create(filepath.Join(b.TempDir(), fmt.Sprint(events, ".jsonl")))
	if err == nil {
		err = errors.Join(synthetic.Write(f, events), f.Close())
	}
	if err != nil {
		b.Fatal(err)
	}
	return f.Name()
}
