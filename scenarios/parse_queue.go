package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
)

// queueStep parses a command. Inside a group, a prefix such as "priority: " limits the command to
// that queue, so one step can reach the same point on queues whose timers differ.
func (p *parser) queueStep(text string) error {
	queue, command, _ := strings.Cut(text, ": ")
	queue = queueAliases([]string{queue})[0]
	if !slices.Contains(sim.Queues(), queue) || !isStep(command) {
		return p.step(text)
	}
	if len(p.l.Queues) < 2 {
		return p.fail("a command for one queue needs both queues: add the header queue: %s", strings.Join(sim.Queues(), " "))
	}
	if !p.group {
		return p.fail("a command for one queue must be inside a group: put it between step LABEL { and }")
	}
	first := len(p.last().Calls)
	if err := p.step(command); err != nil {
		return err
	}
	for i := first; i < len(p.last().Calls); i++ {
		p.last().Calls[i].queue = queue
	}
	return nil
}

// checkSharedCommand rejects a group that has no command for all queues, so no step is ever empty.
func (p *parser) checkSharedCommand() error {
	if !slices.ContainsFunc(p.last().Calls, func(c Call) bool { return c.queue == "" }) {
		return p.fail("the group %q has no command for both queues: add one without a queue prefix", p.last().Label)
	}
	return nil
}
