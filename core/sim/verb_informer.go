package sim

import (
	"slices"

	"github.com/informerscope/informerscope/core/sim/internal/steplabel"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// The verbs of the informer, its handlers, and of who reads its store.
var informerVerbs = []verb{
	{
		name: "read", at: AtWorker, form: formKey, who: anybody, informer: true, of: "reflector",
		called: steplabel.Read,
		help:   "worker: read an object from the cache; reflector: read the next watch event",
		allow: func(w *World, c Command, bad badly) error {
			if w.worker(c.Actor) == nil {
				return bad("expected a worker before the verb, as in W1 read")
			}
			return nil
		},
		do: func(w *World, c Command) error { w.read(w.worker(c.Actor), w.keyOf(c)); return nil },
	},
	{
		name: "mutate", at: AtWorker, form: formObject.asking("object", "node"), who: aWorker, informer: true, help: "modify a cached object in place: mutate p1 n9",
		named: "{who} mutates the cached {object}",
		allow: func(w *World, c Command, bad badly) error {
			if _, ok := informerOf(w).index.Get(c.Object().Key()); !ok {
				return bad("%s is not in the cache: start the informer and run until the object is cached", c.Object().Key())
			}
			if c.Node == "" {
				return bad("expected the new node name, as in mutate %s n9", c.Name)
			}
			return nil
		},
		do: func(w *World, c Command) error { informerOf(w).touch(c.Object().Key(), c.Node); return nil },
	},
	{
		name: "start", form: formNone, informer: true, help: "start the informer",
		named: "the informer starts",
		allow: func(w *World, _ Command, bad badly) error {
			if informerOf(w).stopped() {
				return bad("client-go cannot start a stopped informer again: use restart")
			}
			if informerOf(w).refl != nil {
				return bad("the informer is already running: remove this command")
			}
			return nil
		},
		do: func(w *World, _ Command) error { informerOf(w).start(); return nil },
	},
	{
		name: "stop", form: formNone, informer: true, help: "stop the informer and discard its pending notifications", allow: runs,
		named: "the informer stops",
		do: func(w *World, _ Command) error {
			informerOf(w).stop()
			return nil
		},
	},
	{
		name: "add-index", form: formText("an index, as in add-index byNode=.spec.nodeName", IndexFields...), informer: true,
		called: steplabel.Index,
		help:   "add an index to the cache: byNode=.spec.nodeName",
		allow:  allowsIndex,
		do:     func(w *World, c Command) error { informerOf(w).addIndex(c.Text); return nil },
	},
	{
		name: "add-handler", at: AtHandlers, form: formText("a handler, as in add-handler h2", HandlerFields...), informer: true,
		called: steplabel.Handler,
		help:   "register a handler: name[=enqueue|observe|assert|unwrap|3s[,resync=25s]]",
		allow: func(w *World, c Command, bad badly) error {
			if informerOf(w).stopped() {
				return bad("cannot add a handler to a stopped informer: use restart")
			}
			_, err := informerOf(w).handlerOf(c.Text)
			return err
		},
		do: func(w *World, c Command) error { informerOf(w).register(c); return nil },
	},
	{
		name: "remove-handler", at: AtHandlers, form: formText("a handler's name", Field{Name: "handler", Kind: AHandler, Must: true}), informer: true, help: "remove a handler",
		called: steplabel.NoHandler,
		allow: func(w *World, c Command, bad badly) error {
			if !slices.ContainsFunc(informerOf(w).handlers, func(h *handler) bool { return h.name == c.Text }) {
				return bad("there is no such handler%s", suggest.Instead(c.Text, w.handlerNames()))
			}
			return nil
		},
		do: func(w *World, c Command) error { informerOf(w).register(c); return nil },
	},
	{
		name: "resync", at: AtHandlers, form: formNone, informer: true, help: "send every cached object to the handlers again", allow: runs,
		do: func(w *World, _ Command) error { informerOf(w).resyncs(); return nil },
	},
}

func runs(w *World, _ Command, bad badly) error {
	if informerOf(w).refl == nil {
		return bad("the informer is not running: use start first")
	}
	return nil
}
