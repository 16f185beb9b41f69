package sim

// MaxTimes bounds how often one command repeats.
const MaxTimes = 10_000

// Do gives a command now. Its events are in the Recorder when it returns, and whoever it
// woke is due now but has not acted yet: see Run, Advance and StepActor. An error says
// what was seen and what was expected; then nothing has changed.
func (w *World) Do(c Command) error {
	if w.loop != nil {
		run, err := w.prepareLoop(c)
		if err != nil {
			return err
		}
		w.result = ""
		return run()
	}
	v, err := w.accept(&c)
	if err != nil {
		return err
	}
	w.result = ""
	switch {
	case v.act != nil:
		return v.act(w, c)
	case v.acts(c):
		w.StepActor(c.Actor)
		return nil
	}
	w.note(c)
	actor := uint16(0)
	if c.Actor != "" {
		actor = w.rec.ActorID(c.Actor)
	}
	w.began(actor, c.String())
	for range max(c.Times, 1) {
		if err = w.once(c, v); err != nil || w.full() {
			break
		}
	}
	w.settle()
	return err
}

// Refuses says why Do would not take the command now; nil where it would. Nothing changes.
func (w *World) Refuses(c Command) error {
	if w.loop != nil {
		_, err := w.prepareLoop(c)
		return err
	}
	_, err := w.accept(&c)
	return err
}

// accept returns the verb of a command that is possible now. It respells the call of a structure.
func (w *World) accept(c *Command) (*verb, error) {
	v := verbs[c.Verb]
	switch {
	case w.lone != nil && c.Verb != "run":
		return w.lone.accept(c)
	case v == nil:
		return nil, unknownVerb{first: c.Verb}
	case c.isCall():
		return nil, needsStructure(*c)
	}
	return v, w.allows(*c, v)
}

// once does what allows has allowed; its errors are the API server's.
func (w *World) once(c Command, v *verb) error {
	if w.cfg.IsOtherKind(c) {
		return w.other(c.Kind).do(c)
	}
	if v.serve != nil {
		s := informerOf(w).server
		s.SetTime(w.now)
		err := v.serve(s, c, informerOf(w).watching)
		if k := w.worker(c.Actor); k != nil && err == nil {
			k.wrote(c.Object().Key(), s.RV())
		}
		return err
	}
	return v.do(w, c)
}

// keyOf is the key that a command is about: its own, or the one that its worker holds.
func (w *World) keyOf(c Command) string {
	if k := w.worker(c.Actor); c.Key == "" && k != nil {
		return k.key
	}
	return c.Key
}
