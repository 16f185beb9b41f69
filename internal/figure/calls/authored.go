package calls

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/scenarios"
)

// This file proposes the calls of the author's steps that the rules of a view leave out.

// commandsOf returns the last command of each verb in a scenario's steps.
func commandsOf(l *scenarios.Lesson) (last []sim.Command) {
	for _, item := range l.Items[1:] {
		for _, call := range item.Calls {
			if i := slices.IndexFunc(last, func(c sim.Command) bool { return verbOf(c) == verbOf(call.Command) }); i >= 0 {
				last[i] = call.Command
			} else {
				last = append(last, call.Command)
			}
		}
	}
	return last
}

// verbOf returns the kind of a command. A priority makes a call another kind.
func verbOf(c sim.Command) string {
	if c.Priority != 0 {
		return c.Verb + " prio"
	}
	return c.Verb
}

func (o *offer) usesVerb(verb string) bool {
	return slices.ContainsFunc(o.authors, func(c sim.Command) bool { return verbOf(c) == verb })
}

// proposes reports whether a candidate has a verb.
func (o *offer) proposes(verb string) bool {
	return slices.ContainsFunc(o.candidates, func(c candidate) bool { return c.verb == verb })
}

// shows reports whether the view draws the effect of a verb.
func (o *offer) shows(verb string) bool {
	isAmong := func(verbs string) bool { return slices.Contains(strings.Fields(verbs), verb) }
	isQueues := isAmong("Add AddAfter AddRateLimited Forget Get GetWithPriority Done ok fail ShutDown ShutDownWithDrain Pause Resume")
	isWrite := isAmong("create update delete")
	if o.State.Structure.Name != "" {
		return true
	}
	switch o.View {
	case "all":
		return true
	case "workqueue", "heap":
		return isQueues
	case "limiter":
		return isAmong("AddRateLimited Forget ok fail")
	case "tree":
		return isAmong("AddAfter AddRateLimited")
	case "index", "store":
		return isWrite || isAmong("ByIndex IndexKeys ListIndexFuncValues Index List")
	case "fifo", "listwatch":
		return !isQueues && unicode.IsLower(rune(verb[0]))
	}
	return isWrite
}

// authored proposes each verb of the author that has no candidate yet.
func (o *offer) authored() {
	hasQueue := o.State.Structure.Name == ""
	for _, c := range o.authors {
		isWorkers := slices.Contains([]string{"Get", "GetWithPriority", "Done", "ok"}, c.Verb)
		isKeyed := slices.Contains([]string{"Add", "AddAfter", "AddRateLimited", "Forget"}, c.Verb)
		isMethod := unicode.IsUpper(rune(c.Verb[0]))
		switch {
		case o.proposes(verbOf(c)), !o.shows(c.Verb):
		case c.Verb == "fail":
			o.failures()
		case hasQueue && isWorkers:
			o.workerCalls(c.Verb)
		case hasQueue && isKeyed:
			o.keyedCalls(c)
		case c.Verb == "Pause", c.Verb == "Resume":
			o.togglePause()
		case isMethod && c.Body == "" && !strings.Contains(c.Text, separator):
			c.Actor, c.Times, c.RV = "", 0, ""
			o.add(shortened(c.String()), c.String())
		case o.world.Cluster() != nil:
			o.clusterCall(c)
		}
	}
	// The rules for the delay heap have no workers, but this view shows where its keys go.
	if o.View == "workqueue" && len(o.State.Queue)+len(o.State.Workers) > 0 {
		o.workers()
	}
	if !o.proposes(waiting) && o.shows("AddAfter") {
		o.wait()
	}
}

// shortened returns a command as a label that fits a button.
func shortened(command string) string {
	if verb, _, _ := strings.Cut(command, " "); len(command) > maxWidth/2 {
		return verb + " …"
	}
	return command
}

// keyedCalls proposes a method of the workqueue for the reader's key, and for that of the author.
func (o *offer) keyedCalls(c sim.Command) {
	key := cmp.Or(c.Key, o.keys[0]) // a worker's call can leave out the key that it holds
	for _, key := range []string{cmp.Or(o.ownKey, key), key} {
		switch {
		case c.Priority != 0:
			priority := " prio=" + strconv.Itoa(c.Priority)
			c.Actor, c.Key, c.Times = "", key, 0
			o.add(c.Verb+" "+o.argument(key)+priority, append([]string{c.String()}, o.wake()...)...)
		case c.Verb == "AddAfter":
			o.addAfter(key, c.After)
		case c.Verb == "Forget":
			if o.hasFailed(key) {
				o.call(c.Verb, key)
			}
		default:
			o.call(c.Verb, key, o.wake()...)
		}
	}
}

// failures proposes both ends of a reconcile. If no worker has a key, one press takes the next key and fails it,
// because a backoff shows only after many failures.
func (o *offer) failures() {
	o.workerCalls("fail")
	o.workerCalls("ok")
	idle := slices.IndexFunc(o.State.Workers, func(w state.Worker) bool { return !w.Over })
	if o.proposes("fail") || idle < 0 {
		return
	}
	w := o.State.Workers[idle]
	var commands []string
	if delayed := o.State.Sorted(); len(o.State.Queue) == 0 && len(delayed) > 0 {
		commands = append(commands, "+"+time.Duration(delayed[0].Due-o.world.Now()).String()+" "+settle)
	}
	if !w.Blocked {
		commands = append(commands, w.Name+" Get")
	}
	o.add(tell.Name(w.Name)+": Get → "+o.Say("playground.fail"), append(commands, w.Name+" fail")...)
}

// workerCalls proposes a call for each worker that can make it.
func (o *offer) workerCalls(verb string) {
	for _, w := range o.State.Workers {
		isIdle := !w.Busy && !w.Blocked && !w.Over
		canCall := w.Busy
		if strings.HasPrefix(verb, "Get") {
			canCall = isIdle
		}
		if canCall {
			o.workerCall(w.Name, verb)
		}
	}
}

func (o *offer) workerCall(worker, verb string) {
	label, more := verb, []string(nil)
	switch verb {
	case "fail":
		label = o.Say("playground.fail")
	case "ok":
		label = o.Say("calls.succeed")
	case "Done":
		more = o.wake()
	}
	o.add(tell.Name(worker)+": "+label, append([]string{worker + " " + verb}, more...)...)
}

// clusterCall proposes a write or a fault of the API server.
func (o *offer) clusterCall(c sim.Command) {
	objects := o.State.Server.Objects
	isWatching := o.State.Refl.Open && o.State.Server.Link != "partition"
	switch {
	case o.State.FIFO.Held: // nothing can enter until Pop returns
	case c.Verb == "create":
		o.write(c.Verb, o.created(objects), o.afterWrite()...)
	case c.Verb == "update":
		o.write(c.Verb, o.updated(objects), o.afterWrite()...)
	case c.Verb == "delete":
		o.write(c.Verb, o.deleted(objects), o.afterWrite()...)
	case c.Verb == "resync":
		o.add("Resync", c.Verb, release, settle)
	case !isWatching: // the others need an open watch
	case c.Verb == "partition":
		o.add(o.Say("calls.partition"), c.Verb)
	case c.Verb == "close":
		o.add(o.Say("calls.close"), c.Verb, settle)
	case c.Verb == "bookmark":
		o.add("Bookmark", o.laterVersion(), c.Verb, settle)
	case c.Verb == "error" && c.Code == 410:
		o.expire()
	case c.Verb == "error":
		c.Times = 0
		o.add(c.String(), c.String(), settle)
	}
}
