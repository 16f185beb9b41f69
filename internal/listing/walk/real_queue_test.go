//go:build versions

package walk_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
	"github.com/informerscope/informerscope/scenarios/versions/oracle"
)

func TestWorkqueuePathsMatchClientGo(t *testing.T) {
	if !linecheck.Instrumented(t, upstream.ClientGo.Path) {
		return
	}
	c := linecheck.New(t, "workqueue.go", "delay.go", "limiter.go")
	c.CompareQueue(sim.ClientGoQueue, oracle.Serve)
	c.Finish()
}
