package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// This file fills in what the header leaves out. Workers are declared by use in every scenario. The other defaults
// would change the meaning of stored scenarios, which all have an id, so they apply only without one.

// isShort reports whether the scenario has no id, and so takes all defaults from its steps.
func (p *parser) isShort() bool { return p.header["id"] == 0 }

// IsShort reports whether the scenario has no id header, and so takes its defaults from its steps. l can be nil.
func (l *Lesson) IsShort() bool { return l != nil && l.titles != nil }

// OnAnySide returns a short scenario that runs on every engine and queue, unless its header lists some. It returns
// any other lesson unchanged.
func (l *Lesson) OnAnySide() *Lesson {
	if !l.IsShort() || l.program != nil || l.Structure() != "" {
		return l
	}
	open := *l
	if headerIn(l.lines, "engines") == nil && l.Engines[0] != "workqueue" {
		open.Engines = sim.Engines()
	}
	if l.headers["queue"] == 0 {
		open.Queues = sim.Queues()
	}
	return &open
}

// commands returns the commands of all steps that have one of the verbs, or any verb if none is given.
func (l *Lesson) commands(verbs ...string) (all []*sim.Command) {
	for _, item := range l.Items {
		for i := range item.Calls {
			if c := &item.Calls[i].Command; verbs == nil || slices.Contains(verbs, c.Verb) {
				all = append(all, c)
			}
		}
	}
	return all
}

// infer sets the defaults that depend on the steps.
func (p *parser) infer() error {
	l := p.l
	if l.program != nil || p.structure() != "" {
		return nil
	}
	if err := p.inferWorkers(); err != nil {
		return err
	}
	if p.isShort() && p.x == nil && l.Engines[0] != "workqueue" {
		p.inferInformer()
	}
	return nil
}

// withWorker gives W1 a call that needs a worker and names none, unless the header declares the workers.
func (p *parser) withWorker(command string) string {
	if p.header["workers"] != 0 || p.structure() != "" || p.l.program != nil {
		return command
	}
	return bareWorkerCall.ReplaceAllString(command, "${1}W1 $2")
}

var bareWorkerCall = regexp.MustCompile(`^(\+\S+ )?(Get|GetWithPriority|Done|Forget|AddRateLimited|ok|fail)$`)

var usualWorker = regexp.MustCompile(`^W[1-9]\d?$`)

// inferWorkers declares each actor that takes keys or is named like W1. Any other name, and a name that differs from
// a worker's only in letter case, is probably a typo, which the simulator explains.
func (p *parser) inferWorkers() error {
	l := p.l
	setsWorkers := slices.ContainsFunc(l.commands("set"), func(c *sim.Command) bool { return c.Text == "workers" })
	if p.header["workers"] != 0 || setsWorkers {
		return nil
	}
	handlers := l.handlerNames()
	for _, item := range l.Items {
		for i := range item.Calls {
			c := &item.Calls[i].Command
			takesKeys := c.Verb == "Get" || c.Verb == "GetWithPriority" || c.Verb == "worker"
			isKnown := slices.ContainsFunc(l.Workers, func(name string) bool { return strings.EqualFold(name, c.Actor) })
			isFree := !isKnown && c.Actor != "" && sim.Reserved(c.Actor) == "" && !slices.Contains(handlers, c.Actor)
			if isFree && (takesKeys || usualWorker.MatchString(c.Actor)) {
				l.Workers = append(l.Workers, c.Actor)
			}
			if len(l.Workers) > sim.MaxWorkers {
				p.line = item.Calls[i].Line
				return p.names("workers", l.Workers, sim.MaxWorkers, nil)
			}
		}
	}
	l.config.Workers = append([]string{}, l.Workers...)
	return nil
}

// handlerNames returns the names of the handlers that the header or a command registers.
func (l *Lesson) handlerNames() []string {
	names := slices.Clone(l.config.Handlers)
	for _, c := range l.commands("add-handler") {
		names = append(names, c.Text)
	}
	for i, spec := range names {
		names[i], _, _ = strings.Cut(spec, "=")
	}
	return names
}

// inferIndexes declares the built-in indexes, such as nodeName, that the lookups name.
func (p *parser) inferIndexes() {
	l := p.l
	if !p.isShort() || p.header["indexes"] != 0 || l.commands("add-index", "AddIndexers") != nil {
		return
	}
	for _, c := range l.commands() {
		name, _ := firstWord(c.Text)
		spec := objectfields.ExpandIndex(name)
		if lookup.IsVerb(c.Verb) && spec != name && !slices.Contains(l.config.Indexes, spec) {
			l.config.Indexes = append(l.config.Indexes, spec)
			_ = p.useIndex(spec) // a built-in index is valid
		}
	}
}

