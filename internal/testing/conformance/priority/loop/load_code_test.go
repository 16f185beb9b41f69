package loop

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
)

// aroundFix declares the variables that a fix expects in the user's code.
const aroundFix = `func _(
	mgr ctrl.Manager, cfg *rest.Config, opts ctrl.Options,
	queue workqueue.TypedRateLimitingInterface[ctrl.Request], req ctrl.Request, ready bool,
	old, obj *corev1.Pod, result ctrl.Result,
) (ctrl.Result, error) {
%s
	return ctrl.Result{}, nil
}`

func studyOf(s load.Settings) *load.Study {
	study := load.NewStudy(s)
	for !study.IsDone() {
		study.Advance(load.MaxSteps)
	}
	return study
}

func TestLoadFixesTypeCheck(t *testing.T) {
	bothLimits := load.Defaults()
	bothLimits.Calls = 1
	bothLimits.QPS = float64(time.Second / bothLimits.Work)
	loads := []load.Settings{bothLimits}
	for seed := range uint64(20) {
		loads = append(loads, randomLoad(seed))
	}

	c := newChecker()
	checked := map[string]bool{}
	for _, s := range loads {
		for _, trial := range studyOf(s).Trials {
			code := loadsummary.Code(&s, trial)
			_, err := c.check("package p\n" + imports + fmt.Sprintf(aroundFix, code))
			if err != nil || code == "" {
				t.Fatalf("%s: %v\n%s", trial.Name, err, code)
			}
			checked[trial.Name] = true
		}
	}
	for _, name := range []string{
		load.MoreWorkers, load.HigherQPS, load.WorkersAndQPS, load.AddAtOnce, load.LargerBucket, load.ShorterBackoff,
		load.UsePriority, load.UseClientGo, load.LowPolls, load.RarerPolls, load.NoResync, load.NoSlowKeys, load.FewerCalls,
	} {
		if !checked[name] {
			t.Errorf("no load suggests the fix %s", name)
		}
	}
}
