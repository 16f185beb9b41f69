//go:build trials && unix

package runcmd

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/server/testcluster"
)

// BenchmarkHotLoop compares the CPU time of an operator's process with recording on and off. The
// two take turns against one API server, and the medians are reported.
func BenchmarkHotLoop(b *testing.B) {
	const writes = "1000" // of each turn
	p := pinned(b).with("hotloop")
	p.do("informerscope", "build", "--", "-o", "manager", "./hotloop")
	cluster, err := testcluster.Start(b.Context(), testcluster.Options{})
	p.must(err)
	defer cluster.Stop()
	cpuPerWrite := func(recording string) float64 {
		p.env = []string{"INFORMERSCOPE_RECORD=" + recording}
		ns, err := strconv.ParseFloat(strings.TrimSpace(p.do("./manager", cluster.AdminKubeconfig, writes)), 64)
		p.must(err)
		return ns
	}
	var off, on []float64
	for b.Loop() {
		off, on = append(off, cpuPerWrite("")), append(on, cpuPerWrite(b.TempDir()))
	}
	median := func(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(off)/1000, "off-µs/write")
	b.ReportMetric(median(on)/1000, "on-µs/write")
	b.ReportMetric(100*(median(on)/median(off)-1), "extra-%")
}
