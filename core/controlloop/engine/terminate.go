package engine

import (
	"errors"
	"time"
)

// gracefulShutdownTimeout is how long controller-runtime's manager waits for its workers by default.
const gracefulShutdownTimeout = int64(30 * time.Second)

func (e *simulation) checkTerminate() error {
	if e.terminating {
		return errors.New("the manager is already shutting down: use run for 30s, or stop")
	}
	for _, c := range e.controllers {
		if c.priority == nil {
			return errors.New("terminate is simulated only with the priority queue: use stop")
		}
	}
	return nil
}

// terminate does what SIGTERM does to a manager: it cancels every context and shuts the queues down.
func (e *simulation) terminate() {
	e.terminating, e.terminatedAt = true, e.now()
	for _, c := range e.controllers {
		annotate(c.tap, "", "terminate", 0, 0)
		c.priority.ShutDown()
	}
}

// nextExit returns when the manager exits by itself.
func (e *simulation) nextExit() (at int64, what string, ok bool) {
	if !e.terminating {
		return e.startedAt + cacheSyncTimeout, "exit", e.running && !e.Synced()
	}
	for _, c := range e.controllers {
		for _, w := range c.workers {
			if w.key != nil {
				return e.terminatedAt + gracefulShutdownTimeout, "exit", true
			}
		}
	}
	return 0, "exit", true
}
