//go:build bench

package analyze

import (
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/baseline"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// BenchmarkCommandsBesideARelease runs this checkout and a release in turn. The target is at most 1.1 times the
// release's CPU time and peak memory.
func BenchmarkCommandsBesideARelease(b *testing.B) {
	current, dir := buildBesideRelease(b), b.TempDir()
	write := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			b.Fatal(err)
		}
		return name
	}
	// Resident memory includes the pages of the binary, and Linux maps more of one that was just linked.
	programs := []string{filepath.Join(dir, "release"), filepath.Join(dir, "current")}
	for i, from := range []string{baseline.Command(), current} {
		if out, err := exec.Command("cp", from, programs[i]).CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
	}
	writeDump(b, filepath.Join(dir, "dump.json"), 10e6, 10)
	writeDump(b, filepath.Join(dir, "dump.yaml"), 10e6, 75)
	server := httptest.NewServer(largeCluster(b))
	defer server.Close()
	for name, args := range map[string][]string{
		"why-object":        {"why", "dump.json", "set-0"},
		"why-overview":      {"why", "dump.json"},
		"why-yaml":          {"why", "dump.yaml"},
		"why-cluster":       {"why", "deployment/web", "--kubeconfig", write("config", fmt.Sprintf(shopKubeconfig, server.URL))},
		"analyze-watch":     {"analyze", write("watch.json", synthetic.PagedWatch("json", 20_000))},
		"analyze-recording": {"analyze", writeSynthetic(b, 1e6)},
	} {
		b.Run(name, func(b *testing.B) {
			var cpu, memory [2]float64
			for b.Loop() {
				for i, program := range programs {
					resetPeakMemory(b)
					cmd := exec.Command(program, args...)
					cmd.Dir = dir
					if err := cmd.Run(); err != nil {
						b.Fatalf("%s: %v", program, err)
					}
					cpu[i] += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
					memory[i] += float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)
				}
			}
			b.ReportMetric(cpu[1]/cpu[0], "cpu-ratio")
			b.ReportMetric(memory[1]/memory[0], "memory-ratio")
			b.ReportMetric(memory[1]/float64(b.N)/1024, "peak-MiB")
		})
	}
}

// resetPeakMemory lowers this process's peak, because the peak of a child starts from it.
func resetPeakMemory(b *testing.B) {
	debug.FreeOSMemory()
	if err := os.WriteFile("/proc/self/clear_refs", []byte("5"), 0); err != nil {
		b.Fatal(err)
	}
}
