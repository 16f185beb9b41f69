package posts_test

import (
	"fmt"
	"path/filepath"
	"syscall"
	"testing"
)

// BenchmarkLargeFigure renders one block with 100 objects, and one with 90 workers. The target is a peak of at most
// 300 MB.
func BenchmarkLargeFigure(b *testing.B) {
	numbered := func(format string, n int) (lines []string) {
		for i := range n {
			lines = append(lines, fmt.Sprintf(format, i+1))
		}
		return lines
	}
	for name, lines := range map[string][]string{
		"objects": numbered("create shop/web-7c79c4bf97-x%d", 100),
		"workers": append([]string{"Add k-{1..90}"}, numbered("W%d Get", 90)...),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				dir := b.TempDir()
				put(b, filepath.Join(dir, "post.md"), block(lines...))
				cmd := process(b, dir, "post.md", "-o", "out/")
				must(b, cmd.Run())
				state := cmd.ProcessState
				b.ReportMetric(float64(state.SysUsage().(*syscall.Rusage).Maxrss)*1024/1e6, "MB/peak")
				b.ReportMetric((state.UserTime() + state.SystemTime()).Seconds(), "cpu-s")
			}
		})
	}
}
