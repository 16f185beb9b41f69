//go:build trials && unix

package runcmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// withEnvtest gives envtest the test cluster's binaries, unless the caller has chosen others.
func (p project) withEnvtest() project {
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		binaries, err := testcluster.Build(p.Context(), os.Stderr)
		p.must(err)
		p.env = append(p.env, "KUBEBUILDER_ASSETS="+filepath.Dir(binaries.APIServer))
	}
	return p
}

func TestOnlyTheServerThatEnvtestStartedGetsFaults(t *testing.T) {
	p := pinned(t).with("envtest").withEnvtest()
	second, err := testcluster.Start(t.Context(), testcluster.Options{})
	p.must(err)
	defer second.Stop()
	p.env = append(p.env, "KUBECONFIG="+second.AdminKubeconfig)
	stdout, stderr, code := p.try(runArgs(t.TempDir(), "--provoke=errors", "--provoke-budget=thorough", "go", "run", "-mod=mod", "./envtest")...)
	if code != 0 || stdout != "500\n201\n" || !strings.Contains(stderr, "add --provoke-server "+second.AdminConfig().Host) {
		t.Errorf("exit code %d:\n%s%s", code, stdout, stderr)
	}
}

// BenchmarkProvokedSuite compares the time of the example operator's tests with each fault and the light
// budget to their time when they are only recorded. The target is a ratio of at most 1.5.
func BenchmarkProvokedSuite(b *testing.B) {
	p := project{TB: b, dir: "../../../examples"}.withEnvtest()
	suite := func(flags ...string) float64 {
		start := time.Now()
		p.record(append(flags, "go", "test", "-vet=off", "-p=1", "./operator/...")...)
		return time.Since(start).Seconds()
	}
	suite() // compiles the dependencies
	suite("--provoke=stale")
	var recorded, stale, errors []float64
	for b.Loop() {
		recorded, stale, errors = append(recorded, suite()), append(stale, suite("--provoke=stale")), append(errors, suite("--provoke=errors"))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(recorded), "recorded-s")
	b.ReportMetric(median(stale)/median(recorded), "stale-ratio")
	b.ReportMetric(median(errors)/median(recorded), "errors-ratio")
}
