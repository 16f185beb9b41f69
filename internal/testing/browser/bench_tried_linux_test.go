//go:build browser && bench

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// megabytesBelow returns the memory of a process's descendants. It counts a shared page once.
func megabytesBelow(pid string) (total float64) {
	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children")
	for _, list := range lists {
		children, _ := os.ReadFile(list) // a process can end meanwhile
		for child := range strings.FieldsSeq(string(children)) {
			rollup, _ := os.ReadFile("/proc/" + child + "/smaps_rollup")
			_, share, _ := strings.Cut(string(rollup), "\nPss:")
			var kilobytes float64
			fmt.Sscan(share, &kilobytes)
			total += kilobytes/1000 + megabytesBelow(child)
		}
	}
	return total
}

// TestBenchPageTriedFigures tries every figure of the example post on the app. The targets are one download, and at
// most 1.5 times the memory after ten figures as after two.
func TestBenchPageTriedFigures(t *testing.T) {
	blocks := exampleBlocks(t)
	blog := hostBlog(t, figurePage(t, blocks...))
	browser := func() float64 {
		time.Sleep(3 * time.Second)
		return megabytesBelow(fmt.Sprint(os.Getpid()))
	}
	p := Open(t, "about:blank", Options{Before: playProbes + spreadFigures(0)})
	empty := browser()
	runScript(p, fmt.Sprintf(`location = %q`, blog.URL))
	p.Wait(`window.figures && ` + allFiguresPlay)
	table := "| Figures tried | Downloads of the app | Memory of the page | Relative to two figures |\n|---|---|---|---|\n"
	table += fmt.Sprintf("| 0 | %d | %.0f MB | |\n", blog.downloads.Load(), browser()-empty)
	var two float64
	for n := range blocks {
		runScript(p, fmt.Sprintf(`see(%d)`, n))
		p.Wait(fmt.Sprintf(`%s(%d)`, tryFigure, n))
		used := browser() - empty
		t.Logf("%d figures: %.0f MB", n+1, used)
		if n == 1 {
			two = used
		}
		if n == 1 || n == len(blocks)-1 {
			table += fmt.Sprintf("| %d | %d | %.0f MB | %.2f times |\n", n+1, blog.downloads.Load(), used, used/two)
		}
	}
	writeBenchTable(t, "tried", table)
}
