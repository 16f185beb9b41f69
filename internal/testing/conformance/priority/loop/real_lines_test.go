//go:build versions

package loop

import (
	"testing"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
)

func TestWorkerPathsMatchControllerRuntime(t *testing.T) {
	if !linecheck.Instrumented(t, upstream.ControllerRuntime.Path) {
		return
	}
	workers, queues := linecheck.New(t, "controller.go"), linecheck.New(t, "priority.go")
	for _, l := range append(scenarioFiles(t), linecheck.Rare(t)...) {
		if l.Program() == nil {
			continue
		}
		for _, queue := range l.Queues {
			t.Run(l.ID+","+queue, func(t *testing.T) {
				log := &linecheck.Log{}
				log.Start()
				defer log.Stop()
				s := simulate(t, l.On(queue))
				s.afterStep = log.Next
				s.verify(t)
				workers.CompareRun(s.run, log)
				queues.CompareRun(s.run, log)
			})
		}
	}
	workers.Finish()
}
