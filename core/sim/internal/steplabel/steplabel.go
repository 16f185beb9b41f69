// Package steplabel names a step of one command, by its call in client-go or by what happens. Each function takes
// the command and its asserted result. The translations are in scenarios/labels.*.txt.
package steplabel

import (
	"strconv"
	"strings"
	"time"
)

// Command has the fields of a sim.Command that a label can mention.
type Command struct {
	Verb, Actor, Key, Name, RV, Text string
	After                            time.Duration
	Priority                         int
}

// Fill puts who acts, the key or the object into their places.
func (c Command) Fill(name string) string {
	object := c.Name
	if c.RV != "" {
		object += "@" + c.RV
	}
	return strings.NewReplacer("{who}", c.Actor, "{key}", c.Key, "{object}", object).Replace(name)
}

// Call is the call with its key.
func Call(c Command, _ string) string { return call(c, c.Key) }

// CallAfter is the call with its key, and a time. A worker need not be told the key that he holds.
func CallAfter(c Command, _ string) string {
	args := strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(c.After.String())
	if c.Key != "" {
		args = c.Key + ", " + args
	}
	return call(c, args)
}

func call(c Command, args string) string {
	if c.Priority != 0 {
		args += atPriority(strconv.Itoa(c.Priority))
	}
	text := c.Verb + "(" + args + ")"
	if c.Actor != "" {
		return c.Actor + " calls " + strings.TrimSuffix(text, "()")
	}
	return text
}

// atPriority is said behind a key; its minus is that of sentences.
func atPriority(n string) string { return ", priority " + strings.Replace(n, "-", "−", 1) }

func Handler(c Command, _ string) string   { return "AddEventHandler(" + before(c.Text) + ")" }
func NoHandler(c Command, _ string) string { return "RemoveEventHandler(" + before(c.Text) + ")" }

func Index(c Command, result string) string {
	name := "AddIndexers(" + before(c.Text) + ")"
	if result != "" && result != "added" {
		name += " fails: " + result
	}
	return name
}

// before is a name without what stands behind it.
func before(text string) string {
	name, _, _ := strings.Cut(text, "=")
	return name
}

func Drain(_ Command, result string) string {
	return map[string]string{"": "ShutDownWithDrain()", "blocked": "ShutDownWithDrain waits", "returned": "ShutDownWithDrain returns"}[result]
}

func Panic(c Command, _ string) string {
	return c.Actor + map[string]string{"uncaught": " panics", "caught": " panics; it is caught", "deferred": " panics; Done is deferred"}[c.Text]
}

func Get(c Command, result string) string {
	switch result {
	case "":
		return c.Actor + " calls " + c.Verb
	case "blocked":
		return c.Actor + " waits in " + c.Verb
	case "shutdown":
		return c.Actor + "'s " + c.Verb + " says shutdown"
	}
	if i := strings.LastIndexByte(result, ':'); i > 0 && c.Verb == "GetWithPriority" {
		if _, err := strconv.Atoi(result[i+1:]); err == nil {
			return c.Actor + " takes " + result[:i] + atPriority(result[i+1:])
		}
	}
	return c.Actor + " takes " + result
}

func Read(c Command, _ string) string {
	if c.Actor == "reflector" {
		return "the reflector reads an event"
	}
	return c.Actor + " reads " + c.Key
}

func Run(c Command, _ string) string {
	if at, ok := strings.CutPrefix(c.Text, "t="); ok {
		return "t = " + at
	}
	if span, ok := strings.CutPrefix(c.Text, "for "); ok {
		return span + " later"
	}
	switch what, _, _ := strings.Cut(c.Text, " "); what {
	case "delivered":
		return "the watch delivers an event"
	case "cached":
		return "the cache is updated"
	case "handled":
		return "the next handler call"
	case "reconcile":
		return "a reconcile starts"
	case "read", "write", "return":
		return "the reconciler " + what + "s"
	}
	return map[string]string{"idle": "pending work finishes", "list": "the LIST arrives", "watch": "the WATCH opens", "synced": "the cache has synced", "call": "the next handler call"}[c.Text]
}
