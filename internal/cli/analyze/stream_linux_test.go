//go:build bench

package analyze

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const exportChild = "INFORMERSCOPE_TEST_EXPORT"

// TestExportChild is the process that BenchmarkExportMemory measures.
func TestExportChild(t *testing.T) {
	input := os.Getenv(exportChild)
	if input == "" {
		t.Skip("BenchmarkExportMemory runs it")
	}
	if code, _, stderr := run(t, "", "export", input, "-o", input+".gz"); code != 0 {
		t.Fatal(stderr)
	}
	status, err := os.ReadFile("/proc/self/status")
	if err != nil {
		t.Fatal(err)
	}
	fmt.Printf("%s", status)
}

// BenchmarkExportMemory reports the peak resident memory of a plain export of 5 million events. The
// target is at most 100 MB.
func BenchmarkExportMemory(b *testing.B) {
	f, err := os.Create(filepath.Join(b.TempDir(), "000001.jsonl"))
	if err == nil {
		err = errors.Join(synthetic.Write(f, 5e6), f.Close())
	}
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		child := exec.CommandContext(b.Context(), os.Args[0], "-test.run=^TestExportChild$")
		child.Env = append(os.Environ(), exportChild+"="+f.Name())
		out, err := child.CombinedOutput()
		peak := regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(out)
		if err != nil || peak == nil {
			b.Fatalf("%v: %s", err, out)
		}
		kib, _ := strconv.ParseFloat(string(peak[1]), 64)
		b.ReportMetric(kib*1024/1e6, "peak-MB")
	}
}
