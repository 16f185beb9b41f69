package playground

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// Pipeline is the mode "Call the queue" at one step.
type Pipeline struct {
	State    *state.State
	Now      int64      // ns
	Cluster  bool       // there is an API server
	Allow    []string   // the verbs of an exercise; nil allows all
	Fresh    bool       // nothing has been done yet, so one action is suggested
	Solution []sim.Line // of an exercise

	Keys   []string // that the queue's actions can be about
	Key    string
	Names  []string // for new objects; the first that is free is used
	Object string   // the key of the chosen object

	Legend *diagram.Legend // the diagram's; nil knows no keys
	Say    Say
}

// maxObjectChoices limits the menu of objects.
const maxObjectChoices = pipeline.MaxNamed

// Room returns the buttons for which the diagram must keep slots free. They do not depend on the step.
func (p Pipeline) Room() pipeline.Controls {
	c := pipeline.Controls{Queue: p.queue().room(), Heap: p.heap().room(), Worker: p.worker(state.Worker{}).room()}
	if p.Cluster {
		c.Object, c.Server, c.Watch = p.object("").room(), p.server().room(), p.watch().room()
		c.Chosen, c.ChoiceW = p.Object, p.choice(ObjectChoice, slices.Concat(p.Names, p.objects()), "").room()
	}
	return c
}

// Groups returns the possible actions in the order in which an event passes their parts.
func (p Pipeline) Groups(slots []Slot) []Group {
	if p.State.Structure.Name != "" {
		return possible([]Group{p.structure()})
	}
	var all []Group
	if p.Cluster && p.running() {
		all = append(p.serverGroups(slots), p.watch())
	}
	all = append(all, p.queue(), p.heap())
	for _, w := range p.State.Workers {
		all = append(all, p.worker(w))
	}
	groups := possible(all)
	if p.Fresh {
		suggest(groups, "update", "Add")
	}
	return groups
}

// suggest marks the first action that has one of the verbs.
func suggest(groups []Group, verbs ...string) {
	for _, g := range groups {
		if i := slices.IndexFunc(g.Actions, func(a Action) bool { return slices.Contains(verbs, a.Command.Verb) }); i >= 0 {
			g.Actions[i].Suggested = true
			return
		}
	}
}

// serverGroups returns a group for each object that has a slot, and one for the API server. A menu chooses
// among the objects if some have no slot.
func (p Pipeline) serverGroups(slots []Slot) (groups []Group) {
	for _, slot := range slots {
		if key, ok := strings.CutPrefix(slot.Name, pipeline.ObjectSlot); ok {
			groups = append(groups, p.object(key))
		}
	}
	server, objects := p.server(), p.objects()
	if len(groups) >= len(objects) || len(p.object("").Actions) == 0 {
		return append(groups, server)
	}
	chosen := objects[max(0, slices.Index(objects, p.Object))]
	if len(groups) == 1 { // the diagram leaves out the end of a very long list
		chosen = groups[0].Name
	}
	if len(groups) == 0 {
		server.Actions = append(p.object(chosen).Actions, server.Actions...)
	}
	server.Choice = p.choice(ObjectChoice, objects, chosen)
	return append(groups, server)
}

// choice returns a menu of keys, with the labels that they have in the diagram.
func (p Pipeline) choice(what string, keys []string, chosen string) *Choice {
	c := &Choice{What: what, Values: keys, Chosen: chosen}
	for _, key := range keys {
		label := tell.Name(strings.TrimPrefix(key, "default/"))
		// Asking for the label of an unused key would reserve it.
		if p.Legend != nil && slices.Contains(p.Legend.Keys(), key) {
			label = p.Legend.Label(key)
		}
		if label != key && slices.Contains(keys, label) { // the menu also has a key without the namespace
			label = diagram.Argument(key, label)
		}
		c.Labels = append(c.Labels, label)
	}
	return c
}

func (p Pipeline) objects() (keys []string) {
	items := p.State.Server.Objects.Items
	for _, item := range items[:min(len(items), maxObjectChoices)] {
		keys = append(keys, p.State.Text(item.Key))
	}
	return keys
}

func (p Pipeline) part(id string) Part { return Part{id, p.Say("playground.part." + id)} }

// action returns the action of one of the simulator's buttons.
func (p Pipeline) action(group sim.Group, act string) Action {
	buttons := sim.Buttons(group)
	b := buttons[slices.IndexFunc(buttons, func(b sim.Button) bool { return b.Act == act })]
	a := Action{ID: act, Label: cmp.Or(b.Said, b.Label), Command: b.Command}
	if b.Message != "" || group == sim.AtWorker && b.Said != "" {
		a.Label = p.Say("playground." + act)
	}
	if b.Keyed && group == sim.AtQueue {
		a.Command.Key = p.Key
	}
	return a
}

// allowed returns the actions that an exercise allows. None of them is rare, because any can be the solution.
func (p Pipeline) allowed(actions ...Action) (all []Action) {
	if p.Allow == nil {
		return actions
	}
	for _, a := range actions {
		isDuplicate := slices.ContainsFunc(all, func(other Action) bool { return other.ID == a.ID })
		if slices.Contains(p.Allow, a.Command.Verb) && !isDuplicate {
			a.Rare = false
			a.instead = a.instead && len(all) > 0 && all[len(all)-1].ID == counterpart[a.Command.Verb]
			all = append(all, a)
		}
	}
	return all
}