// inferInformer chooses the informer's view, gives it a handler, starts it before step 0 and lets it finish each step. It leaves each
// of these to a scenario that has commands for it.
func (p *parser) inferInformer() {
	l := p.l
	hasFactory := l.commands("InformerFor", "start-factory") != nil
	if p.header["view"] == 0 && !l.usesQueue() {
		l.View = "fifo"
		if hasFactory {
			l.View = "factory"
		}
	}
	if hasFactory {
		p.settleFactory()
		return
	}
	if p.header["handlers"] == 0 && l.commands("add-handler") == nil {
		l.inferHandlers()
	}
	if l.commands("start") == nil {
		l.Items[0].Calls = []Call{{Command: sim.Command{Verb: "start"}}, {Command: runUntilIdle}}
	}
	if slices.ContainsFunc(l.Items[1:], func(item Item) bool { return slices.ContainsFunc(item.Calls, runsActors) }) {
		return
	}
	for _, name := range l.config.Handlers { // a handler that the steps run waits for them
		name, _, _ = strings.Cut(name, "=")
		if slices.ContainsFunc(l.commands("handle"), func(c *sim.Command) bool { return c.Actor == name }) {
			l.Items[0].Calls = append(l.Items[0].Calls, Call{Command: sim.Command{Verb: "hold", Text: name}})
		}
	}
	for i := 1; i < len(l.Items); i++ {
		l.Items[i].settle()
	}
	l.finishRelist()
}

// finishRelist adds the relist to a scenario that ends on a bare 410 Gone. The reflector backs off first, so its
// author would otherwise never see the list that the error is there to cause.
func (l *Lesson) finishRelist() {
	end := l.Items[len(l.Items)-1]
	if len(l.Items) == 1 || len(end.Calls) == 0 {
		return
	}
	fault := end.Calls[0].Command
	isConnected := fault.Verb == "heal" || fault.Verb == "error" && l.commands("partition") == nil
	isBare := end.Beat == "" && end.Expect == nil && l.commands("hold", "stop", "refuse") == nil
	if fault.Code == trace.CodeExpired && isConnected && isBare {
		relist := Item{Line: end.Line, Chapter: end.Chapter, Label: "run until watch",
			Calls: []Call{{Line: end.Line, Command: sim.Command{Verb: "run", Text: "watch"}}}}
		relist.settle()
		l.Items = append(l.Items, relist)
	}
}

var runUntilIdle = sim.Command{Verb: "run", Text: "idle"}

// settle lets the built-in actors finish their work at the end of a step.
func (item *Item) settle() {
	if item.Calls != nil {
		item.Calls = append(item.Calls, Call{Line: item.Calls[len(item.Calls)-1].Line, Command: runUntilIdle})
	}
}

// usesQueue reports whether a worker, a command or a handler touches the workqueue.
func (l *Lesson) usesQueue() bool {
	enqueues := func(spec string) bool { return strings.Contains(spec, "=enqueue") }
	touchesQueue := func(c *sim.Command) bool {
		verb, _ := sim.VerbNamed(c.Verb)
		return verb.At == sim.AtQueue || c.Verb == "set" || enqueues(c.Text)
	}
	return len(l.Workers) > 0 || slices.ContainsFunc(l.config.Handlers, enqueues) || slices.ContainsFunc(l.commands(), touchesQueue)
}

// inferHandlers declares the actors that handle notifications. Without any, it declares h1, unless the scenario is
// only about indexes.
func (l *Lesson) inferHandlers() {
	c := &l.config
	for _, handle := range l.commands("handle") {
		isFree := handle.Actor != "" && sim.Reserved(handle.Actor) == "" && !slices.Contains(l.Workers, handle.Actor)
		if isFree && !slices.Contains(c.Handlers, handle.Actor) && len(c.Handlers) < MaxActs {
			c.Handlers = append(c.Handlers, handle.Actor)
		}
	}
	if c.Handlers == nil && (c.Indexes == nil || l.Workers != nil) {
		c.Handlers = []string{"h1"}
	}
	l.impliesHandlers = true
	if l.drawsQueue() {
		l.enqueueKeys()
	}
}

// drawsQueue reports whether a step of the scenario is drawn in a view that has the workqueue.
func (l *Lesson) drawsQueue() bool {
	return viewname.HasQueue(l.GraphView()) || slices.ContainsFunc(l.Items, func(item Item) bool { return viewname.HasQueue(item.View) })
}

// enqueueKeys makes the implied handlers add keys to the workqueue, which they otherwise do only for workers.
func (l *Lesson) enqueueKeys() {
	if l.Workers != nil {
		return
	}
	names := l.config.Handlers
	if names == nil {
		names = []string{"h1"}
	}
	l.config.Handlers = nil
	for _, name := range names {
		l.config.Handlers = append(l.config.Handlers, name+"=enqueue")
	}
}

// ChangesIn reports whether the scenario would run differently if it named a view itself, because its implied
// handlers would then add keys.
func (l *Lesson) ChangesIn(view string) bool {
	return l.impliesHandlers && viewname.HasQueue(view) && !l.drawsQueue()
}

// runsActors reports whether a call says when the informer's actors run. A wait does not.
func runsActors(c Call) bool {
	verb := c.Command.Verb
	isRun := verb == "run" && c.Wait == 0
	return isRun || verb == "step" || sim.Reserved(c.Command.Actor) != ""
}
