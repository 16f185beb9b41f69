package playground

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// Say looks up a message.
type Say func(key string, args ...string) string

// Action is a command with a button.
type Action struct {
	ID        string // unique among the possible actions
	Label     string
	Command   sim.Command
	Rare      bool // it is behind "…"
	Suggested bool

	impossible bool
	instead    bool // it is possible only if the action before it is not, so the two share their room
}

// Choice is a menu of the keys or the objects that a group's actions can be about.
type Choice struct {
	What   string // KeyChoice or ObjectChoice
	Values []string
	Chosen string
}

// What a Choice chooses.
const (
	KeyChoice    = "key"
	ObjectChoice = "pod"
)

// Part is a part of the diagram whose actions are listed together.
type Part struct{ ID, Label string }

// Group holds the actions of one slot.
type Group struct {
	Slot    string
	Part    Part
	Name    string   // of what the actions change
	Titled  bool     // the name is shown before the buttons, also in the diagram
	Objects []string // the title is a menu of these objects, whose kind is the part's label
	Choice  *Choice
	Actions []Action
}

func (g *Group) hasRare() bool {
	return slices.ContainsFunc(g.Actions, func(a Action) bool { return a.Rare })
}

// possible returns the groups without their impossible actions. It leaves out the groups that are then empty.
func possible(all []Group) (groups []Group) {
	for _, g := range all {
		g.Actions = slices.DeleteFunc(g.Actions, func(a Action) bool { return a.impossible })
		if len(g.Actions) > 0 {
			groups = append(groups, g)
		}
	}
	return groups
}

// Sizes in the diagram, in px. page.css has the same text size.
const (
	textSize  = 14.0
	buttonPad = 11.0
	moreW     = 30.0
	choiceW   = 76.0
	arrowW    = 18.0 // what a menu of objects needs beside the name
	titleW    = 72.0
)

func buttonWidth(label string) float64 {
	return math.Ceil(draw.TextWidth(label, textSize, true, false) + 2*buttonPad)
}

// room returns the widths that the group needs, whichever of its actions are possible.
func (g Group) room() (b flow.Buttons) {
	if len(g.Actions) == 0 {
		return b
	}
	if g.Titled {
		b = b.With(titleW)
	}
	if g.Choice != nil {
		b = b.With(choiceW)
	}
	first := b.Len()
	for _, a := range g.Actions {
		switch last := b.Len() - 1; {
		case a.Rare:
		case a.instead && last >= first:
			b[last] = max(b[last], buttonWidth(a.Label))
		default:
			b = b.With(buttonWidth(a.Label))
		}
	}
	if g.hasRare() {
		b = b.With(moreW)
	}
	return b
}
