package sim

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
)

var factoryVerbs = []verb{
	{
		name: "InformerFor", form: formInformerFor, informer: true, late: true,
		help: "get a type's informer from the factory: InformerFor Pod job",
		allow: func(w *World, c Command, bad badly) error {
			kind, _, _ := strings.Cut(c.Text, " ")
			if err := w.factory.Check(kind, w.cfg.ObjectKind()); err != nil {
				return bad("%v", err)
			}
			return nil
		},
		do: func(w *World, c Command) error {
			kind, caller, _ := strings.Cut(c.Text, " ")
			w.rec.Actor = w.rec.ActorID(caller)
			period, isCustom := w.resyncOf(kind)
			w.factory.InformerFor(w.tap, kind, period, isCustom)
			return nil
		},
	},
	{
		name: "start-factory", form: formNone, informer: true, late: true,
		help:  "start the factory's informers that are not started yet",
		named: "factory.Start()",
		do: func(w *World, _ Command) error {
			w.factory.Start(w.tap, func(kind string) {
				f, isMain := informerOf(w), kind == w.cfg.ObjectKind()
				switch {
				case isMain && f.refl == nil: // Run returns at once if the informer has run before
					f.start()
				case !isMain && f.server != nil:
					w.other(kind).start()
				}
			})
			return nil
		},
	},
}

var formInformerFor = form{
	fields: []Field{{Name: "informer-type", Usual: state.SimulatedType, Must: true}, {Name: "caller", Usual: "job", Must: true}},
	read: func(c *Command, words []string, want func(string) error) error {
		c.Text = strings.Join(words, " ")
		if len(words) != 2 || strings.ContainsAny(c.Text, "[]{}()") {
			return want("a type and the caller's name, as in InformerFor Pod job")
		}
		return nil
	},
	print: func(c Command, word func(string)) { word(c.Text) },
}
