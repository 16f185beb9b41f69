package sim

import (
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim/internal/steplabel"
	"github.com/informerscope/informerscope/core/trace"
)

// The verbs of the work queue, and of who works off it.
var queueVerbs = []verb{
	{
		name: "Add", form: formAdd, who: anybody, help: "mark the key as needing a reconcile",
		called:  steplabel.Call,
		allow:   priorityAllowed,
		do:      func(w *World, c Command) error { w.q.add(w.now, w.keyOf(c), c.Priority); return nil },
		buttons: []Button{{Group: AtQueue, Act: "add"}},
	},
	{
		name: "AddAfter", form: formKeyAfter, who: anybody, help: "add the key after a delay",
		called: steplabel.CallAfter,
		allow: func(w *World, c Command, bad badly) error {
			if c.After < 0 {
				return bad("expected a duration that is not negative")
			}
			return priorityAllowed(w, c, bad)
		},
		do: func(w *World, c Command) error {
			w.q.addAfter(w.now, w.keyOf(c), c.Priority, int64(c.After))
			return nil
		},
		buttons: []Button{{Group: AtQueue, Act: "add-after", Label: "AddAfter 5s", Command: Command{After: 5 * time.Second}}},
	},
	{
		name: "AddRateLimited", form: formAdd, who: anybody, help: "count a failure and add the key after the rate limiter's delay",
		called:  steplabel.Call,
		allow:   priorityAllowed,
		do:      func(w *World, c Command) error { w.addRateLimited(w.keyOf(c), c.Priority); return nil },
		buttons: []Button{{Group: AtQueue, Act: "add-limited"}},
	},
	{
		name: "Forget", form: formKey, who: anybody, help: "reset the key's failure count",
		called:  steplabel.Call,
		do:      func(w *World, c Command) error { w.limit.Forget(w.keyOf(c)); return nil },
		buttons: []Button{{Group: AtQueue, Act: "forget"}},
	},
	{
		name: "Get", at: AtWorker, form: formGet, who: aWorker, help: "take the next key from the queue, or block until there is one",
		called:  steplabel.Get,
		allow:   canGet,
		do:      func(w *World, c Command) error { w.get(w.worker(c.Actor), false); return nil },
		buttons: []Button{{Group: AtWorker, Act: "get", When: Free}},
	},
	{
		name: "GetWithPriority", at: AtWorker, form: formNone, who: aWorker, help: "like Get, but also returns the priority, which a retry keeps",
		queue:  PriorityQueue,
		called: steplabel.Get,
		allow:  canGet,
		do:     func(w *World, c Command) error { w.get(w.worker(c.Actor), true); return nil },
	},
	{
		name: "Done", form: formKey, who: anybody, help: "finish processing the key",
		called:  steplabel.Call,
		do:      func(w *World, c Command) error { w.done(w.keyOf(c), w.worker(c.Actor)); return nil },
		buttons: []Button{{Group: AtQueue, Act: "done"}, {Group: AtWorker, Act: "done", When: Busy}},
	},
	{
		name: "ShutDown", form: formNone, who: anybody, help: "stop accepting keys; on client-go, Get still returns the queued keys",
		named:   "ShutDown()",
		allow:   downOnce,
		do:      func(w *World, _ Command) error { w.shutDown(false); return nil },
		buttons: []Button{{Group: AtQueue, Act: "shutdown"}},
	},
	{
		name: "ShutDownWithDrain", form: formNone, who: anybody, help: "shut down; on client-go, also wait for running reconciles",
		called:  steplabel.Drain,
		allow:   downOnce,
		do:      func(w *World, _ Command) error { w.shutDown(true); return nil },
		buttons: []Button{{Group: AtQueue, Act: "drain", Label: "…WithDrain", Said: "ShutDownWithDrain"}},
	},
	{
		name: "Pause", form: formNone, who: anybody, help: "make Get block, even if keys are queued; needs client-go 0.38",
		named: "Pause()", queue: ClientGoQueue, late: true,
		allow:   canPause,
		do:      func(w *World, _ Command) error { w.q.(*rateLimited).queue.Pause(); return nil },
		buttons: []Button{{Group: AtQueue, Act: "pause-queue", Label: "Pause()"}},
	},
	{
		name: "Resume", form: formNone, who: anybody, help: "let Get return keys again after Pause",
		named: "Resume()", queue: ClientGoQueue, late: true,
		allow:   canPause,
		do:      func(w *World, _ Command) error { w.q.(*rateLimited).queue.Resume(); return nil },
		buttons: []Button{{Group: AtQueue, Act: "resume-queue", Label: "Resume()"}},
	},
	{
		name: "ok", at: AtWorker, form: formNone, who: aWorker, help: "the reconcile succeeds: call Forget and Done",
		named: "{who} succeeds",
		allow: holdsAKey,
		do:    func(w *World, c Command) error { w.end(w.worker(c.Actor), true); return nil },
	},
	{
		name: "fail", at: AtWorker, form: formNone, who: aWorker, help: "the reconcile fails: call AddRateLimited and Done",
		named:   "{who} fails",
		allow:   holdsAKey,
		do:      func(w *World, c Command) error { w.end(w.worker(c.Actor), false); return nil },
		buttons: []Button{{Group: AtWorker, Act: "fail", Message: "play.fails", Said: "play.fail", When: Busy}},
	},
	{
		name: "quit", at: AtWorker, form: formNone, who: aWorker, help: "the worker exits without calling Done",
		named: "{who} exits without Done",
		allow: runsItsCode,
		do:    func(w *World, c Command) error { w.quits(w.worker(c.Actor)); return nil },
	},
	{
		name: "panic", at: AtWorker, form: formPanic, who: aWorker, help: "crash the program; caught: recover; deferred: recover and call Done",
		called:  steplabel.Panic,
		allow:   runsItsCode,
		do:      func(w *World, c Command) error { w.panics(w.worker(c.Actor), c.Text); return nil },
		buttons: []Button{{Group: AtWorker, Act: "panic", Said: "play.panic", When: Busy, Command: Command{Text: uncaught}}},
	},
}

