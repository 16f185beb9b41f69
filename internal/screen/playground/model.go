package playground

import (
	"slices"

	"github.com/informerscope/informerscope/core/sim"
)

// Model is the state of the controls. The zero value has no menu open, and lists the first part.
type Model struct {
	Part     string // the ID of the part whose actions are listed below the diagram
	Menu     string // the slot whose rare actions are shown
	OwnKey   bool   // the field for an own key is open
	Settings bool   // the side panel shows the settings

	Objects map[string]string // for each kind, the object that a control loop's actions change
}

// The messages of the view. Update handles the first five, and the host handles the others.
type (
	// ShowPart lists the actions of a part.
	ShowPart struct{ ID string }
	// ShowMenu shows the rare actions of a slot. "" closes the menu.
	ShowMenu struct{ Slot string }
	// ToggleSettings shows or hides the settings.
	ToggleSettings struct{}
	// ChooseObject picks the object of a kind in a control loop.
	ChooseObject struct{ Kind, Name string }
	// AskForKey opens the field for an own key.
	AskForKey struct{}

	// Do runs a command.
	Do struct{ Command sim.Command }
	// Choose picks a value of a Choice.
	Choose struct{ What, Value string }
	// AddOwnKey adds a typed key, which the other actions are then about.
	AddOwnKey struct{ Key string }
	// Undo takes the last action back.
	Undo struct{}
	// ToggleCode shows or hides the code.
	ToggleCode struct{}
	// AllCommands shows the form that has every command.
	AllCommands struct{}
)

// Update applies a message of the view. It closes the menu and the field that the message does not open.
func (m *Model) Update(msg any) {
	m.Menu, m.OwnKey = "", false
	switch msg := msg.(type) {
	case AskForKey:
		m.OwnKey = true
	case ShowPart:
		m.Part = msg.ID
	case ShowMenu:
		m.Menu = msg.Slot
	case ToggleSettings:
		m.Settings = !m.Settings
	case ChooseObject:
		if m.Objects == nil {
			m.Objects = map[string]string{}
		}
		m.Objects[msg.Kind] = msg.Name
	case AllCommands:
		m.Settings = true
	}
}

// Controls are the actions at a step, ready to be shown.
type Controls struct {
	Model
	Groups []Group
	Slots  []Slot
	ByPart bool // the list below the diagram has room for only one part at a time
	Say    Say

	// NewLink starts this mode over. A what-if or an exercise has none.
	NewLink string

	HasForm       bool // the page can show the form of all commands
	CanUndo, Code bool // Code is whether the side panel shows the code
}

// unplaced returns the groups that have no slot.
func (c *Controls) unplaced() (groups []Group) {
	for _, g := range c.Groups {
		if _, ok := find(c.Slots, g.Slot); !ok {
			groups = append(groups, g)
		}
	}
	return groups
}

// parts returns the parts that can be listed.
func (c *Controls) parts() (parts []Part) {
	for _, g := range c.unplaced() {
		if !slices.Contains(parts, g.Part) {
			parts = append(parts, g.Part)
		}
	}
	return parts
}

// ListedPart returns the ID of the part that is listed: the chosen part if it has actions, else the part of
// the suggested action, else the first.
func (c *Controls) ListedPart() string {
	groups := c.unplaced()
	if slices.ContainsFunc(groups, func(g Group) bool { return g.Part.ID == c.Part }) || len(groups) == 0 {
		return c.Part
	}
	isSuggested := func(a Action) bool { return a.Suggested }
	i := slices.IndexFunc(groups, func(g Group) bool { return slices.ContainsFunc(g.Actions, isSuggested) })
	return groups[max(i, 0)].Part.ID
}

// listed returns the groups in the list below the diagram.
func (c *Controls) listed() []Group {
	part := c.ListedPart()
	return slices.DeleteFunc(c.unplaced(), func(g Group) bool { return c.ByPart && g.Part.ID != part })
}
