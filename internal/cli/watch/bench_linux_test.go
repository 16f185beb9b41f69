//go:build bench

package watch

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

var (
	binary  = flag.String("informerscope", "informerscope", "the binary to measure")
	kubectl = flag.String("kubectl", "kubectl", "the kubectl to compare with")
)

// usage is what one process needed.
type usage struct {
	cpu      time.Duration
	memoryMB float64 // the peak of its resident memory
	pages    int     // that the scan read
}

// measure runs a program against a fake API server that has some unchanging objects, and sends it events
// of 8 kB objects. names says how many different objects those are about.
func measure(t *testing.T, objects, events, names int, program string, args ...string) (u usage) {
	f := newFakeServer(t)
	f.objects, f.padding = objects, 8000
	cmd := exec.Command(program, append(args, "--kubeconfig", f.kubeconfig)...)
	cmd.Env = []string{"HOME=" + t.TempDir()}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Process.Kill()
	f.modify("first", 2)
	for ; u.pages < objects/scanPageSize; time.Sleep(100 * time.Millisecond) {
		u.pages = f.count("/configmaps", "limit="+strconv.Itoa(scanPageSize))
	}
	for i := range events {
		f.modify(fmt.Sprint("busy-", i%names), 3+i)
	}
	if program != *kubectl { // which exits at the end of a watch
		f.events <- ""
		f.modify("last", 3+events) // the next watch opens when the first has been read
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
		kB, _ := strconv.Atoi(string(regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(status)[1]))
		u.memoryMB = float64(kB) / 1024
		_ = cmd.Process.Signal(os.Interrupt)
	} else {
		f.events <- ""
	}
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
	u.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	return u
}

func TestBenchWatch(t *testing.T) {
	const events = 4000
	ours := func(objects, events, names int) usage {
		return measure(t, objects, events, names, *binary, "watch", "configmaps", "--serve=false")
	}
	theirs := func(events int) usage {
		return measure(t, 0, events, 100, *kubectl, "get", "configmaps", "-w", "-o", "json")
	}
	empty, full, busy, churn := ours(0, 0, 1), ours(50_000, 0, 1), ours(0, events, 100), ours(0, 5*events, 5*events)
	perEvent, kubectlPerEvent := (busy.cpu-empty.cpu)/events, (theirs(events).cpu-theirs(0).cpu)/events
	t.Logf("the scan of 50,000 objects: %d pages, %v of CPU", full.pages, full.cpu-empty.cpu)
	t.Logf("peak memory after the scan: %.1f MB with no objects, %.1f MB with 50,000 (ratio %.2f), %.0f MB while %d objects change", empty.memoryMB, full.memoryMB, full.memoryMB/empty.memoryMB, churn.memoryMB, 5*events)
	t.Logf("CPU per event: %v, kubectl %v (ratio %.2f)", perEvent, kubectlPerEvent, float64(perEvent)/float64(kubectlPerEvent))
	if full.memoryMB > 1.3*empty.memoryMB || 10*perEvent > 6*kubectlPerEvent {
		t.Error("the targets are a memory ratio of 1.3 and a CPU ratio of 0.6")
	}
}

func TestBenchWatchBesideARelease(t *testing.T) {
	released := baseline.Require(t)
	var cpu, memory [2]float64
	for range 5 {
		for i, program := range []string{released, *binary} {
			u := measure(t, 0, 10_000, 1000, program, "watch", "configmaps", "--serve=false")
			cpu[i] += u.cpu.Seconds()
			memory[i] += u.memoryMB
		}
	}
	t.Logf("CPU ratio %.2f, memory ratio %.2f; the target for both is 1.1", cpu[1]/cpu[0], memory[1]/memory[0])
}
