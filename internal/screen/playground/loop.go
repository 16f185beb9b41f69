package playground

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/kube/keyname"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// Loop is the mode "Run a controller" at one step.
type Loop struct {
	Commands []loopplay.Group  // the manager's come first
	Chosen   map[string]string // see Model.Objects
	Fresh    bool              // nothing has been done yet, so one action is suggested
	TitleW   float64           // of the widest name of an object at any step, px
	Say      Say
}

// objectTitles measures the names of a run's objects, and reads each event once.
type objectTitles struct {
	rec    *trace.Recorder
	read   uint64
	widest float64
}

// width returns the value of Loop.TitleW for a run.
func (o *objectTitles) width(rec *trace.Recorder) float64 {
	if o.rec != rec || o.read > rec.Len() {
		*o = objectTitles{rec: rec}
	}
	for _, e := range rec.Since(o.read + 1) {
		if e.Op == trace.ServerPut {
			o.widest = max(o.widest, pickerWidth(tell.Name(keyname.Short(rec.Text(e.Key)))))
		}
	}
	o.read = rec.Len()
	return o.widest
}

// Room returns the buttons for which the diagram must keep slots free. They do not depend on the step.
func (l Loop) Room() loop.Controls {
	width := func(key string) float64 { return buttonWidth(l.Say("playground." + key)) }
	return loop.Controls{
		Kind:    flow.Buttons{width("create")},
		Object:  flow.Buttons{max(l.TitleW, minTitleW), width("update"), width("delete"), moreW},
		Watch:   flow.Buttons{max(width("lag"), width("lag.end"))},
		Manager: flow.Buttons{l.manager(nil).titleW(), max(width("idle"), width("start")), moreW},
	}
}

// LoopFits reports whether a window of this height, in px, has room for the slots of every kind in w. It does
// not use the stage's height, which depends on the answer.
func LoopFits(w *sim.World, windowH float64) bool {
	const aroundKinds, perKind = 330, 118
	kinds := 0
	for _, c := range w.Recorder().Components() {
		if c.Kind == trace.ResourceComponent {
			kinds++
		}
	}
	return float64(kinds*perKind+aroundKinds) <= windowH
}

// Groups returns the possible actions of each kind, and then those of the manager.
func (l Loop) Groups(slots []Slot) []Group {
	if len(l.Commands) == 0 {
		return nil
	}
	var kinds, watches []Group
	manager := l.manager(l.Commands[0].Commands)
	for _, commands := range l.Commands[1:] {
		kind, object, watch := l.kind(commands)
		kinds = append(kinds, kind, object)
		_, hasSlot := find(slots, watch.Slot)
		if hasSlot || len(slots) == 0 { // the slot holds one button
			lag := watch
			lag.Actions, lag.Titled = watch.Actions[:1], !hasSlot
			watches = append(watches, lag)
			watch.Actions = watch.Actions[1:]
		}
		for _, a := range watch.Actions {
			a.Label = a.Command.String()
			manager.Actions = append(manager.Actions, a.rarely())
		}
	}
	if l.Fresh {
		suggest([]Group{manager}, "run")
	}
	return possible(slices.Concat(kinds, watches, []Group{manager}))
}

// loopAction returns the action of a line that the simulator suggested.
func loopAction(line, label string) Action {
	command, err := sim.ParseCommand(line)
	return Action{ID: strings.ReplaceAll(line, " ", "-"), Label: label, Command: command, impossible: err != nil}
}

func (l Loop) manager(commands []loopplay.Option) Group {
	part := Part{loop.ManagerSlot, l.Say("loop.play.manager")}
	g := Group{Slot: part.ID, Part: part, Name: part.Label, Titled: true}
	main, label := "run until idle", "playground.idle"
	if slices.ContainsFunc(commands, func(o loopplay.Option) bool { return o.Value == "start" }) {
		main, label = "start", "playground.start"
	}
	for _, o := range commands {
		if o.Value == main {
			g.Actions = append(g.Actions, loopAction(o.Value, l.Say(label)))
		} else {
			g.Actions = append(g.Actions, loopAction(o.Value, o.Value).rarely())
		}
	}
	return g
}

// kind divides the commands of a kind among its title, its chosen object and its watch.
func (l Loop) kind(commands loopplay.Group) (kind, object, watch Group) {
	part := Part{loop.KindSlot + commands.Kind, commands.Kind}
	kind = Group{Slot: part.ID, Part: part, Name: part.Label}
	object = Group{Slot: loop.ObjectSlot + commands.Kind, Part: part, Titled: true}
	watch = Group{Slot: loop.WatchSlot + commands.Kind, Part: Part{loop.WatchArea, l.Say("playground.part.watch")}, Name: commands.Kind}
	add := func(g *Group, o loopplay.Option, name string) {
		a := loopAction(o.Value, l.Say("playground."+name))
		a.ID = strings.TrimSuffix(name, ".end") + "-" + commands.Kind // it keeps the focus when the command changes
		g.Actions = append(g.Actions, a)
	}
	for _, o := range commands.Commands {
		verb, rest, _ := strings.Cut(o.Label, " ")
		switch {
		case verb == "create":
			add(&kind, o, "create")
		case verb == "patch", verb == "delete": // the chosen object's commands replace these
		case verb == "lag" && rest == "0s":
			add(&watch, o, "lag.end")
		case verb == "lag":
			add(&watch, o, "lag")
		default:
			watch.Actions = append(watch.Actions, loopAction(o.Value, o.Value))
		}
	}
	object.Name = l.chosen(commands)
	if len(commands.Objects) > 1 {
		object.Objects = commands.Objects
	}
	for i, o := range commands.About(object.Name) {
		switch {
		case i == 0:
			add(&object, o, "update")
		case strings.HasPrefix(o.Label, "delete "):
			add(&object, o, "delete")
		default:
			object.Actions = append(object.Actions, loopAction(o.Value, o.Label).rarely())
		}
	}
	return kind, object, watch
}

// chosen returns the object that the user chose if it exists at this step, and otherwise the first, or "".
func (l Loop) chosen(g loopplay.Group) string {
	if len(g.Objects) == 0 {
		return ""
	}
	return g.Objects[max(slices.Index(g.Objects, l.Chosen[g.Kind]), 0)]
}
