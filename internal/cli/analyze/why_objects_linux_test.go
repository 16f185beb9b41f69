package analyze

import (
	"bufio"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

// writeDump writes about size bytes: ReplicaSets, and then their Pods, of which a tenth are Pending. The items have
// no kind, and the variables of the Pods are random so that they compress badly. It returns the number of Pods.
func writeDump(b *testing.B, path string, size, variables int) (pods int) {
	set := `{"metadata":{"name":"set-NUM","namespace":"shop","uid":"uNUM"},"spec":{"replicas":10},"status":{"readyReplicas":9}}`
	pod := `{"metadata":{"name":"pod-NUM","namespace":"shop","labels":{"app":"aSET"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"set-SET","uid":"uSET"}]},` +
		`"spec":{"containers":[{"env":[` + strings.Repeat(`{"name":"SOME_VARIABLE","value":"xRANDOM"},`, variables) + `{}]}]},"status":{"phase":"PHASE"}}`
	start, separator, end := `{"apiVersion":%q,"items":[`, ",", `],"kind":%q}`+"\n"
	if filepath.Ext(path) == ".yaml" {
		set, pod = asYAML(b, "["+set+"]"), asYAML(b, "["+pod+"]")
		start, separator, end = "apiVersion: %s\nitems:\n", "", "kind: %s\n"
	}
	f, err := os.Create(path)
	if err != nil {
		b.Fatal(err)
	}
	w, random := bufio.NewWriter(f), rand.New(rand.NewPCG(1, 1))
	list := func(version, kind, item string, n int) {
		fmt.Fprintf(w, start, version)
		for i := range n {
			if i > 0 {
				w.WriteString(separator)
			}
			phase := []string{"Pending", "Running"}[min(i%10, 1)]
			parts := strings.Split(strings.NewReplacer("NUM", fmt.Sprint(i), "SET", fmt.Sprint(i/10), "PHASE", phase).Replace(item), "RANDOM")
			w.WriteString(parts[0])
			for _, part := range parts[1:] {
				fmt.Fprintf(w, "%016x%s", random.Uint64(), part)
			}
		}
		fmt.Fprintf(w, end, kind)
	}
	pods = size / (len(pod) + 10*variables + len(set)/10)
	list("apps/v1", "ReplicaSetList", set, pods/10)
	list("v1", "PodList", pod, pods)
	if err := errors.Join(w.Flush(), f.Close()); err != nil {
		b.Fatal(err)
	}
	return pods
}

// BenchmarkWhyLargeDump runs the program in INFORMERSCOPE_BINARY on 20 MB and on 200 MB. It asks for the first
// object, the last one and the overview. The targets are 300 MB, and twelve times the CPU.
func BenchmarkWhyLargeDump(b *testing.B) {
	binary := os.Getenv("INFORMERSCOPE_BINARY")
	if binary == "" {
		b.Skip("set INFORMERSCOPE_BINARY")
	}
	for name, variables := range map[string]int{"5kB.json": 90, "5kB.yaml": 75, "small.json": 1} {
		b.Run(name, func(b *testing.B) {
			path := filepath.Join(b.TempDir(), name)
			measure := func(size int) (seconds, megabytes float64) {
				last := fmt.Sprint("pod-", writeDump(b, path, size, variables)-1)
				for key, want := range map[string]string{"set-0": "Look first at Pod shop/pod-0.", last: "Pod shop/" + last, "": "1. Pod shop/pod-0"} {
					cmd := exec.Command(binary, "why", path, key)
					if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), want) {
						b.Fatalf("%v: want %q in\n%s", err, want, out)
					}
					seconds += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds() / 3
					megabytes = max(megabytes, float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)*1024/1e6)
				}
				return seconds, megabytes
			}
			for b.Loop() {
				small, _ := measure(20e6)
				large, megabytes := measure(200e6)
				b.ReportMetric(megabytes, "peak-MB")
				b.ReportMetric(large, "cpu-s")
				b.ReportMetric(large/small, "x-cpu")
				if megabytes > 300 || large > 12*small {
					b.Errorf("%.0f MB or %.1f times the CPU is above the target", megabytes, large/small)
				}
			}
		})
	}
}

// BenchmarkWhyAgainstBaseline compares the CPU time of the programs in INFORMERSCOPE_BINARY and INFORMERSCOPE_BASELINE.
// They take turns on a dump of 10 MB, with a question about one object and with the overview. The target is 1.05.
func BenchmarkWhyAgainstBaseline(b *testing.B) {
	binaries := [2]string{baseline.Require(b), os.Getenv("INFORMERSCOPE_BINARY")}
	if binaries[1] == "" {
		b.Skip("set INFORMERSCOPE_BINARY")
	}
	path := filepath.Join(b.TempDir(), "dump.json")
	writeDump(b, path, 10e6, 10)
	for name, key := range map[string]string{"object": "set-0", "overview": ""} {
		b.Run(name, func(b *testing.B) {
			var seconds [2]float64
			for b.Loop() {
				for _, i := range []int{0, 1, 1, 0} { // so that neither always runs first
					cmd := exec.Command(binaries[i], "why", path, key)
					if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "Pod shop/pod-0") {
						b.Fatalf("%v: no cause in\n%s", err, out)
					}
					seconds[i] += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
				}
			}
			b.ReportMetric(seconds[1]/seconds[0], "now/baseline")
		})
	}
}
