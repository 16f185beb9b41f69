package sim

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim/internal/plainerror"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// What messages about a word that was not understood end with.

func verbNames() []string {
	var names []string
	for _, v := range Verbs() {
		names = append(names, v.Name)
	}
	return names
}

// either is "a, b or c".
func either(words []string) string { return suggest.Either(words) }

// usual are the verbs that most scripts are made of.
const usual = "Add, AddAfter, AddRateLimited, Get, Done, Forget, ShutDown, create, update, delete, start or run"

// unknownVerb is the error of a line whose first word is no verb, nor the next one, "" where there is none.
type unknownVerb struct{ first, next string }

// Error looks for what was meant only when it is read: whether a line is a command is asked of many
// that are none.
func (u unknownVerb) Error() string {
	if _, ok := parseLoopCommand(u.first); ok {
		return "sim: " + u.first + " needs a scenario that declares a controller"
	}
	if name, _, _ := strings.Cut(u.first, "("); isOnlyACall(name) {
		return needsStructure(Command{Verb: name}).Error()
	}
	names, word := verbNames(), u.first
	// "W1 Gett": the actor is fine, the verb is not.
	actor := slices.Contains(own, word) || word != "" && word[len(word)-1] >= '0' && word[len(word)-1] <= '9'
	if u.next != "" && suggest.Near(word, names) == "" && (actor || suggest.Near(u.next, names) != "") {
		word = u.next
	}
	near := suggest.Near(word, names)
	if near == "" {
		near = ": expected a verb such as " + usual
	}
	return fmt.Sprintf("sim: unknown verb %q%s", word, near)
}

// isOnlyACall reports whether a word is a structure's method, and not a command such as "delete" in another case.
func isOnlyACall(word string) bool {
	v := verbs[strings.ToLower(word)]
	return looksLikeCall(word) && (v == nil || v.own)
}

// own are the actors that a World has by itself.
var own = []string{"reflector", "controller", "resync", "delay", "detector", Main}

// Reserved says what a name is already, "a verb" or "a built-in actor"; "" is free
// for a worker or a handler.
func Reserved(name string) string {
	if v := verbs[name]; v != nil && !v.late {
		return "a verb"
	}
	if slices.Contains(own, name) {
		return "a built-in actor"
	}
	return ""
}

// Plain is the same error for people: it does not begin with the name of a package. Plain of nil is nil.
func Plain(err error) error { return plainerror.Wrap(err) }

// PlainText is the text of an error, without the name of the package it begins with.
func PlainText(text string) string { return plainerror.Text(text) }
