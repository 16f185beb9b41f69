package playground

import (
	"slices"
	"strings"
)

// Element ids. Each control also has the attribute data-slot.
const (
	idPrefix   = "action-"
	morePrefix = "more-"
	pickPrefix = "pick-"
	partPrefix = "part-"
)

// Focused is the control that has the focus.
type Focused struct {
	ID, Slot string
	InMenu   bool
}

// IsControl reports whether an element id is that of an action, a choice or "…".
func IsControl(id string) bool { return strings.HasPrefix(id, idPrefix) }

// controls returns the element ids of a group's visible controls, with its buttons first.
func (c *Controls) controls(g Group) (ids []string) {
	for _, a := range g.Actions {
		if !a.Rare || c.Menu == g.Slot {
			ids = append(ids, idPrefix+a.ID)
		}
	}
	if g.hasRare() {
		ids = append(ids, idPrefix+morePrefix+g.Slot)
	}
	if c.Menu == g.Slot && c.HasForm {
		ids = append(ids, idPrefix+allCommands)
	}
	if g.Objects != nil {
		ids = append(ids, idPrefix+pickPrefix+g.Part.Label)
	}
	if g.Choice != nil {
		ids = append(ids, idPrefix+g.Choice.What)
	}
	return ids
}

// Refocus returns the id of the element that should have the focus after the controls have changed, or ""
// if no action is left. The focus stays on its control if that still exists. Otherwise it goes from a closed
// menu to its "…", or to the first button of the same slot, or to a related slot. An open menu takes the
// focus from its "…".
func (c *Controls) Refocus(was Focused) string {
	wasInForm := was.ID == idPrefix+ownKeyField || was.ID == idPrefix+addOwnKey
	switch {
	case c.OwnKey && wasInForm:
		return was.ID
	case c.OwnKey:
		return idPrefix + ownKeyField
	case wasInForm: // the menu that opened the field gets the focus back
		was = Focused{ID: idPrefix + KeyChoice, Slot: was.Slot}
	}
	if c.Menu == was.Slot && !was.InMenu && c.firstInMenu() != "" {
		return c.firstInMenu()
	}
	shown := c.listed()
	for _, g := range c.Groups {
		if _, ok := find(c.Slots, g.Slot); ok {
			shown = append(shown, g)
		}
	}
	if slices.ContainsFunc(shown, func(g Group) bool { return slices.Contains(c.controls(g), was.ID) }) {
		return was.ID
	}
	if len(shown) == 0 {
		return ""
	}
	i := slices.IndexFunc(shown, func(g Group) bool { return g.Slot == was.Slot })
	if i >= 0 && was.InMenu && shown[i].hasRare() {
		return idPrefix + morePrefix + was.Slot
	}
	for _, slot := range heirs(was.Slot) {
		if i < 0 {
			i = slices.IndexFunc(shown, func(g Group) bool { return strings.HasPrefix(g.Slot, slot) })
		}
	}
	return c.controls(shown[max(i, 0)])[0]
}

// heirs returns the prefixes of the slots that take the focus from a slot without actions. A deleted object
// gives it to Create, and a blocked worker to Add.
func heirs(slot string) []string {
	what, which, _ := strings.Cut(slot, ":")
	if what == "object" {
		return []string{"server", "kind:" + which}
	}
	return []string{"queue", "worker:"}
}

// firstInMenu returns the id of the first button in the open menu, or "".
func (c *Controls) firstInMenu() string {
	for _, g := range c.Groups {
		if i := slices.IndexFunc(g.Actions, func(a Action) bool { return a.Rare }); i >= 0 && g.Slot == c.Menu {
			return idPrefix + g.Actions[i].ID
		}
	}
	return ""
}
