package player

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
)

// legend returns the colours and tags of the playhead's run.
func (p *Player) legend() *diagram.Legend {
	return p.Head.Line.Sizer(p.Head.Step).Legend(p.Head.Now.Recorder())
}

// comparisonView returns the view of a comparison, in which keys have the colours of the caption and the timeline.
func (p *Player) comparisonView() scene.View {
	v := p.view(p.Head.Now)
	v.Options.Legend = p.legend()
	return v
}

// stacksQueues reports whether queues stand under each other, to leave room for the playground's controls.
func (p *Player) stacksQueues() bool { return p.Hash.Page == "play" }

// comparison returns the picture of some playheads side by side, and its size.
func (p *Player) comparison(heads []*Playhead) (shapes []draw.Shape, w, h float64) {
	v := p.comparisonView()
	if p.TwoQueues() {
		w, h = scene.QueuesSize(v.Layout, len(heads), p.stacksQueues())
		return scene.Queues(p.queueColumns(heads), v, p.stacksQueues()), w, h
	}
	w, h = scene.CompareSize(v.Layout, len(heads))
	return scene.Compare(engineColumns(heads), v), w, h
}

func (p *Player) queueColumns(heads []*Playhead) (queues []scene.Queue) {
	for _, r := range heads {
		q := scene.Queue{Name: r.Queue(), State: r.Now, Prev: r.Before, Now: r.Time(), Sizer: r.Line.Sizer(r.Step)}
		if c, ok := r.Refused(); ok {
			q.Refused = p.T("compare.queue.refused", "call", c.String())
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
func (p *Player) rivalsBeforeWalk() (heads []*Playhead) {
	step, part := p.Head.Step, p.Head.Part
	switch what := p.walked.what; {
	case what == "back":
		step, part = step+1, 0
	case what == "unpart":
		part++
	case what == "part" && part > 1:
		part--
	default:
		step, part = step-1, 0
	}
	for _, r := range p.Rivals() {
		head := *r
		head.Seek(step)
		head.SeekPart(part)
		heads = append(heads, &head)
	}
	return heads
}

// comparisonMove plays the walk in every column. A walk back plays the same trips in reverse, at twice the speed.
func (p *Player) comparisonMove(pic Picture) Move {
	from, to := p.rivalsBeforeWalk(), p.Rivals()
	if p.walked.what == "back" || p.walked.what == "unpart" {
		pic.Shapes, _, _ = p.comparison(from)
		return playback("engines", pic, diagram.Planned(p.comparisonTrips(to, from)), rewind)
	}
	return playback("engines", pic, diagram.Planned(p.comparisonTrips(from, to)), p.Head.Speed)
}

func (p *Player) comparisonTrips(earlier, later []*Playhead) []scene.Move {
	if p.TwoQueues() {
		return scene.QueuesTrips(p.queueColumns(earlier), p.queueColumns(later), p.comparisonView(), p.stacksQueues())
	}
	return scene.CompareTrips(engineColumns(earlier), engineColumns(later), p.comparisonView())
}
