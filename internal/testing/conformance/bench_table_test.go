//go:build bench

package conformance

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/informerscope/informerscope/internal/testing/docsection"
	"github.com/informerscope/informerscope/internal/testing/hardware"
)

// A benchRow is one piece of work, done by client-go and by ours in one process. A side
// prepares, then returns the work and the number of times it does it.
type benchRow struct {
	work         string
	bar          float64 // client-go / ours that is to be reached
	noAllocs     bool    // ours is to allocate nothing
	runs         int     // of each side; 0 is 5. More for short work, which others on the machine disturb
	limit        bool    // ours is the least any side can do behind this API: no bar
	untuned      bool    // a missed bar is reported, and does not fail the benchmark
	wall         bool    // compare the time that passes, not CPU time: what is waited for counts
	median       bool    // compare the median runs instead of the best ones
	theirs, ours func() (run func(), n int)
}

// benchRows are all rows; files add to it in their init.
var benchRows []benchRow

var rowsFlag = flag.String("rows", "", "only rows whose work matches this regular expression; nothing is written then")

var publishedFlag = flag.Bool("published", false, "only the rows that docs/benchmarks.md shows")

// cost is what one piece of work took.
type cost struct{ cpu, wall, allocs, bytes float64 } // ns, ns, number, bytes

// compare runs both sides in turn, and returns the cost that counts for each.
func (row benchRow) compare() (theirs, ours cost) {
	var theirRuns, ourRuns []cost
	for range cmp.Or(row.runs, 5) {
		theirRuns = append(theirRuns, measure(row.theirs))
		ourRuns = append(ourRuns, measure(row.ours))
	}
	if row.median {
		return medianCost(theirRuns), medianCost(ourRuns)
	}
	return lowestCost(theirRuns), lowestCost(ourRuns)
}

// checkSpeedup fails the benchmark if got is too far below target to be measurement noise.
func checkSpeedup(t *testing.T, what string, got, target float64) {
	t.Helper()
	const tolerance = 0.75
	if got < tolerance*target {
		t.Errorf("%s: speedup is %.2f, want at least %.1f", what, got, target)
	}
}

// reportSpeedup logs a missed target that the core is deliberately not tuned for, because the code would be less plain.
func reportSpeedup(t *testing.T, what string, got, target float64) {
	t.Helper()
	if got < target {
		t.Logf("%s: speedup is %.2f, which misses the target of %.1f (not tuned)", what, got, target)
	}
}

// TestBenchTable compares the CPU time and memory of client-go and this library. Without -rows it
// writes the rows in publishedRows to docs/benchmarks.md.
func TestBenchTable(t *testing.T) {
	only := regexp.MustCompile(*rowsFlag)
	selected := func(name string) bool {
		return only.MatchString(name) && (!*publishedFlag || slices.Contains(publishedRows, name))
	}
	var out bytes.Buffer
	out.WriteString("| Operation | client-go | Informerscope | Speedup | client-go allocations | Informerscope allocations |\n|---|---|---|---|---|---|\n")
	for _, row := range benchRows {
		if !selected(row.work) {
			continue
		}
		theirs, ours := row.compare()
		a, b := theirs.cpu, ours.cpu
		if row.wall {
			a, b = theirs.wall, ours.wall
		}
		if row.untuned {
			reportSpeedup(t, row.work, a/b, row.bar)
		} else if !row.limit {
			checkSpeedup(t, row.work, a/b, row.bar)
		}
		fmt.Fprintf(&out, "| %s | %s | %s | %.2f | %.2f | %.2f |\n", row.work, nanos(a), nanos(b), a/b, theirs.allocs, ours.allocs)
		if row.noAllocs && ours.allocs > 0.001 {
			t.Errorf("%s: ours allocates %.3f times, want none", row.work, ours.allocs)
		}
	}
	out.WriteString("\n| Bytes | client-go | Informerscope | Ratio |\n|---|---|---|---|\n")
	for _, row := range memoryRows {
		if !selected(row.what) {
			continue
		}
		a, b := row.theirs(), row.ours()
		if !row.limit {
			checkSpeedup(t, row.what, a/b, 1/row.bar)
		}
		fmt.Fprintf(&out, "| %s | %.0f | %.0f | %.2f |\n", row.what, a, b, b/a)
	}
	if only.MatchString("Trace") {
		event, hook := costOfAnEvent(), costOfTheHook(t)
		reportSpeedup(t, "one traced event, against 30 ns", 30/event, 1)
		checkSpeedup(t, "tracing off, against 2% overhead", 1.02/hook, 1)
		out.WriteString("\n| Workqueue tracing | Cost |\n|---|---|\n")
		fmt.Fprintf(&out, "| per event, excluding Drain | %.0f ns |\n", event)
		fmt.Fprintf(&out, "| tracing off, compared with a build without hooks | %+.1f %% |\n", 100*(hook-1))
	}
	printTable(os.Stdout, out.String())
	if *rowsFlag != "" {
		return
	}
	head := fmt.Sprintf("Measured with `make bench` on %s, k8s.io/client-go %s.\n\n", hardware.Describe(), linked)
	if err := docsection.Write("../../../docs/benchmarks.md", "library", head+selectRows(t, out.String())); err != nil {
		t.Error(err)
	}
}

