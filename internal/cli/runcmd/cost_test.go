//go:build trials && unix

package runcmd

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/internal/testing/baseline"
)

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// hotLoop runs a build of testdata/hotloop, and returns its CPU time per write in nanoseconds.
func (p project) hotLoop(program string, cluster *testcluster.Cluster, recording string) float64 {
	const writes = "1000"
	p.env = []string{"INFORMERSCOPE_RECORD=" + recording}
	ns, err := strconv.ParseFloat(strings.TrimSpace(p.do(program, cluster.AdminKubeconfig, writes)), 64)
	p.must(err)
	return ns
}

// BenchmarkHotLoop compares the CPU time of an operator's process without recording, with --lines=false
// and with lines, and the sizes of the two recordings. The three take turns against one API server, and
// the medians are reported.
func BenchmarkHotLoop(b *testing.B) {
	p := pinned(b).with("hotloop")
	p.do("informerscope", "build", "--", "-o", "lines", "./hotloop")
	p.do("informerscope", "build", "--lines=false", "--", "-o", "manager", "./hotloop")
	cluster, err := testcluster.Start(b.Context(), testcluster.Options{})
	p.must(err)
	defer cluster.Stop()
	var off, on, lines struct{ cpu, size []float64 }
	measure := func(results *struct{ cpu, size []float64 }, program, recording string) {
		ns, size := p.hotLoop(program, cluster, recording), 0
		for _, name := range segments(recording) {
			size += len(strings.TrimRight(p.read(name), "\x00"))
		}
		results.cpu, results.size = append(results.cpu, ns), append(results.size, float64(size))
	}
	for b.Loop() {
		measure(&off, "./manager", "")
		measure(&on, "./manager", b.TempDir())
		measure(&lines, "./lines", b.TempDir())
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(off.cpu)/1000, "off-µs/write")
	b.ReportMetric(median(lines.cpu)/1000, "on-µs/write")
	b.ReportMetric(100*(median(lines.cpu)/median(off.cpu)-1), "extra-%")
	b.ReportMetric(100*(median(on.cpu)/median(off.cpu)-1), "extra-without-lines-%")
	b.ReportMetric(median(lines.size)/median(on.size), "size-ratio")
}

// BenchmarkRecordingBesideARelease compares the CPU time of a recorded manager with that of the same manager
// when a release records it. The target is a ratio of at most 1.05.
func BenchmarkRecordingBesideARelease(b *testing.B) {
	earlier := baseline.Require(b)
	p := pinned(b).with("hotloop")
	p.do(earlier, "build", "--", "-o", "released", "./hotloop")
	p.do("informerscope", "build", "--", "-o", "current", "./hotloop")
	cluster, err := testcluster.Start(b.Context(), testcluster.Options{})
	p.must(err)
	defer cluster.Stop()
	cpu := map[string][]float64{}
	for b.Loop() {
		for _, build := range []string{"released", "current", "current", "released"} { // so that neither always runs first
			cpu[build] = append(cpu[build], p.hotLoop("./"+build, cluster, b.TempDir()))
		}
	}
	released, current := cpu["released"], cpu["current"]
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(released)/1000, "release-µs/write")
	b.ReportMetric(median(current)/median(released), "cpu-ratio")
}

// BenchmarkRebuild compares the time of informerscope build after a one-line edit, with and without lines.
func BenchmarkRebuild(b *testing.B) {
	p := pinned(b).with("hotloop")
	original := p.read(p.dir + "/hotloop/main.go")
	rebuild := func(lines string) float64 {
		start := time.Now()
		p.write("hotloop/main.go", strings.Replace(original, `"sync "`, fmt.Sprintf(`"%d "`, start.UnixNano()), 1))
		p.do("informerscope", "build", "--lines="+lines, "--", "-o", "manager", "./hotloop")
		return time.Since(start).Seconds()
	}
	rebuild("true") // compiles the dependencies
	var with, without []float64
	for b.Loop() {
		with, without = append(with, rebuild("true")), append(without, rebuild("false"))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(without), "without-lines-s")
	b.ReportMetric(median(with)/median(without), "time-ratio")
}

// BenchmarkFigureAfterAnEdit compares the time from an edit to a new figure with the target, which is twice the
// time of go run plus a second.
func BenchmarkFigureAfterAnEdit(b *testing.B) {
	for _, name := range []string{"retries", "index", "fake"} {
		b.Run(name, func(b *testing.B) {
			p, file := pinned(b).with("figures"), "figures/"+name+"/main.go"
			original, plain := p.read(p.dir+"/"+file), []string{"go", "run", "./figures/" + name}
			afterEdit := func(command []string) float64 {
				p.write(file, fmt.Sprintf("%s\nfunc init() { println(%d) }\n", original, time.Now().UnixNano()))
				start := time.Now()
				p.do(command...)
				return time.Since(start).Seconds()
			}
			afterEdit(plain) // these two compile the dependencies
			afterEdit(figureArgs(plain...))
			var without, with []float64
			for b.Loop() {
				without, with = append(without, afterEdit(plain)), append(with, afterEdit(figureArgs(plain...)))
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(without), "go-run-s")
			b.ReportMetric(median(with), "figure-s")
			b.ReportMetric(median(with)/(2*median(without)+1), "share-of-target")
		})
	}
}

var suite = flag.String("suite", "", "the directory of a package with fake-client tests, for BenchmarkFakeClientTests")

// BenchmarkFakeClientTests compares the CPU time of a package's tests when they are recorded with that of a plain
// build. The target is a ratio of at most 1.3.
func BenchmarkFakeClientTests(b *testing.B) {
	if *suite == "" {
		b.Skip("set -suite")
	}
	p := project{TB: b, dir: *suite}
	plain := filepath.Join(b.TempDir(), "plain.test")
	instrumented := filepath.Join(b.TempDir(), "instrumented.test")
	p.do("go", "test", "-c", "-vet=off", "-o", plain)
	p.do("informerscope", "build", "--", "go", "test", "-c", "-vet=off", "-o", instrumented)
	cpuSeconds := func(program, recording string) float64 {
		p.env = []string{"INFORMERSCOPE_RECORD=" + recording}
		cmd := p.command(program)
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%s: %v\n%s", program, err, out)
		}
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	var off, on []float64
	for b.Loop() {
		recording := b.TempDir()
		off = append(off, cpuSeconds(plain, ""))
		on = append(on, cpuSeconds(instrumented, recording))
		if len(segments(recording)) == 0 {
			b.Fatal("nothing was recorded")
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(off), "plain-cpu-s")
	b.ReportMetric(median(on)/median(off), "cpu-ratio")
}
