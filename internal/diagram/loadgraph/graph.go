// Package loadgraph draws a load run as it plays: the queue as a mass of dots, the workers and the delay heap.
//
// Counts and places are exact for the simulated time. An event takes no time in the model, so a token on a track
// shows an event that has just happened, and its key is already counted at its destination.
package loadgraph

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/diagram"
)

// Graph replays one run.
type Graph struct {
	result   *load.Result
	settings *load.Settings
	replay

	painter *painter
	stack   diagram.Stack // of the frames in which this graph is the first
}

// replay is the state that a restart discards.
type replay struct {
	run      *load.Run
	order    order
	isHeld   []bool // by key
	taken    int    // calls of Get
	finished int    // calls of Done
	stage    stage  // of the marked change; census tells the kinds of waiting apart
	traffic  traffic
	lastDue  time.Duration // when a key last left the heap
	target   time.Duration // of the last Seek or Play
	speed    float64       // 0 after a Seek
}

// New returns the graph of a result's run, at time 0. It marks the change that waited longest.
func New(result *load.Result) *Graph {
	g := &Graph{result: result, settings: &result.Settings}
	g.restart()
	return g
}

func (g *Graph) restart() {
	g.replay = replay{run: load.NewRun(*g.settings), isHeld: make([]bool, g.settings.Keys())}
	if g.result.Changes > 0 {
		g.stage = coming
	}
	g.run.Observe = g.observe
	g.run.Advance(0, load.MaxSteps)
}

// Now returns the simulated time.
func (g *Graph) Now() time.Duration { return g.run.Now() }

// Seek moves to a time, or to the end of the run, and leaves no token in transit. It returns false if it stopped
// early, after about budget steps.
func (g *Graph) Seek(to time.Duration, budget int) (reached bool) {
	to = max(to, 0)
	if to < g.Now() {
		g.restart()
	}
	g.traffic = traffic{}
	g.speed = 0
	g.target = to
	return g.run.Advance(to, budget)
}

// Play is like Seek, but sends tokens along the tracks while some wall time elapses.
func (g *Graph) Play(to, elapsed time.Duration, budget int) (reached bool) {
	if to < g.Now() {
		return g.Seek(to, budget)
	}
	if elapsed > 0 && to > g.target {
		g.speed = max(1, math.Round(float64(to-g.target)/float64(elapsed)))
	}
	g.target = to
	g.traffic.advance(elapsed)
	if g.taken-g.finished < g.settings.Workers {
		g.traffic.idleUntil = g.traffic.now + noticeTime
	}
	return g.run.Advance(to, budget)
}

func (g *Graph) observe(e load.Event) {
	o := &g.run.Objects()[e.Key]
	switch e.Kind {
	case load.Started:
		g.isHeld[e.Key] = true
		g.taken++
		g.order.pop()
	case load.Succeeded, load.Failed:
		g.isHeld[e.Key] = false
		g.finished++
		g.order.isStale = g.order.isStale || o.IsDirty
	case load.Due:
		g.lastDue = e.At

		if !e.IsMerged && !g.isHeld[e.Key] {
			g.order.push(e.Key, e.IsLow)
		}
	default:
		g.order.isStale = true
	}
	hasMarker := false
	if e.Key == g.result.Change.Key {
		g.followChange(e)
		hasMarker = g.stage == queued || g.stage == working
	}
	if g.speed > 0 && !hasMarker {
		g.traffic.observe(e, o, g.settings)
	}
}

func (g *Graph) followChange(e load.Event) {
	isDone := e.Kind == load.Succeeded || e.Kind == load.Failed
	switch {
	case g.stage == coming && e.Kind == load.Changed && e.At == g.result.Change.At:
		g.stage = queued
	case g.stage == queued && e.Kind == load.Started && e.At == g.result.Change.At+g.result.Change.Wait:
		g.stage = working
	case g.stage == working && isDone:
		g.stage = seen
		if g.isBrief(e.At-g.result.Change.At) && g.settings.Handler == load.PlainAdd { // nobody saw its marker
			g.traffic.sendChange()
		}
	}
}

// isBrief reports whether a simulated time passes so quickly that something that changes as often would flicker.
func (g *Graph) isBrief(d time.Duration) bool {
	const flicker = time.Second / 3
	return float64(d) < g.speed*float64(flicker)
}

// isBlurred reports whether the objects come round too quickly to show their colours.
func (g *Graph) isBlurred() bool {
	s := g.settings
	rounds := max(1, g.result.Reconciles/s.Objects)
	return s.Poll+s.Resync > 0 && g.isBrief(s.Duration/time.Duration(rounds*bands/2))
}
