// Package evidence holds findings in the form that every renderer takes: the terminal, JSON, the
// viewer, Markdown and CI annotations. A renderer needs no knowledge of individual kinds, or of
// whether a finding comes from a recording or from a watch.
//
// All strings are plain text in one language, without markup or control characters. They can contain
// users' names and errors, so a renderer must escape them.
package evidence

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Severity says whether a finding needs a fix.
type Severity string

// The severities.
const (
	Warning Severity = "warning"
	Note    Severity = "note" // also occurs in healthy controllers
)

// Finding is one problem, in words.
type Finding struct {
	Kind     string // such as "hot-loop"
	Variant  string
	Severity Severity
	Lesson   string // the id of the lesson that shows the problem

	LessonStep int // the step of that lesson

	Title    string // "Hot loop"
	Brief    string // "widget · 1 key · 4,212 reconciles"
	Headline string // one sentence that states the problem
	Detail   string // its extent
	Advice   string
	Provoke  string   // the command that injects only the fault that led to it, or ""
	Facts    []string // labelled facts, such as "Changed fields: status.lastSync"

	Count       int          // all occurrences, including those that Occurrences leaves out
	Occurrences []Occurrence // a sample, in order of time
	Example     int          // the index of the occurrence to show first
	Symptoms    []Finding    // notes that this finding explains

	// Chain is the first cause and what it sets off.
	Chain Chain
}

// Chain is a list of objects in which each affects the next.
type Chain struct {
	Links []Link
	Leads bool // it is shown instead of the steps, and otherwise with them
	// The labels of the time axis, and how often the first link changed. They are "" without times.
	From, To, Total string
	Legend          string // says what the marks on the time axis are
	Open            bool   // the first cause was not seen, so the first link is not at fault
}

// Context returns the relation of link i to the one before it, or how often the first link changed.
func (c Chain) Context(i int) string {
	if i == 0 {
		return c.Total
	}
	return c.Links[i].Relation
}

// Line returns link i and its context as one line.
func (c Chain) Line(i int) string {
	return strings.TrimSuffix(c.Links[i].String()+" · "+c.Context(i), " · ")
}

// Link is one object, or a group of objects, in a Chain.
type Link struct {
	Writer     string
	Kind, Name string    // a group has no Kind
	Change     string    // "its content changes"
	Relation   string    // to the link before it: "web uses it in envFrom · 8 of 8 times"
	Times      []float64 // of its changes, from 0 to 1 on the time axis
	Minor      bool      // it does no harm of its own
}

// Object returns the kind and the name.
func (l Link) Object() string { return strings.TrimSpace(l.Kind + " " + l.Name) }

// String returns the link without its relation, as one line.
func (l Link) String() string { return l.Writer + " → " + l.Object() + ": " + l.Change }

// Steps returns the steps of the example occurrence, or nil if there is none.
func (f *Finding) Steps() []Step {
	if f.Example >= len(f.Occurrences) {
		return nil
	}
	return f.Occurrences[f.Example].Steps
}

// Occurrence is one time that a problem happened.
type Occurrence struct {
	Earlier bool // it happened before the start, so At is 0

	At    int64  // ns since the start
	Key   string // the reconciled key or the watched object; can be ""
	Steps []Step // in order
}

// Role is the part that an actor plays.
type Role string

// The roles.
const (
	Controller Role = "controller" // a reconciler, a manager or other code in the recorded process
	Queue      Role = "queue"
	Handler    Role = "handler"
	Cache      Role = "cache" // an informer
	Limiter    Role = "limiter"
	Server     Role = "server"
	Client     Role = "client"   // another client of the API server
	Injector   Role = "injector" // Informerscope, when it injects a fault
)

// Actor is one lane of a sequence diagram. Equal actors share a lane.
type Actor struct {
	Role Role   `json:"role"`
	Name string `json:"name"` // "pool controller", "Pod cache", "API server"
}

// Action is the type of a step.
type Action string

// The actions.
const (
	Request Action = "request" // a call to the API server; Result is the response
	Read    Action = "read"    // a call to a cache; Result is what it returned
	Event   Action = "event"   // a watch event or a notification; it arrives at Until
	Enqueue Action = "enqueue" // a key is added to a queue or handed to a controller
	Local   Action = "local"   // something that an actor does alone, such as returning or waiting
)

// Step is one thing that happened in an occurrence.
type Step struct {
	Actor  Actor
	Target Actor // the zero Actor for a Local step
	Action Action
	Object string // the key of the object, or ""
	Label  string // "Create Pod web-x7k2p"
	Result string // "201 · rv 686", or ""

	At, Until int64 // ns since the start; Until is At for a step without duration
	Reconcile int   // the number of the key's reconcile in which Actor took the step, or 0

	// Stack is the call site: the first frame in the user's module, then its callers.
	Stack []trace.Frame
	// Fault is a short heading, such as "The stale read". It is "" unless the step is at fault.
	Fault string
}
