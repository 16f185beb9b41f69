package playground

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Modes returns the switch between the two modes. Its link returns to the work in the other mode.
func (c *Controls) Modes(isLoop bool) *dom.Node {
	mode := func(name string, isCurrent bool) *dom.Node {
		label := c.Say("playground.mode." + name)
		if isCurrent {
			return dom.Span().Aria("current", "true").Text(label)
		}
		return dom.A().DataSet("act", name).Href(c.OtherLink).Text(label)
	}
	return dom.Div().Class("modes").Role("group").Aria("label", c.Say("playground.modes")).
		Body(mode("queue", !isLoop), mode("loop", isLoop))
}

// StartOver returns the link to a new playground in the same mode, or nil if there are no modes. c can be nil.
func (c *Controls) StartOver() *dom.Node {
	if c == nil || c.NewLink == "" {
		return nil
	}
	return dom.A().Class("button").DataSet("act", "start-over").Href(c.NewLink).Text(c.Say("ex.anew"))
}

// Toggles returns Undo, and the buttons that open the side panel.
func (c *Controls) Toggles() *dom.Node {
	return dom.Div().Class("toggles").Body(
		screen.Press("undo", c.Say("fork.undo"), Undo{}).Disabled(!c.CanUndo),
		screen.Press("show-code", c.Say("playground.code"), ToggleCode{}).Aria("expanded", c.Code),
		screen.Press("show-settings", c.Say("set.title"), ToggleSettings{}).Aria("expanded", c.Settings),
	)
}
