// Package pipeline draws an informer and a workqueue inside the four boxes of the control loop: API server,
// Informer, Queue and Reconcile.
//
// Draw works in four stages:
//
//  1. Describe. Each part_*.go file turns a state into the contents of one part, without coordinates.
//  2. Measure. Package flow gives a part's height for a width and a level of detail.
//  3. Place. arrange.go lists the ways to put the parts in rows and columns, and place.go picks the one that
//     hides least. A Sizer keeps that choice from step to step.
//  4. Paint. paint.go draws the boxes and their contents, and arrows.go joins them.
//
// In an open part, every item is drawn or counted, and the subject is always drawn.
package pipeline

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// The plans say which boxes are open. Any other name means Workqueue.
const (
	All       = "all"
	Workqueue = "workqueue"
	FIFO      = "fifo"  // the API server and the Informer
	Store     = "store" // the Indexer and the handlers
	Heap      = "heap"  // the Queue, with the delay heap on a time axis
	Tree      = "tree"  // the Queue, with the delay heap as a tree and an array

	// A comparison draws one structure in each column, without a box.
	OnlyFIFO = "only-fifo"
	OnlySets = "only-sets"
)

// PlanPrefix starts the ID of a link that opens or closes a box. The name of a plan follows it.
const PlanPrefix = "open:plan:"

// Step is a moment to draw.
type Step struct {
	State, Prev *state.State // Prev is the state before the step, or nil
	Now, Began  int64        // when this step and the one before it ended, ns
	Subject     string       // as a scenario names it; "" selects what happened
	Asked       bool         // a question is open, so the diagram must not give the next delay
}

// View says how to draw.
type View struct {
	Plan     string
	TextSize float64 // of the smallest label, px
	Text     func(key string, args ...string) string

	Base, Cap          int64    // of the exponential backoff, ns; 0 if unknown
	Adds, Merges, Gets float64  // calls per second; 0 if unknown
	Focus              string   // the ID of an item to outline
	Pin                trace.ID // a key to draw however many there are
	Recent             bool     // list the latest objects first
	Branched           bool     // the keys of another branch will be drawn on top, so the heap is drawn even if unused

	Options
}

// Options are the settings that depend on where the diagram is shown.
type Options struct {
	W, H  float64 // the room, px
	Links bool    // the reader can click the diagram
	Live  *Live   // nil outside the Live view
	Sizer *Sizer  // nil lays out every state by itself

	Controls Controls
}

// Diagram is a painted step. Scale it to its room: it is smaller if it has few items, and larger if even
// the counts do not fit.
type Diagram struct {
	Shapes []draw.Shape
	W, H   float64
	Items  []Item
	Parts  map[string]layout.Rect // where each part and box is

	routes map[leg][]layout.Point
}

// Item is a painted item, with the part that holds it.
type Item struct {
	flow.Item
	Part string
}

// The names of the parts. Most are also the names of zones.
const (
	ServerPart     = "server"
	ReflectorPart  = "reflector"
	FIFOPart       = "fifo"
	StorePart      = "store"
	IndexPart      = "index"
	HandlersPart   = "handlers"
	QueuePart      = "queue"
	BothPart       = "both"
	ProcessingPart = "processing"
	HeapPart       = "heap"
	WorkersPart    = "workers"
	ChannelPart    = "channel" // waitingForAddCh
	LoopPart       = "loop"    // waitingLoop

	outsidePart    = "outside" // neither dirty nor processing
	limiterPart    = "limiter"
	factoryPart    = "factory"
	addsPart       = "adds"
	countsPart     = "counts" // of the queue and the sets
	closedInformer = "closed informer"
	closedQueue    = "closed queue"
	footerPart     = "footer"
)

// The names of the boxes that hold parts.
const (
	InformerBox = "informer"
	QueueBox    = "workqueue"
	indexerBox  = "indexer"
	dirtyBox    = "dirty"
)

// Wording returns say with the terms of the queue that s has. A priority queue's messages start with "prio.".
func Wording(s *state.State, say func(key string, args ...string) string) func(key string, args ...string) string {
	if s == nil || say == nil || !s.Priorities() {
		return say
	}
	return func(key string, args ...string) string {
		own := "prio." + key
		if said := say(own, args...); said != own {
			return said
		}
		return say(key, args...)
	}
}
