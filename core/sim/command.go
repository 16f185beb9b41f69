package sim

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim/internal/steplabel"
)

// Command is one thing to do, flat so that JSON, a log and a line of text can carry it.
// Which fields count depends on Verb; see Verbs. The zero Command is invalid.
type Command struct {
	Verb  string        `json:"verb"`
	Actor string        `json:"actor,omitempty"` // who acts: "W1", "reflector", "controller", "h1"
	Key   string        `json:"key,omitempty"`   // key of the queue
	After time.Duration `json:"after,omitempty"` // AddAfter, latency, sleep; ns in JSON
	Times int           `json:"times,omitempty"` // how often; 0 is once

	Priority int `json:"priority,omitempty"` // of what is added

	Name string `json:"name,omitempty"` // object of a server verb
	NS   string `json:"ns,omitempty"`   // its namespace
	Node string `json:"node,omitempty"` // its spec.nodeName
	RV   string `json:"rv,omitempty"`   // resourceVersion to write at
	UID  string `json:"uid,omitempty"`
	Kind string `json:"kind,omitempty"` // of an object or a handler; "" is Config.Kind
	Body string `json:"body,omitempty"` // YAML: the fields of a new object, or a merge patch

	Text  string  `json:"text,omitempty"`  // script of a worker, knob, condition of run, arguments of a lookup, one line of YAML
	Value float64 `json:"value,omitempty"` // number of a knob
	Code  int     `json:"code,omitempty"`  // HTTP status of a fault; 0 is none

	meant meant // before On left something out
}

// meant is what On left out of a command.
type meant struct {
	verb     string
	priority int
}

// Object is the API object that the command is about, as far as it says.
func (c Command) Object() *cluster.Object {
	return &cluster.Object{Namespace: c.NS, Name: c.Name, UID: c.UID, Node: c.Node, Body: c.Body}
}

// patch returns o with the node and the fields that the command gives it.
func (c Command) patch(o cluster.Object) cluster.Object {
	if c.Text != "" {
		objectfields.Patch(&o, c.Text, c.Node)
	}
	if c.Body != "" || c.Node != o.Node && c.Node != "" {
		objectfields.Patch(&o, c.Body, c.Node)
	}
	return o
}

// String prints the command in the form that ParseCommand reads.
func (c Command) String() string {
	var words []string
	word := func(s string) {
		if s != "" {
			words = append(words, s)
		}
	}
	f := formNone // of what is no verb
	if c.isCall() {
		f.print = printCall
	} else if v := verbs[c.Verb]; v != nil {
		f = v.form
	} else if _, ok := parseLoopCommand(c.Verb); ok {
		f = formUntil // prints Text
	}
	if f.script {
		return c.Verb + " " + c.Actor + " = " + c.Text
	}
	word(c.Actor)
	if c.Verb == "error" && c.Code != 0 {
		word(statusOf(c.Code))
	} else {
		word(c.Verb)
	}
	f.print(c, word)
	if c.Kind != "" {
		afterName := min(slices.Index(words, c.Verb)+2, len(words))
		words = slices.Insert(words, afterName, "kind="+c.Kind)
	}
	// A last word such as the key x86 would be read as the count.
	needsCount := verbs[c.Verb] != nil && !c.isCall() && endsWithCount(words)
	if c.Times > 1 || needsCount {
		word("x" + strconv.Itoa(max(c.Times, 1)))
	}
	return strings.Join(words, " ")
}

// endsWithCount reports whether the last word of a command is read as its count. In "Add x86", it is the key.
func endsWithCount(words []string) bool {
	digits, ok := strings.CutPrefix(words[len(words)-1], "x")
	isOnlyKey := len(words) == 2 && words[0] == "Add"
	if !ok || isOnlyKey || len(words) == 1 {
		return false
	}
	_, err := strconv.Atoi(digits)
	return err == nil
}

// Called is what a step of the command is called, where result is what it gives, "" where nobody says.
func (c Command) Called(result string) string {
	name := ""
	words := steplabel.Command{Verb: c.Verb, Actor: c.Actor, Key: c.Key, Name: c.Name, RV: c.RV, Text: c.Text, After: c.After, Priority: c.Priority}
	switch v := verbs[c.Verb]; {
	case c.isCall():
		name = c.callLabel()
	case v == nil:
	case v.called != nil:
		name = v.called(words, result)
	default:
		name = words.Fill(v.named)
	}
	if name == "" { // a knob of the world stands for itself
		once := c
		once.Times = 0
		if name = once.String(); result != "" {
			name += ": " + result
		}
	}
	if c.Times > 1 {
		name += ", " + strconv.Itoa(c.Times) + " times"
	}
	return name
}
