package engine

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// managerVerbs are the commands without arguments. Prepare also accepts script.Verbs.
var managerVerbs = []string{"start", "stop", "restart", "resync"}

// Verbs are all the commands of a control loop scenario, including those of the scheduler.
var Verbs = slices.Concat(script.Verbs, managerVerbs, []string{"run", "step", "hold", "release"})

// Conditions are the words that Until accepts.
var Conditions = []string{"synced", "delivered", "cached", "handled", "reconcile", "read", "throttle", "write", "return"}

// Prepare checks a command without changing anything, and returns the function that runs it.
func (e *simulation) Prepare(verb, arguments string) (run func(), err error) {
	c := script.Command{Verb: verb, Variant: e.variant.Name}
	if !slices.Contains(managerVerbs, verb) {
		c, err = e.cfg.Program.Command(verb, arguments)
	} else if arguments != "" {
		err = errors.New("expected no arguments")
	}
	switch {
	case err != nil:
		return nil, err
	case verb == "kubectl":
		return func() { e.edit(c.Edit) }, e.checkEdit(c.Edit)
	case verb == "start" && e.running:
		return nil, errors.New("the manager is already running: use restart")
	case (verb == "stop" || verb == "resync" || verb == "send" || verb == "terminate") && !e.running:
		return nil, errors.New("the manager is not running: add start before this command")
	case (verb == "start" || verb == "restart" || verb == "deploy") && e.restarts >= MaxRestarts:
		return nil, fmt.Errorf("the manager can start at most %d times in a scenario", MaxRestarts)
	case verb == "send":
		_, err = e.channelOf(c.Controller)
	case verb == "terminate":
		err = e.checkTerminate()
	}
	if err != nil {
		return nil, err
	}
	return func() {
		e.log(Record{Type: "command", Verb: verb, Kind: c.Kind, Name: arguments})
		e.do(c)
	}, nil
}

func (e *simulation) do(c script.Command) {
	switch c.Verb {
	case "start":
		e.start()
	case "stop":
		e.build(e.variant)
	case "restart", "deploy":
		if e.running || c.Variant != e.variant.Name {
			e.build(e.cfg.Program.Variant(c.Variant))
		}
		e.start()
	case "resync":
		for _, f := range e.informers {
			if f.watching {
				f.resync()
			}
		}
	case "send":
		receiver, _ := e.channelOf(c.Controller) // Prepare has checked it
		receiver.receive(c.Key)
	case "terminate":
		e.terminate()
	case "lag":
		r := e.resource(c.Kind)
		r.lag = int64(c.Lag)
		annotate(r.tap, "", "lag", r.lag, 0)
	case "forbid", "permit":
		r := e.resource(c.Kind)
		if r.forbidden |= requestBit(c.Request); c.Verb == "permit" {
			r.forbidden &^= requestBit(c.Request)
		}
		annotate(r.tap, "", c.Verb+" "+c.Request, 0, 0)
		e.resetChains()
	default:
		panic("engine: no case for the command " + c.Verb)
	}
}

// Held records that the scheduler has paused or resumed an actor.
func (e *simulation) Held(actor string, held bool) {
	verb, state := "release", "resumed"
	if held {
		verb, state = "hold", "paused"
	}
	e.log(Record{Type: verb, Name: actor})
	if kind, ok := strings.CutSuffix(actor, ".watch"); ok {
		annotate(e.resource(kind).tap, "", state, 0, 0)
	}
}

// Lagging returns the kinds whose watch has a lag.
func (e *simulation) Lagging() (kinds []string) {
	for _, r := range e.resources {
		if r.lag > 0 {
			kinds = append(kinds, r.kind)
		}
	}
	return kinds
}

// Until returns a test for a condition such as "write" or "handled Pod", counted from now.
func (e *simulation) Until(condition string) (met func() bool, err error) {
	what, rest, _ := strings.Cut(condition, " ")
	switch {
	case !slices.Contains(Conditions, what):
		return nil, fmt.Errorf("unknown condition %q%s", what, suggest.Instead(what, append([]string{"idle", "t=10s"}, Conditions...)))
	case what == "synced" && rest != "":
		return nil, errors.New("synced takes no arguments")
	case what == "synced":
		return e.Synced, nil
	}
	e.awaited = strings.Fields(condition)
	return func() bool { return e.awaited == nil }, nil
}

func (r *Record) meets(condition []string) bool {
	for _, s := range condition[1:] {
		if s != r.Controller && s != r.Worker && s != r.Key && s != r.Kind && s != r.Name {
			return false
		}
	}
	return r.Type == condition[0] || r.Type == "wait" && condition[0] == "read"
}

// Suggestions returns some commands that are valid now, for a playground's buttons.
func (e *simulation) Suggestions() []string {
	lines := []string{"start"}
	if e.running {
		lines = []string{"resync", "restart"}
	}
	for _, v := range e.cfg.Program.Variants {
		if v != e.variant {
			lines = append(lines, "deploy "+v.Name)
		}
	}
	for _, f := range e.informers {
		kind, n := e.cfg.Program.Kind(f.kind), 1
		prefix := strings.ToLower(f.kind)
		for e.server.Get(f.kind, prefix+strconv.Itoa(n)) != nil {
			n++
		}
		lines = append(lines, "kubectl create "+f.kind+" "+prefix+strconv.Itoa(n))
		if objects := e.server.List(f.kind, nil); len(objects) > 0 {
			lines = append(lines, ObjectSuggestions(kind, objects[0])...)
		}
		if f.lag == 0 {
			lines = append(lines, "lag "+f.kind+" 2s")
		} else {
			lines = append(lines, "lag "+f.kind+" 0s")
		}
		if f.forbids("list") {
			lines = append(lines, "permit list "+f.kind)
		}
	}
	return lines
}

// ObjectSuggestions returns two commands that change an object, and one that deletes it.
func ObjectSuggestions(kind *script.Kind, o object) []string {
	target := kind.Name + " " + o.Name
	return []string{
		"kubectl patch " + target + " " + change(o, kind.AllFields()[0]),
		"kubectl patch " + target + " " + change(o, script.Field{Path: "labels.tier"}),
		"kubectl delete " + target,
	}
}

// change returns an assignment that gives a field a new value.
func change(o object, f script.Field) string {
	switch {
	case f.Type == script.Int:
		return f.Path + "=" + strconv.Itoa(script.ToInt(field(o, f.Path))+1)
	case f.Type == script.Bool:
		return f.Path + "=" + strconv.FormatBool(field(o, f.Path) == "")
	case strings.HasSuffix(f.Path, "."):
		f.Path += "version"
	}
	return f.Path + "=v" + strconv.FormatInt(o.RV+1, 10)
}
