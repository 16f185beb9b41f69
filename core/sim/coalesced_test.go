package sim_test

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/core/trace"
)

func TestABatchRepeatsAKeyOnlyFromClientGo38(t *testing.T) {
	const burst = "create p1 n1; start; run until idle; hold controller; update p1 n2; update p1 n3; delete p1; create p1 n4; run until idle; release controller; run until idle"
	for engine, want := range map[string]string{"atomic": "[1 1 1 1 1] [1 2 2 3 1]", "coalesced": "[1 4] [1 2 2 3 1]"} {
		rec := simtest.Play(t, sim.Config{Engine: engine, Cluster: true, Start: "list", Workers: []string{}, Handlers: []string{"h1=observe"}}, burst).Recorder()
		var batches, calls []int64
		for e := range rec.Range(1, rec.Len()) {
			switch e.Op {
			case trace.FIFOBegin:
				batches = append(batches, e.A)
			case trace.NotePush:
				calls = append(calls, int64(e.Before))
			}
		}
		if got := fmt.Sprint(batches, calls); got != want {
			t.Errorf("%s: batch sizes and notifications %s, want %s", engine, got, want)
		}
	}
}
