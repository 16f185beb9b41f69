package posts_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

// postWith returns a post with different interactive figures.
func postWith(figures int, key string) string {
	var post strings.Builder
	for i := range figures {
		add := fmt.Sprintf("Add %s%03d", key, i)
		post.WriteString(block(add, "Add db", "W1 Get", add))
	}
	return post.String()
}

// BenchmarkLargePost renders posts with 1, 10 and 100 interactive figures. The targets are at most 2 for peak100/peak1,
// and 11 for time100/time10.
func BenchmarkLargePost(b *testing.B) {
	measure := func(figures int) (megabytes, seconds float64) {
		dir := b.TempDir()
		put(b, filepath.Join(dir, "post.md"), postWith(figures, "k"))
		cmd, start := process(b, dir, "post.md", "-o", "out/"), time.Now()
		must(b, cmd.Run())
		return float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) / 1000, time.Since(start).Seconds()
	}
	for b.Loop() {
		// The short posts surround the long one, so that other load affects both alike.
		peak1, _ := measure(1)
		_, before := measure(10)
		peak100, time100 := measure(100)
		_, after := measure(10)
		b.ReportMetric(peak1, "MB/peak1")
		b.ReportMetric(peak100/peak1, "peak100/peak1")
		b.ReportMetric(time100/((before+after)/2), "time100/time10")
	}
}

// BenchmarkWatchMemory edits a post 50 times, and compares the memory of the waiting command after the last and the
// tenth edit. The target is a ratio near 1.
func BenchmarkWatchMemory(b *testing.B) {
	for b.Loop() {
		dir := b.TempDir()
		put(b, filepath.Join(dir, "post.md"), postWith(1, "k"))
		cmd := process(b, dir, "post.md", "-o", "out/", "--watch")
		cmd.Stderr = nil
		log, err := cmd.StderrPipe()
		must(b, err)
		must(b, cmd.Start())
		var resident []float64
		for lines := bufio.NewScanner(log); len(resident) <= 50 && lines.Scan(); {
			if !strings.HasPrefix(lines.Text(), "wrote") {
				continue
			}
			time.Sleep(200 * time.Millisecond)
			statm, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", cmd.Process.Pid))
			must(b, err)
			var size, pages float64
			_, err = fmt.Sscan(string(statm), &size, &pages)
			must(b, err)
			resident = append(resident, pages*float64(os.Getpagesize())/1e6)
			put(b, filepath.Join(dir, "post.md"), postWith(1, fmt.Sprint("e", len(resident))))
		}
		must(b, cmd.Process.Signal(os.Interrupt))
		must(b, cmd.Wait())
		b.ReportMetric(resident[50], "MB/edit50")
		b.ReportMetric(resident[50]/resident[10], "edit50/edit10")
	}
}

// BenchmarkAgainstBaseline renders new posts into empty folders with two commands. INFORMERSCOPE_BASELINE names that of
// release 2f4f3834, and INFORMERSCOPE_BINARY that of this checkout. The target is at most 0.33 for each ratio.
func BenchmarkAgainstBaseline(b *testing.B) {
	earlier, current := baseline.Require(b), os.Getenv("INFORMERSCOPE_BINARY")
	if current == "" {
		b.Skip("set INFORMERSCOPE_BINARY")
	}
	var gallery string
	for id := range strings.FieldsSeq("list-watch deltafifo indexer listeners workqueue delaying-queue rate-limiting-queue factory") {
		gallery += block("figure: " + id)
	}
	for name, post := range map[string]string{"one": postWith(1, "k"), "ten": postWith(10, "k"), "gallery": gallery} {
		b.Run(name, func(b *testing.B) {
			var took [2]time.Duration
			for b.Loop() {
				for i, command := range []string{earlier, current} {
					cmd := exec.Command(command, "render", "post.md", "-o", "out/")
					cmd.Dir = b.TempDir()
					put(b, filepath.Join(cmd.Dir, "post.md"), post)
					start := time.Now()
					must(b, cmd.Run())
					took[i] += time.Since(start)
				}
			}
			b.ReportMetric(took[1].Seconds()/float64(b.N), "s/post")
			b.ReportMetric(took[1].Seconds()/took[0].Seconds(), "now/baseline")
		})
	}
}
