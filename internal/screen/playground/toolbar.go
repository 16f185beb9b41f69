package playground

import "github.com/informerscope/informerscope/internal/ui/dom"

// Modes returns the switch between the two modes. Each link opens a new playground.
func Modes(say Say, queueLink, loopLink string, isLoop bool) *dom.Node {
	mode := func(name, link string, isCurrent bool) *dom.Node {
		label := say("playground.mode." + name)
		if isCurrent {
			return dom.Span().Aria("current", "true").Text(label)
		}
		return dom.A().DataSet("act", name).Href(link).Text(label)
	}
	return dom.Div().Class("modes").Role("group").Aria("label", say("playground.modes")).
		Body(mode("queue", queueLink, !isLoop), mode("loop", loopLink, isLoop))
}

// Toggles returns Undo, and the buttons that open the side panel.
func (c *Controls) Toggles() *dom.Node {
	return dom.Div().Class("toggles").Body(
		button("undo", c.Say("fork.undo"), Undo{}).Disabled(!c.CanUndo),
		button("show-code", c.Say("playground.code"), ToggleCode{}).Aria("expanded", c.Code),
		button("show-settings", c.Say("set.title"), ToggleSettings{}).Aria("expanded", c.Settings),
	)
}
