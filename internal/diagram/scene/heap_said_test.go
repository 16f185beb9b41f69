package scene_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// Over the ruler stands what is true of the queue: which calls lead there, and what is counted of a key that
// is owed a pass.
func TestTheRulerSaysWhatIsTrueOfItsQueue(t *testing.T) {
	const failed = "Add a; W1 Get; W1 fail; run until t=1s"
	for _, c := range []struct{ queue, script, want, not string }{
		{sim.ClientGoQueue, "", "Retries wait in the delay heap.", "Delayed keys"},
		{sim.ClientGoQueue, "Add a", "a is in the queue. Its failure count is 0. Only AddRateLimited raises the count.", "still"},
		{sim.ClientGoQueue, "AddAfter a 5s; run until t=5s", "a is in the queue. Its failure count is 0.", "still"},
		{sim.ClientGoQueue, failed, "a is in the queue. Its failure count is still 1.", "rate-limited"},
		{sim.PriorityQueue, "", "Delayed keys wait here.", "Retries wait"},
		{sim.PriorityQueue, "Add a", "a is ready. Its failure count is 0. Only rate-limited adds raise the count.", "still"},
		{sim.PriorityQueue, "AddAfter a 5s; run until t=5s", "a is ready. Its failure count is 0.", "still"},
		{sim.PriorityQueue, failed, "a is ready. Its failure count is still 1. Only rate-limited adds raise the count.", "in the queue"},
		{sim.ClientGoQueue, "AddAfter a 5s", "added when due", "ready"},
		{sim.PriorityQueue, "AddAfter a 5s", "ready when due", "added"}, // nobody calls Add
	} {
		s := simtest.Fold(simtest.Play(t, sim.Config{Queue: c.queue, Workers: []string{"W1"}}, c.script))
		var lines []string
		for _, shape := range scene.Build(s, scene.View{Plan: pipeline.Heap, Text: text.For("en").Text, Now: s.At}) {
			line := ""
			for _, r := range shape.Runs {
				line += r.Text
			}
			lines = append(lines, line)
		}
		if said := strings.Join(lines, " "); !strings.Contains(said, c.want) || strings.Contains(said, c.not) {
			t.Errorf("%s, %q: over the ruler stands %q, want %q, and not %q", c.queue, c.script, said, c.want, c.not)
		}
	}
}
