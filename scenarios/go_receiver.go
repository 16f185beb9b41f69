package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/lookup"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
)

// A Go line has no types, so this file tells from a receiver's name what it is.

var queueVariable = regexp.MustCompile(`(?i)(^|\.)(\w?q\d*|\w*queue\w*)$`)

// structureOfVariable returns the structure that a variable such as c.podIndexer is named after, or "".
func structureOfVariable(name string) string {
	name = strings.ToLower(name[strings.LastIndex(name, ".")+1:])
	switch {
	case strings.Contains(name, "fifo"):
		return state.LoneFIFO
	case strings.Contains(name, "indexer"), strings.Contains(name, "store"):
		return state.LoneIndexer
	}
	return ""
}

// structureOfGoCalls returns the structure that the receivers of Go calls imply, which is "" for a workqueue. ok is
// false if they imply nothing.
func structureOfGoCalls(lines []string) (structure string, ok bool) {
	for _, line := range lines {
		c, isCall := readGoCall(trimSpace(line))
		named, isQueue := structureOfVariable(c.receiver), queueVariable.MatchString(c.receiver)
		mayQueryInformer := named == state.LoneIndexer && lookup.IsVerb(c.method)
		switch {
		case !isCall, mayQueryInformer:
		case c.receiver == "workqueue" && strings.Contains(c.method, "New"):
			return "", true
		case named != "":
			return named, true
		case isQueue && c.method == "Pop": // client-go calls an informer's DeltaFIFO its queue
			return state.LoneFIFO, true
		case isQueue:
			ok = true
		}
	}
	return "", ok
}

func hasReceiver(line string) bool {
	c, ok := readGoCall(trimSpace(line))
	return ok && c.receiver != ""
}

// actorsIn returns the workers and handlers that a scenario names outside of Go calls.
func actorsIn(lines []string) []string {
	names := slices.Concat(headerIn(lines, "workers"), headerIn(lines, "handlers"))
	for _, line := range lines {
		command, _, _ := strings.Cut(trimSpace(line), " => ")
		step, err := sim.ParseLineFor("", command)
		switch {
		case err != nil:
		case step.Verb == "add-handler":
			names = append(names, step.Text)
		case step.Actor != "":
			names = append(names, step.Actor)
		}
	}
	for i := range names {
		names[i], _, _ = strings.Cut(names[i], "=")
	}
	return names
}

// isActor reports whether a call's receiver is an actor, as in W1.Get(), and not a Go variable.
func (g *goRewriter) isActor(c goCall) bool {
	if g.structure != "" || len(c.names) > 0 {
		return false
	}
	isUsual := usualWorker.MatchString(c.receiver) || c.receiver == "h1" || sim.Reserved(c.receiver) != ""
	if isUsual || slices.Contains(g.actors, c.receiver) {
		return true
	}
	isVariable := g.isQueue(c.receiver) || structureOfVariable(c.receiver) != "" || strings.Contains(c.receiver, ".")
	declaresWorker := isGet(c.method) && len(c.args) == 0 && !isVariable
	if declaresWorker {
		g.actors = append(g.actors, c.receiver)
	}
	return declaresWorker
}

func (g *goRewriter) isQueue(receiver string) bool {
	isNamedQueue := queueVariable.MatchString(receiver) && structureOfVariable(receiver) == ""
	return receiver != "" && receiver == g.queue || isNamedQueue
}

func isGet(method string) bool { return method == "Get" || method == "GetWithPriority" }
