package playground

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
)

// usualCalls are the methods of a structure whose buttons are not in the menu.
var usualCalls = []string{"Add", "Update", "Delete", "Replace", "Pop"}

// StructureKeys returns the first keys in a lone structure, or nil for any other state.
func StructureKeys(s *state.State) (keys []string) {
	if s.Structure.Name == "" {
		return nil
	}
	for _, item := range s.Store.Items {
		keys = append(keys, s.Text(item.Key))
	}
	for _, tray := range s.FIFO.Trays {
		if _, isStored := s.Store.Get(tray.Key); !isStored {
			keys = append(keys, s.Text(tray.Key))
		}
	}
	return keys[:min(len(keys), maxObjectChoices)]
}

// structure returns the calls of a lone structure.
func (p Pipeline) structure() Group {
	x := &p.State.Structure
	var actions []Action
	for _, v := range sim.Methods(x.Name) {
		line := v.Name
		if len(v.Fields) > 0 && v.Fields[0].Kind == sim.AnObject {
			line += " " + p.Key
		}
		if l, err := sim.ParseLineFor(x.Name, line); err == nil {
			a := Action{ID: "call-" + v.Name, Label: v.Name, Command: l.Command, Rare: !slices.Contains(usualCalls, v.Name)}
			actions = append(actions, a.when(p.running() && !(v.Name == "Pop" && x.PopWaits)))
		}
	}
	for i, line := range p.otherCalls() {
		if l, err := sim.ParseLineFor(x.Name, line); err == nil {
			a := Action{ID: "call-" + strconv.Itoa(i), Label: l.Command.String(), Command: l.Command, Rare: p.Allow == nil}
			if l.Verb == "Replace" {
				a.Label = l.Called("")
			}
			actions = append(actions, a.when(p.running()))
		}
	}
	return Group{Slot: x.Name, Part: Part{x.Name, x.Name}, Name: x.Name, Choice: p.choice(KeyChoice, p.Keys, p.Key), Actions: p.allowed(actions...)}
}

// otherCalls returns the calls that need more than a key from the menu: a Replace with an empty list, one without the
// chosen key, and whatever else an exercise needs.
func (p Pipeline) otherCalls() []string {
	others := slices.DeleteFunc(StructureKeys(p.State), func(key string) bool { return key == p.Key })
	lines := []string{"Replace", strings.TrimSpace("Replace " + strings.Join(others, " "))}
	for _, l := range p.Solution {
		line := l.Command.String()
		if _, argument, _ := strings.Cut(line, " "); argument != "" && !slices.Contains(p.Keys, argument) {
			lines = append(lines, line)
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}