// publishedRows are the rows that the manual shows.
var publishedRows = []string{
	"queue Add/Get/Done, 100 hot keys",
	"queue Get/Done/Add, 100k keys waiting",
	"queue Add/Get/Done, 8 goroutines",
	contendedQueue,
	"AddRateLimited/Get/Done, 10k keys",
	"Get, 100k objects",
	"lister: select 60 of 6000 full pods by label",
	"Indexer.Update, same values, 3 indices, 100k objects",
	"DeltaFIFO Add+Pop",
	"deliver one event, handlers: 1",
	"initial sync, 100k full pods of 2.7 kB, 3 indices, 1 handler, list",
	"retained per object in an Indexer, 3 indices",
	"allocated per pod in an initial sync, list",
}

// selectRows keeps the headers and the tracing costs, publishedRows, and the row with the lowest speedup.
func selectRows(t *testing.T, tables string) string {
	omit := map[string]bool{}
	for _, row := range benchRows {
		omit[row.work] = true
	}
	for _, row := range memoryRows {
		omit[row.what] = true
	}
	for _, name := range publishedRows {
		if !omit[name] {
			t.Errorf("publishedRows names %q, which is not a benchmark", name)
		}
		omit[name] = false
	}
	const speedupColumn, timeColumns = 3, 6
	cells := func(line string) []string { return strings.Split(strings.TrimPrefix(line, "| "), " | ") }
	lines := slices.Collect(strings.Lines(tables))
	weakest, lowest := "", 0.0
	for _, line := range lines {
		row := cells(line)
		if len(row) != timeColumns {
			continue
		}
		if speedup, err := strconv.ParseFloat(row[speedupColumn], 64); err == nil && (weakest == "" || speedup < lowest) {
			weakest, lowest = row[0], speedup
		}
	}
	omit[weakest] = false
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return omit[cells(line)[0]] }), "")
}

// TestPublishedRowsIncludeTheWeakest measures nothing.
func TestPublishedRowsIncludeTheWeakest(t *testing.T) {
	row := func(name, speedup string) string { return "| " + name + " | 1 ns | 1 ns | " + speedup + " | 0 | 0 |\n" }
	header, published := row("Operation", "Speedup"), row(publishedRows[0], "4.00")
	fast, weakest := row("List, 100k objects", "10.00"), row("RealFIFO Add+Pop", "0.90")
	if got, want := selectRows(t, header+fast+published+weakest), header+published+weakest; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

// printTable prints a Markdown table so that it can be read in a terminal.
func printTable(to io.Writer, table string) {
	w := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	for line := range strings.Lines(table) {
		if !strings.HasPrefix(line, "|---") {
			fmt.Fprint(w, strings.ReplaceAll(strings.TrimPrefix(line, "| "), " |", "\t|"))
		}
	}
	w.Flush()
}

// nanos prints a time in the unit that suits it.
func nanos(ns float64) string {
	switch {
	case ns < 10_000:
		return fmt.Sprintf("%.0f ns", ns)
	case ns < 10_000_000:
		return fmt.Sprintf("%.0f µs", ns/1e3)
	}
	return fmt.Sprintf("%.0f ms", ns/1e6)
}

// lowestCost returns the lowest value of each measure.
func lowestCost(runs []cost) cost {
	best := runs[0]
	for _, run := range runs[1:] {
		best = cost{min(best.cpu, run.cpu), min(best.wall, run.wall), min(best.allocs, run.allocs), min(best.bytes, run.bytes)}
	}
	return best
}

// medianCost returns the run with the median CPU time. It sorts runs.
func medianCost(runs []cost) cost {
	slices.SortFunc(runs, func(a, b cost) int { return cmp.Compare(a.cpu, b.cpu) })
	return runs[len(runs)/2]
}

func measure(side func() (func(), int)) cost {
	run, n := side()
	runtime.GC()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	wall, cpu := time.Now(), cpuTime()
	run()
	used, passed := cpuTime()-cpu, time.Since(wall)
	runtime.ReadMemStats(&after)
	of := func(v uint64) float64 { return float64(v) / float64(n) }
	return cost{of(uint64(used)), of(uint64(passed)), of(after.Mallocs - before.Mallocs), of(after.TotalAlloc - before.TotalAlloc)}
}

// cpuTime is the time all threads of this process ran, so a collector in the background
// counts against whoever made the garbage.
func cpuTime() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