// counterpart gives, for a verb, the action that is possible only when that verb is not.
var counterpart = map[string]string{"Done": "get", "heal": "partition", "restart": "add"}

func (a Action) when(isPossible bool) Action {
	a.impossible = !isPossible
	return a
}

func (a Action) rarely() Action {
	a.Rare = true
	return a
}

func (a Action) otherwise() Action {
	a.instead = true
	return a
}

func (a Action) about(key string) Action {
	a.Command.Name = key
	if namespace, name, ok := strings.Cut(key, "/"); ok {
		a.Command.NS, a.Command.Name = namespace, name
	}
	return a
}

func (p Pipeline) object(key string) Group {
	g := Group{Slot: pipeline.ObjectSlot + key, Part: p.part(pipeline.ServerPart), Name: key}
	g.Actions = p.allowed(p.action(sim.AtServer, "update").about(key), p.action(sim.AtServer, "delete").about(key))
	for i := range g.Actions {
		g.Actions[i].ID += "-" + key
	}
	return g
}

func (p Pipeline) server() Group {
	create := p.action(sim.AtServer, "create").about(p.freeName())
	create.Command.Node = "n" + strconv.Itoa(len(create.Command.Name)%2+1)
	part := p.part(pipeline.ServerPart)
	return Group{Slot: part.ID, Part: part, Name: part.Label, Actions: p.allowed(create)}
}

// freeName returns the key of the next object to create.
func (p Pipeline) freeName() string {
	exists := func(key string) bool {
		id, isKnown := p.State.Recorder().Lookup(key)
		_, isThere := p.State.Server.Objects.Get(id)
		return isKnown && isThere
	}
	if i := slices.IndexFunc(p.Names, func(key string) bool { return !exists(key) }); i >= 0 {
		return p.Names[i]
	}
	namespace := ""
	if len(p.Names) > 0 {
		namespace = p.Names[0][:strings.IndexByte(p.Names[0], '/')+1]
	}
	for n := 1; ; n++ {
		if key := namespace + "p" + strconv.Itoa(n); !exists(key) {
			return key
		}
	}
}

func (p Pipeline) watch() Group {
	at := func(act string) Action { return p.action(sim.AtServer, act) }
	link := p.State.Server.Link
	isCut := link == "partition"
	isFaulty := !isCut && link != "up" && link != ""
	part := p.part(pipeline.WatchPart)
	return Group{Slot: part.ID, Part: part, Name: part.Label, Actions: p.allowed(
		at("partition").when(!isCut),
		at("heal").when(isCut).otherwise(),
		at("heal").when(isFaulty).rarely(),
		at("close").rarely(),
		at("gone").rarely(),
		at("bookmark").rarely(),
	)}
}

// running reports whether the process is running. After a panic, the simulator accepts only restart.
func (p Pipeline) running() bool { return p.State.Crash == "" }

func (p Pipeline) queue() Group {
	at := func(act string) Action { return p.action(sim.AtQueue, act).when(p.running()) }
	isOpen := p.running() && !p.State.Shut
	canPause := p.running() && p.State.CanPause()
	part := p.part(pipeline.QueuePart)
	return Group{Slot: part.ID, Part: part, Name: part.Label, Choice: p.choice(KeyChoice, p.Keys, p.Key), Actions: p.allowed(
		at("add"),
		at("restart").when(!p.running()).otherwise(),
		at("add-limited").rarely(),
		at("forget").rarely(),
		at("done").rarely(),
		at("pause-queue").when(canPause && !p.State.Paused).rarely(),
		at("resume-queue").when(canPause && p.State.Paused).rarely(),
		at("shutdown").when(isOpen).rarely(),
		at("drain").when(isOpen).rarely(),
		at("restart").rarely(),
	)}
}

func (p Pipeline) heap() Group {
	part := p.part(pipeline.QueuePart)
	return Group{Slot: pipeline.HeapPart, Part: part, Name: p.Say("view.heap"), Actions: p.allowed(p.action(sim.AtQueue, "add-after").when(p.running()))}
}

func (p Pipeline) worker(w state.Worker) Group {
	hasLeft := w.Over || w.Quit() || w.Back > p.Now
	isIdle := p.running() && !w.Busy && !w.Blocked && !hasLeft
	isBusy := p.running() && w.Busy
	done := p.action(sim.AtWorker, "done").when(isBusy).otherwise()
	if w.Busy {
		done.Command.Key = p.State.Text(w.Key)
	}
	g := Group{Slot: pipeline.WorkerSlot + w.Name, Part: p.part(pipeline.WorkersPart), Name: w.Name, Actions: p.allowed(
		p.action(sim.AtWorker, "get").when(isIdle),
		done,
		p.action(sim.AtWorker, "fail").when(isBusy),
		p.action(sim.AtWorker, "panic").when(isBusy).rarely(),
	)}
	for i := range g.Actions {
		g.Actions[i].ID += "-" + w.Name
		g.Actions[i].Command.Actor = w.Name
	}
	return g
}
