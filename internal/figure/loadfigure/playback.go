// Package loadfigure plays one load run, or two side by side, and turns them into a picture or an animation.
package loadfigure

import (
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/loadgraph"
)

// Playback keeps the graphs of one or two runs at the same time.
type Playback struct {
	Runs   []*load.Result
	Graphs []*loadgraph.Graph

	target    time.Duration
	isBehind  bool
	isSeeking bool
}

// NewPlayback returns a playback that seeks a time.
func NewPlayback(runs []*load.Result, at time.Duration) *Playback {
	p := &Playback{Runs: runs}
	for _, run := range runs {
		p.Graphs = append(p.Graphs, loadgraph.New(run))
	}
	p.SeekTo(at)
	return p
}

// End returns the duration of the first run.
func (p *Playback) End() time.Duration { return p.Runs[0].Settings.Duration }

// Target returns the time that the graphs show, once they have caught up.
func (p *Playback) Target() time.Duration { return p.target }

// IsBehind reports whether a graph has yet to reach the target.
func (p *Playback) IsBehind() bool { return p.isBehind }

// IsSeeking reports whether a graph is behind because of SeekTo.
func (p *Playback) IsSeeking() bool { return p.isSeeking }

// SeekTo sets the target. Advance does the work.
func (p *Playback) SeekTo(at time.Duration) {
	p.target = min(max(at, 0), p.End())
	p.isBehind = true
	p.isSeeking = true
}

// Advance plays a simulated time while some real time elapses, with at most about budget steps for each run.
// If a graph is behind, it only catches up.
func (p *Playback) Advance(simulated, elapsed time.Duration, budget int) {
	if !p.isBehind {
		p.target = min(p.target+simulated, p.End())
	}
	p.isBehind = false
	for _, g := range p.Graphs {
		var reached bool
		if p.isSeeking || p.target == p.End() { // no token stays on a track at the end
			reached = g.Seek(p.target, budget)
		} else {
			reached = g.Play(p.target, elapsed, budget)
		}
		p.isBehind = p.isBehind || !reached
	}
	p.isSeeking = p.isSeeking && p.isBehind
}

// Highlight returns the time for a still picture: while the change waits, or else early in the backlog.
func Highlight(run *load.Result) time.Duration {
	if run.Change.Wait >= time.Second {
		return run.Change.At + run.Change.Wait/3
	}
	return run.Settings.Outage + run.FirstRound().Time/3
}

// The layout of two runs, in px. web/app/load.css places their titles with the same measures.
const (
	TitleHeight = 24
	paneGap     = 12
	stackBelow  = 600
)

// IsStacked reports whether two runs stand one above the other at a width.
func IsStacked(w float64) bool { return w < stackBelow }

// Height returns the preferred height of a number of runs at a width. It only depends on their number if they are
// stacked, so that the page does not jump.
func Height(runs int, w float64) float64 {
	if runs > 1 && IsStacked(w) {
		return 2*(TitleHeight+loadgraph.Height(w)) + paneGap
	}
	return TitleHeight + loadgraph.Height(w)
}

// panes divides an area between the runs. With two runs, there is room for a title above each pane.
func (p *Playback) panes(area layout.Rect) []layout.Rect {
	if len(p.Runs) == 1 {
		return []layout.Rect{area}
	}
	area.Y += TitleHeight
	if IsStacked(area.W) {
		area.H = (area.H-paneGap)/2 - TitleHeight
		below := area
		below.Y += area.H + paneGap + TitleHeight
		return []layout.Rect{area, below}
	}
	area.W = (area.W - paneGap) / 2
	area.H -= TitleHeight
	beside := area
	beside.X += area.W + paneGap
	return []layout.Rect{area, beside}
}

// Frame draws all runs in the area of a view.
func (p *Playback) Frame(v loadgraph.View) diagram.Frame {
	var views []loadgraph.View
	for i, pane := range p.panes(layout.Rect{X: v.X, Y: v.Y, W: v.W, H: v.H}) {
		v.X, v.Y = pane.X, pane.Y
		v.W, v.H = pane.W, pane.H
		v.Prefix = [...]string{"before:", "after:"}[i]
		views = append(views, v)
	}
	return loadgraph.Frame(p.Graphs, views)
}
