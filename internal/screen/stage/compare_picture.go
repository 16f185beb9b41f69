package stage

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
)

// comparisonView returns the view of a comparison, in which keys have the colours of the caption and the timeline.
func (cp *Comparison) comparisonView() scene.View {
	v := cp.Canvas.Scene(cp.Head().Now)
	v.Options.Legend = cp.Canvas.Legend()
	return v
}

// stacksQueues reports whether queues stand under each other, to leave room for the playground's controls.
func (cp *Comparison) stacksQueues() bool { return cp.Has().Commands }

// comparison returns the picture of some playheads side by side, and its size.
func (cp *Comparison) comparison(heads []*Playhead) (shapes []draw.Shape, w, h float64) {
	v := cp.comparisonView()
	if cp.TwoQueues() {
		w, h = scene.QueuesSize(v.Layout, len(heads), cp.stacksQueues())
		return scene.Queues(cp.queueColumns(heads), v, cp.stacksQueues()), w, h
	}
	w, h = scene.CompareSize(v.Layout, len(heads))
	return scene.Compare(engineColumns(heads), v), w, h
}

func (cp *Comparison) queueColumns(heads []*Playhead) (queues []scene.Queue) {
	for _, r := range heads {
		q := scene.Queue{Name: r.Queue(), State: r.Now, Prev: r.Before, Now: r.Time(), Sizer: r.sizer()}
		if c, ok := r.Refused(); ok {
			q.Refused = cp.T("compare.queue.refused", "call", c.String())
		}
		queues = append(queues, q)
	}
	return queues
}

func engineColumns(heads []*Playhead) (engines []scene.Engine) {
	for _, r := range heads {
		before, pops := r.Line.RoundPart(r.Step, r.Part)
		e := scene.Engine{Name: r.Engine, State: r.Now, Prev: r.Before, Before: before}
		for _, pop := range pops {
			e.Pops = append(e.Pops, scene.Pop{State: pop.State, Notes: pop.Notes, Open: pop.Open})
		}
		engines = append(engines, e)
	}
	return engines
}

// rivalsBeforeWalk returns copies of the compared playheads that stand where the walk began.
func (cp *Comparison) rivalsBeforeWalk() (heads []*Playhead) {
	step, part := cp.Head().Step, cp.Head().Part
	switch what := cp.Walked.What; {
	case what == "back":
		step, part = step+1, 0
	case what == "unpart":
		part++
	case what == "part" && part > 1:
		part--
	default:
		step, part = step-1, 0
	}
	for _, r := range cp.Rivals() {
		head := *r
		head.Seek(step)
		head.SeekPart(part)
		heads = append(heads, &head)
	}
	return heads
}

// comparisonMove plays the walk in every column. A walk back plays the same trips in reverse, at twice the speed.
func (cp *Comparison) comparisonMove(pic Picture) effect.Move {
	from, to := cp.rivalsBeforeWalk(), cp.Rivals()
	if cp.Walked.isBack() {
		pic.Shapes, _, _ = cp.comparison(from)
		return playback("engines", pic, diagram.Planned(cp.comparisonTrips(to, from)), rewind)
	}
	return playback("engines", pic, diagram.Planned(cp.comparisonTrips(from, to)), cp.Head().Speed)
}

func (cp *Comparison) comparisonTrips(earlier, later []*Playhead) []scene.Move {
	if cp.TwoQueues() {
		return scene.QueuesTrips(cp.queueColumns(earlier), cp.queueColumns(later), cp.comparisonView(), cp.stacksQueues())
	}
	return scene.CompareTrips(engineColumns(earlier), engineColumns(later), cp.comparisonView())
}
