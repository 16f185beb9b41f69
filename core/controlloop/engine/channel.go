package engine

import (
	"fmt"

	"github.com/informerscope/informerscope/core/trace"
)

// channelOf returns the controller with that name if it has a channel source.
func (e *simulation) channelOf(name string) (*controller, error) {
	for _, c := range e.controllers {
		if c.Name == name && c.Channel != 0 {
			return c, nil
		}
	}
	return nil, fmt.Errorf("no running controller %q has a channel: add the line Channel to it", name)
}

// receive handles a GenericEvent. The builder's event filters do not apply to a raw source.
func (c *controller) receive(key string) {
	c.rec.Site = c.site("SetupWithManager", c.Channel)
	annotate(c.tap, key, "channel", 0, 0)
	c.rec.Cause = c.rec.Len()
	c.e.resetChains()
	c.enqueue(c.key(key), trace.CallAdd, 0, 0)
	c.rec.Cause, c.rec.Site = 0, 0
}
