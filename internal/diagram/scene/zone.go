package scene

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// Zone is a part of the diagram that the reader can ask about.
type Zone struct {
	Name  string // in IDs and links; what it is for is "explain." and this
	Title string // a message whose first bold words are what it is called

	Groups []trace.Group // of the ops that it shows

	code   string                                 // see Code
	engine func(*state.State) (name, code string) // where each engine has its own; else nil
	behind []Struct
}

// Zones are all there are, in the order of their numbers: the way of an object, then that of a
// key. An index stands last, since its store comes before it.
var Zones = []*Zone{&serverZone, &reflectorZone, &fifoZone, &storeZone, &handlersZone, &queueZone, &dirtyZone, &processingZone, &heapZone, &indexZone}

// ZoneNames are the names of Zones.
func ZoneNames() (names []string) {
	for _, z := range Zones {
		names = append(names, z.Name)
	}
	return names
}

// ZoneOf is the zone of a name; a row with nothing but its name when there is none.
func ZoneOf(name string) *Zone {
	for _, z := range Zones {
		if z.Name == name {
			return z
		}
	}
	return &Zone{Name: name}
}

// Explain is the message that says what the zone is for.
func (z *Zone) Explain(s *state.State) string {
	if z.Name == heapZone.Name && s != nil && s.FastSlow.Valid() {
		return "explain.heap.fastslow"
	}
	if z.engine == nil {
		return "explain." + z.Name
	}
	name, _ := z.engine(s)
	return "explain." + z.Name + "." + name
}

// Code is the function of our own machines that does what the zone is about.
func (z *Zone) Code(s *state.State) string {
	if own := priorityCode[z.Name]; own != "" && s.Priorities() {
		return own
	}
	if z.engine == nil {
		return z.code
	}
	_, code := z.engine(s)
	return code
}

// Struct is a struct of client-go or controller-runtime, or what a function of it begins with.
type Struct struct {
	File   string // "util/workqueue/queue.go"; "" is our own cluster, which plays the API server
	Line   int    // where it begins
	Name   string
	Fields []Field
	when   func(*state.State) bool // nil is always
}

// Field is one field of a Struct, with what it holds.
type Field struct {
	Name, Type, Value string
	of                func(*state.State, Detail) string
}

// Behind are the fields behind a zone with their values in s; what Detail does not know is left
// out.
func (z *Zone) Behind(s *state.State, d Detail) (all []Struct) {
	for _, b := range z.behind {
		if b.when != nil && !b.when(s) {
			continue
		}
		fields := b.Fields
		b.Fields = nil
		for _, f := range fields {
			if f.Value = f.of(s, d); f.Value != "" {
				b.Fields = append(b.Fields, f)
			}
		}
		all = append(all, b)
	}
	return all
}

// noted is a value as the notation of states has it.
func noted(of string) func(*state.State, Detail) string {
	return func(s *state.State, _ Detail) string { return s.View(of, 0, 0) }
}

// valued is a value that needs only the state.
func valued(of func(*state.State) string) func(*state.State, Detail) string {
	return func(s *state.State, _ Detail) string { return of(s) }
}

// listed is a list of names in brackets.
func listed(brackets string, of func(*state.State, func(string))) func(*state.State, Detail) string {
	return func(s *state.State, _ Detail) string {
		var list []string
		of(s, func(name string) { list = append(list, name) })
		return strings.TrimSpace(brackets[:1] + strings.Join(list, " ") + brackets[1:])
	}
}
