package versions

import (
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/scenarios"
)

// delayActor is the scenario's name for waitingLoop.
const delayActor = "delay"

// schedulesLoop reports whether the oracle's waitingLoop runs only when the scenario lets it.
func (d *driver) schedulesLoop() bool {
	hasQueue := !d.inf || len(d.config.Workers) > 0
	return d.config.Channels && hasQueue && d.oracle.queue == sim.ClientGoQueue
}

// holdsLoop reports whether a command pauses or resumes a waitingLoop that the oracle can pause.
func (d *driver) holdsLoop(cmd sim.Command) bool {
	return d.schedulesLoop() && cmd.Text == delayActor && (cmd.Verb == "hold" || cmd.Verb == "release")
}

// scheduleLoop lets waitingLoop run if a call does so in the simulator. It reports whether that completes the call.
func (d *driver) scheduleLoop(c *scenarios.Call) (done bool, err error) {
	cmd := c.Command
	schedule := func(action, wait string) error {
		_, err := d.oracle.tell(say("do", "of", "queue", "verb", "schedule", "text", action, "wait", wait))
		return err
	}
	actorsRun := c.Wait > 0 || cmd.Verb == "run" || cmd.Verb == "step" && cmd.Actor == ""
	if actorsRun && !d.loopHeld {
		if err := schedule("resume", ""); err != nil {
			return false, err
		}
	}
	switch {
	case d.holdsLoop(cmd):
		d.loopHeld = cmd.Verb == "hold"
		return true, schedule("pause", c.Wait.String())
	case cmd.Actor == delayActor:
		return true, schedule("once", c.Wait.String())
	case cmd.Verb == "restart":
		d.loopHeld = false
	}
	return false, nil
}
