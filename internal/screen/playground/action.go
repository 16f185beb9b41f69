package playground

import (
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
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
	Labels []string // of the values
	Chosen string
}

// room returns the width of the menu, which fits every value.
func (c *Choice) room() float64 {
	w := minChoiceW
	for _, label := range c.Labels {
		w = max(w, pickerWidth(label))
	}
	return w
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
	textSize     = 14.0
	buttonPad    = 11.0
	moreW        = 30.0
	minChoiceW   = 76.0
	arrowW       = 18.0 // what a menu needs beside the name
	minTitleW    = 72.0
	selectLabelW = 48.0  // the widest label that a browser's own menu shows whole
	titleLineW   = 110.0 // a wider title has two lines
)

func buttonWidth(label string) float64 {
	return math.Ceil(draw.TextWidth(label, textSize, true, false) + 2*buttonPad)
}

func titleOf(label string) screen.Name { return screen.NewName(label, titleLineW) }

// pickerWidth returns the width of a menu that shows a label.
func pickerWidth(label string) float64 { return math.Ceil(titleOf(label).Width()) + arrowW }

// titleW returns the width of the group's title, whichever object is chosen.
func (g Group) titleW() float64 {
	w := max(minTitleW, math.Ceil(titleOf(tell.Name(g.Name)).Width()))
	for _, name := range g.Objects {
		w = max(w, pickerWidth(tell.Name(name)))
	}
	return w
}

// room returns the widths that the group needs, whichever of its actions are possible.
func (g Group) room() (b flow.Buttons) {
	if len(g.Actions) == 0 {
		return b
	}
	if g.Titled {
		b = b.With(g.titleW())
	}
	if g.Choice != nil {
		b = b.With(g.Choice.room())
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
