//go:build bench

package analyze

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

const childArgs = "INFORMERSCOPE_TEST_ARGS"

// TestMeasuredChild is the process that the benchmarks measure.
func TestMeasuredChild(t *testing.T) {
	args := os.Getenv(childArgs)
	if args == "" {
		t.Skip("the benchmarks run it")
	}
	if code, _, stderr := run(t, "", strings.Split(args, "\n")...); code != 0 {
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
	reportPeak(b, "export", f.Name(), "-o", f.Name()+".gz")
}

// BenchmarkWatchMemory reports the peak resident memory of analyze for 500 MB of changes to 50 objects. The
// target is at most 120 MB.
func BenchmarkWatchMemory(b *testing.B) {
	f, err := os.Create(filepath.Join(b.TempDir(), "watch.jsonl"))
	if err != nil {
		b.Fatal(err)
	}
	w, padding, start := bufio.NewWriter(f), strings.Repeat("x", 4000), time.Unix(1_800_000_000, 0).UTC()
	for i, size := 0, 0; size < 500e6; i++ {
		at := start.Add(time.Duration(i) * 10 * time.Millisecond).Format(time.RFC3339Nano)
		n, _ := fmt.Fprintf(w, `{"type":"MODIFIED","time":%q,"object":{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c%d","resourceVersion":"%d",`+
			`"managedFields":[{"manager":"looper","operation":"Update","fieldsV1":{"f:data":{"f:syncedAt":{}}}}]},"data":{"syncedAt":%[1]q,"text":%[4]q}}}`+"\n", at, i%50, i+1, padding)
		size += max(n, 1) // Flush returns any error
	}
	if err := errors.Join(w.Flush(), f.Close()); err != nil {
		b.Fatal(err)
	}
	for _, format := range []string{"text", "json"} {
		b.Run(format, func(b *testing.B) { reportPeak(b, "analyze", f.Name(), "--format", format) })
	}
}

func reportPeak(b *testing.B, args ...string) {
	for b.Loop() {
		child := exec.CommandContext(b.Context(), os.Args[0], "-test.run=^TestMeasuredChild$")
		child.Env = append(os.Environ(), childArgs+"="+strings.Join(args, "\n"))
		out, err := child.CombinedOutput()
		peak := regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(out)
		if err != nil || peak == nil {
			b.Fatalf("%v: %s", err, out)
		}
		kib, _ := strconv.ParseFloat(string(peak[1]), 64)
		b.ReportMetric(kib*1024/1e6, "peak-MB")
	}
}
