package calls

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/story/tell"
)

const hold, release = "hold controller", "release controller"

// informer offers writes at the API server, and the calls of the part that the view shows.
func (o *offer) informer() {
	s := o.State
	isFactory := o.View == "factory"
	if isFactory {
		o.factory()
	}
	switch {
	case s.Refl.State == "Stopped":
		o.add(o.Say("playground.idle"), release, settle)
		o.add(o.Say("calls.restart"), "restart", settle)
		return
	case s.Refl.State == "" || s.Refl.State == "Idle":
		if !isFactory {
			o.add(o.Say("playground.start"), "start", settle)
			o.write("create", o.created(s.Server.Objects), "start", settle)
		}
		return
	case s.Server.Link == "partition":
		o.add(o.Say("playground.heal"), "heal", settle)
		o.add("410 Gone", "heal error(410)", "run list")
		if o.View != "fifo" && o.View != "all" { // no other view would show a write
			return
		}
	}
	switch o.View {
	case "factory":
		o.write("update", o.updated(s.Server.Objects), release, settle)
		for _, other := range s.Others {
			if len(other.Server.Items) > 0 {
				o.write("update", change{s.Text(other.Server.Items[0].Key), " kind=" + other.Kind}, settle)
			}
		}
	case "fifo", "replace":
		o.fifo()
	case "listwatch":
		o.write("update", o.updated(s.Server.Objects), release, settle)
		o.add(o.Say("calls.close"), "close", settle)
		o.expire()
	default:
		o.write("update", o.updated(s.Server.Objects), release, settle)
		if o.View == "all" {
			o.workers()
		}
		o.wait()
		o.write("create", o.created(s.Server.Objects), release, settle)
		o.write("delete", o.deleted(s.Server.Objects), release, settle)
	}
	o.wait()
	o.lookup()
}

// expire offers to end the watch because its resourceVersion is too old.
func (o *offer) expire() { o.add("410 Gone", o.laterVersion(), "error(410)", "run list", settle) }

// laterVersion returns the command that stands for writes to other resources.
func (o *offer) laterVersion() string { return "rv " + strconv.FormatInt(o.State.Server.RV+10, 10) }

// write offers a command of the API server. More commands follow.
func (o *offer) write(verb string, c change, more ...string) {
	if c.key != "" {
		o.add(o.Say("calls."+verb, "name", o.name(c.key)), append([]string{verb + " " + c.key + c.fields}, more...)...)
	}
	if isFirst := verb == "create" && len(o.State.Server.Objects.Items) == 0; isFirst && c.key != o.keys[1] {
		o.write(verb, change{key: o.keys[1]}, more...) // there is nothing to update or to delete
	}
}

// fifo offers writes that stay in the FIFO until Pop.
func (o *offer) fifo() {
	if o.State.FIFO.Held { // no write can enter
		o.pop()
		o.add(o.Say("playground.idle"), release, settle)
		return
	}
	objects := o.State.Server.Objects
	o.write("update", o.updated(objects), hold, settle, release)
	last := o.deleted(objects)
	switch {
	case len(objects.Items) < 2:
		o.write("create", o.created(objects), hold, settle, release)
	case o.View == "replace":
		o.add(o.Say("calls.relist", "name", o.name(last.key)), hold, settle, "partition", "delete "+last.key, "heal error(410)", "run list", release)
	default:
		o.write("delete", last, hold, settle, release)
	}
	o.pop()
	if o.world.Config().Resync > 0 {
		o.add("Resync", "resync")
	}
	o.wait()
	o.write("create", o.created(objects), hold, settle, release)
}

// pop offers the controller's steps until Pop returns.
func (o *offer) pop() {
	const maxSteps = 32
	w, err := replay(o.Run, o.Step)
	var steps []string
	for what, ok := "", err == nil; ok && what != "end"; {
		if what, ok = w.StepActor("controller"); ok {
			steps = append(steps, "controller "+what)
		}
	}
	switch {
	case len(steps) > maxSteps:
		o.add(o.Say("playground.idle"), release, settle)
	case len(steps) > 0:
		label := "Pop"
		if o.State.FIFO.Busy {
			label = o.Say("calls.finish")
		}
		o.add(label, strings.Join(steps, separator), hold, settle, release)
	}
}

// factory offers another caller of the same informer, and a caller of another informer.
func (o *offer) factory() {
	s := o.State
	callers, other := []string{"caller-0"}, "Node"
	if s.Kind() == other {
		other = "Pod"
	}
	for _, entry := range s.Factory {
		for _, actor := range entry.Callers {
			callers = append(callers, s.Recorder().ActorName(actor))
		}
		if entry.Type != s.Kind() {
			other = entry.Type
		}
	}
	for _, kind := range []string{s.Kind(), other} {
		o.add("InformerFor "+tell.Name(kind), "InformerFor "+kind+" "+sibling(callers))
	}
	if slices.ContainsFunc(s.Factory, func(e state.FactoryEntry) bool { return !e.Started }) {
		o.add("Start", "start-factory", settle)
	}
}

// controlLoop offers to change and to delete an object of each kind, and lets the controllers react.
func (o *offer) controlLoop() {
	o.add(o.Say("playground.start"), "start", settle)
	o.add(o.Say("playground.idle"), settle)
	for _, verb := range [][2]string{{"patch", "update"}, {"delete", "delete"}, {"create", "create"}} {
		for _, line := range o.world.Loop().Suggestions() {
			words := strings.Fields(line) // kubectl VERB KIND NAME
			if len(words) < 4 || words[1] != verb[0] {
				continue
			}
			o.add(o.Say("calls."+verb[1], "name", tell.Name(words[2])+" "+tell.Name(withoutNamespace(words[3]))), line, settle)
			if verb[0] == "patch" {
				break
			}
		}
	}
}
