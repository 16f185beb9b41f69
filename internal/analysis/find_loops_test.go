package analysis_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestInterruptedHotLoopHasOneCountAndATypicalExample(t *testing.T) {
	const chains, length = 3, 30
	o := newOperator("Widget", "")
	for chain := range chains {
		o.objects.Deliver(o.objects.Put(web, synthetic.Field("spec.size")))
		for range length - 1 + chain { // the cancelled chain is the longest
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, synthetic.Field("status.lastSync")))
			r.Succeed()
		}
		if last := o.Start(web); chain < chains-1 {
			last.Succeed()
		} else {
			last.Fail("context canceled")
		}
	}
	a := analysis.Of(o.Rec)
	f := a.Findings()[0]
	if f.Kind != analysis.HotLoop || f.Count != chains*length || f.KeyCount != f.Count || a.Reconciles[f.Reconcile].Outcome != analysis.Succeeded {
		t.Errorf("got %+v, whose example %v", f, a.Reconciles[f.Reconcile].Outcome)
	}
}