// canGet asks for a worker who is free to call Get.
func canGet(w *World, c Command, bad badly) error {
	switch k := w.worker(c.Actor); {
	case k.blocked:
		return bad("%s is already blocked in Get: %s", k.name, w.howToWake(k))
	case k.stopped:
		return bad("%s exited when the queue shut down: remove this command", k.name)
	case k.quit:
		return bad("%s has exited: use another worker", k.name)
	case k.back > w.now:
		return bad("%s restarts one second after its panic, at %s: advance the clock first, as in +%s", k.name, time.Duration(k.back), time.Duration(k.back-w.now))
	}
	return nil
}

// downOnce refuses what panics: controller-runtime's queue is shut down once.
func downOnce(w *World, _ Command, bad badly) error {
	if w.cfg.Queue == PriorityQueue && w.q.down() {
		return bad("the priority queue panics if it is shut down twice: remove this command")
	}
	return nil
}

// canPause refuses Pause and Resume beside an informer of a client-go version that lacks them.
func canPause(w *World, c Command, bad badly) error {
	if e := machine.EngineNamed(w.cfg.Engine); e != nil && e.Since < machine.PauseSince {
		return bad("the engine %s has no %s: use the engine %s, or remove the command", e.Name, c.Verb, machine.EngineOf(machine.PauseSince).Name)
	}
	return nil
}

// priorityAllowed refuses a priority where the queue has none.
func priorityAllowed(w *World, c Command, bad badly) error {
	if c.Priority != 0 && w.cfg.Queue != PriorityQueue {
		return bad("%s's queue has no priorities: set queue: %s in the header or the settings, or remove prio=", w.cfg.Queue, PriorityQueue)
	}
	return nil
}

// formGet is nothing, although authors often name the key that they expect.
var formGet = form{
	read: func(c *Command, words []string, want func(string) error) error {
		if len(words) > 0 {
			return want("no arguments, because Get takes the first key: to assert the key, write Get => " + words[0])
		}
		return nil
	},
	print: formNone.print,
}

// formPanic is what becomes of a panic; it is uncaught where nothing is said.
var formPanic = form{
	fields: []Field{{Name: "how", Of: []string{caught, deferred}}},
	read: func(c *Command, words []string, want func(string) error) error {
		switch c.Text = strings.Join(words, " "); c.Text {
		case "":
			c.Text = uncaught
		case uncaught, caught, deferred:
		default:
			return want("caught, deferred or no argument")
		}
		return nil
	},
	print: func(c Command, word func(string)) {
		if c.Text != uncaught {
			word(c.Text)
		}
	},
}

// runsItsCode asks for a worker whose own code is on a key.
func runsItsCode(w *World, c Command, bad badly) error {
	if k := w.worker(c.Actor); k.blocked {
		return bad("%s is blocked in Get and cannot run other code: %s", k.name, w.howToWake(k))
	}
	return holdsAKey(w, c, bad)
}

func holdsAKey(w *World, c Command, bad badly) error {
	if k := w.worker(c.Actor); !k.has {
		return w.noKey(k, bad)
	}
	return nil
}

// noKey refuses a command that needs the key of a worker who has none.
func (w *World) noKey(k *worker, bad badly) error {
	if k.blocked {
		return bad("%s is blocked in Get, and has no key yet: %s", k.name, w.howToWake(k))
	}
	return bad("%s is not processing a key: write %s Get first", k.name, k.name)
}

// howToWake names the command after which a blocked worker has a key.
func (w *World) howToWake(k *worker) string {
	if w.q.takes() {
		return "write " + k.name + " step first, which lets its Get return"
	}
	if w.q.paused() {
		return "write Resume first"
	}
	isDirty := map[string]bool{}
	w.q.each(func(key string, bits uint8, _ int, _ bool) { isDirty[key] = bits&trace.Dirty != 0 })
	for _, other := range w.workers {
		if other.has && isDirty[other.key] {
			return "write " + other.name + " Done first, which frees " + other.key
		}
	}
	if due, isDelayed := w.q.next(); isDelayed {
		return "write +" + time.Duration(max(due-w.now, 0)).String() + " first, which ends a delay"
	}
	return "write Add a first"
}

// Wakes reports whether a worker is blocked in a Get that can return now.
func (w *World) Wakes(name string) bool {
	k := w.worker(name)
	return k != nil && k.blocked && w.q.takes()
}
