//go:build versions

package priority

import (
	"io"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
	"github.com/informerscope/informerscope/scenarios/versions/oracle"
)

func TestQueuePathsMatchControllerRuntime(t *testing.T) {
	if !linecheck.Instrumented(t, upstream.ControllerRuntime.Path) {
		return
	}
	c := linecheck.New(t, "priority.go")
	c.CompareQueue(sim.PriorityQueue, func(t *testing.T, in io.Reader, out io.Writer) { oracle.ServeOther(t, in, out, asTheirs) })
	c.Finish()
}
