//go:build unix

package load

import (
	"runtime"
	"syscall"
	"testing"
	"time"
)

// runCost is the CPU time and the allocated memory of some runs.
type runCost struct{ seconds, bytes float64 }

func processCost(b *testing.B) runCost {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return runCost{time.Duration(usage.Utime.Nano() + usage.Stime.Nano()).Seconds(), float64(memory.TotalAlloc)}
}

// pollingRun returns a run of 10,000 objects that poll every minute.
func pollingRun(queue string, hours int) *Run {
	s := Defaults()
	s.Objects = 10_000
	s.Workers = 50
	s.Poll = time.Minute
	s.Queue = queue
	s.Duration = time.Duration(hours) * time.Hour
	return NewRun(s)
}

func runUntil(b *testing.B, r *Run, hours int) {
	r.Advance(time.Duration(hours)*time.Hour, MaxSteps)
	if n := r.result.Reconciles; n < hours*590_000 {
		b.Fatalf("only %d reconciles in %d hours", n, hours)
	}
}

func (c *runCost) add(b *testing.B, work func()) {
	before := processCost(b)
	work()
	after := processCost(b)
	c.seconds += after.seconds - before.seconds
	c.bytes += after.bytes - before.bytes
}

// BenchmarkPolling measures a simulated hour, and compares ten hours with it. The targets are 1 s of CPU for the
// hour, a CPU ratio of 11 and a memory ratio of 1.2.
func BenchmarkPolling(b *testing.B) {
	const factor = 10
	for _, queue := range []string{ClientGoQueue, PriorityQueue} {
		b.Run(queue, func(b *testing.B) {
			var short, long runCost
			for b.Loop() {
				var run *Run
				long.add(b, func() { run = pollingRun(queue, factor) })
				for hour := range factor { // in turns, so that other programs slow both down equally
					short.add(b, func() { runUntil(b, pollingRun(queue, 1), 1) })
					long.add(b, func() { runUntil(b, run, hour+1) })
				}
			}
			hours := float64(factor * b.N)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(short.seconds/hours, "cpu-s/hour")
			b.ReportMetric(short.bytes/hours/1e6, "MB/run")
			b.ReportMetric(factor*long.seconds/short.seconds, "cpu-ratio")
			b.ReportMetric(factor*long.bytes/short.bytes, "memory-ratio")
		})
	}
}
