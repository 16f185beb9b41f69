package playground

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Modes returns the switch between the modes. Each link returns to the work in its mode.
func (p *Page) Modes() *dom.Node {
	mode := func(name, link string, isCurrent bool) *dom.Node {
		label := p.T("playground.mode." + name)
		if isCurrent {
			return dom.Span().Aria("current", "true").Text(label)
		}
		return dom.A().DataSet("act", name).Href(link).Text(label)
	}
	isOpen := p.Shows(p)
	isLoop := isOpen && p.Loop.Panel() != nil
	return dom.Div().Class("modes").Role("group").Aria("label", p.T("playground.modes")).Body(
		mode("queue", p.workLink(false), isOpen && !isLoop),
		mode("loop", p.workLink(true), isLoop),
		mode("load", p.LoadLink(), !isOpen),
	)
}

// StartOver returns the link to a new playground in the same mode, or nil if there are no modes. c can be nil.
func (c *Controls) StartOver() *dom.Node {
	if c == nil || c.NewLink == "" {
		return nil
	}
	return dom.A().Class("button").DataSet("act", "start-over").Href(c.NewLink).Text(c.Say("ex.anew")).OnClick(dom.Send(discardTyped{}))
}

// Toggles returns Undo, and the buttons that open the side panel.
func (c *Controls) Toggles() *dom.Node {
	return dom.Div().Class("toggles").Body(
		screen.Press("undo", c.Say("fork.undo"), Undo{}).Disabled(!c.CanUndo),
		screen.Press("show-code", c.Say("playground.code"), ToggleCode{}).Aria("expanded", c.Code),
		screen.Press("show-settings", c.Say("set.title"), ToggleSettings{}).Aria("expanded", c.Settings),
	)
}
