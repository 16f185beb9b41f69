package play

import (
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/cli"
)

func playPods(tb testing.TB, pods int) (allocated uint64) {
	var file, stderr strings.Builder
	for i := range pods {
		fmt.Fprintf(&file, `{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"shop","name":"web-%d"}}`, i)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	if cli.Run(tb.Context(), Command(nil), []string{"-"}, strings.NewReader(file.String()), io.Discard, &stderr) != 0 {
		tb.Fatal(stderr.String())
	}
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestPlayingAnImportAllocatesLinearly(t *testing.T) {
	if small, large := playPods(t, 500), playPods(t, 2000); large > 6*small {
		t.Errorf("4 times the pods allocate %d times the memory", large/small)
	}
}

func BenchmarkPlayImport(b *testing.B) {
	for _, pods := range []int{2000, 10_000, 50_000} {
		b.Run(fmt.Sprint(pods), func(b *testing.B) {
			for b.Loop() {
				playPods(b, pods)
			}
		})
	}
}
