// Package pipeline draws an informer and a workqueue inside the four boxes of the control loop: API server,
// Informer, Workqueue and Reconcile.
//
//  1. Describe. Each row of partTable turns a state into the contents of one part, without coordinates.
//  2. Place. The arrange files list the ways to put the parts in rows and columns, and place.go picks the one
//     that hides least. A Sizer keeps that choice from step to step. The tracks files join the parts.
//  3. Plan trips. hopTable maps events to hops between places, and Trips schedules them on the tracks.
//  4. Paint. paint.go draws a state, and diagram.At adds the tokens in transit.
//
// In an open part, every item is a token, is a dot or is counted, and the subject is always drawn.
package pipeline

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// The plans say which boxes are open. The name of a close-up is also a plan. Any other name means Workqueue.
const (
	All       = "all"
	Workqueue = "workqueue"
	FIFO      = "fifo"  // the API server and the Informer
	Store     = "store" // the Indexer and the handlers
	Heap      = "heap"  // the Queue, with the rate limiter's delays on a time axis
	Tree      = "tree"  // a close-up of the delay heap, as a tree and an array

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

	motion *planner // set for a state on the way to the end of a step
}

func (s *Step) inMotion() bool { return s.motion != nil }

// View says how to draw.
type View struct {
	Plan     string
	TextSize float64 // of the smallest label, px
	Text     func(key string, args ...string) string

	Base, Cap    int64    // of the exponential backoff, ns; 0 if unknown
	Adds, Gets   float64  // calls per second; 0 if unknown
	Focus        string   // the ID of an item to outline
	Pin          trace.ID // a key to draw however many there are
	Recent       bool     // name the object that changed last
	HoldsSeveral bool     // a worker may take a key before it is done with the last one, so that is no fault
	Branched     bool     // the keys of another branch will be drawn on top, so the heap is drawn even if unused

	Options

	hasWideNames bool // the Informer has no room for them beside the API server
}

// Options are the settings that depend on where the diagram is shown.
type Options struct {
	W, H float64 // the room, px
	// Crop, if set, is the height of an image that shows only the top of the room. The boxes then take no spare
	// height. See Sizer.ContentHeight.
	Crop  float64
	Links bool   // the reader can click the diagram
	Live  *Live  // nil outside the Live view
	Sizer *Sizer // nil lays out every state by itself

	Legend *diagram.Legend // the columns of a comparison share one; nil uses the Sizer's

	Controls Controls
	Lookups  bool // the reader can select an index value

	Within *Whole // if set, the state is one on the way to the end of this step, and takes its layout
}

// Diagram is a painted step. Scale it to its room: it is smaller if it has few items, and larger if even
// the counts do not fit.
type Diagram struct {
	Shapes []draw.Shape
	W, H   float64
	Items  []Item
	Parts  map[string]layout.Rect // where each part and box is

	token  float64 // its size
	tracks diagram.Tracks
	queue  workqueue.Places     // the zero value if the sets are not drawn
	stops  map[string]flow.Stop // by place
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
	ProcessingPart = "processing"
	HeapPart       = "heap"
	WorkersPart    = "workers"
	ChannelPart    = "channel" // waitingForAddCh
	LoopPart       = "loop"    // waitingLoop

	workerListPart = "worker list" // the Reconcile box of a diagram without the sets
	notesPart      = "worker notes"
	limiterPart    = "limiter"
	factoryPart    = "factory"
	countsPart     = "counts" // of the queue and the sets
	closedInformer = "closed informer"
	closedQueue    = "closed queue"
	footerPart     = "footer"
)

// BothPart is the place in the processing set for the keys that are also dirty.
const BothPart = "both"

// The names of the boxes that hold parts.
const (
	InformerBox = "informer"
	QueueBox    = "workqueue"
	dirtyBox    = "dirty"
)

// Boxes finds the four boxes, open or closed, among the parts of a diagram, and scales them by k.
func Boxes(parts map[string]layout.Rect, k float64) diagram.Boxes {
	boxes := diagram.Boxes{
		diagram.Server:    parts[ServerPart],
		diagram.Informer:  cmp.Or(parts[InformerBox], parts[closedInformer]),
		diagram.Queue:     cmp.Or(parts[QueueBox], parts[closedQueue]),
		diagram.Reconcile: cmp.Or(parts[WorkersPart], parts[workerListPart]),
	}
	for i, r := range boxes {
		boxes[i] = layout.Rect{X: r.X * k, Y: r.Y * k, W: r.W * k, H: r.H * k}
	}
	return boxes
}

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
