package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// hasWaitingLoop reports whether the scenario shows the goroutine of the delaying queue and its channel.
func (d delayParts) hasWaitingLoop() bool {
	queueIsUnused := d.v.Plan == All && len(d.s.Keys) == 0
	return d.s.Channels.On && !d.s.Priorities() && !queueIsUnused
}

// channel describes waitingForAddCh.
func (d delayParts) channel() {
	p := d.part(ChannelPart)
	p.Zone = HeapPart
	d.unused[ChannelPart] = !d.hasWaitingLoop()
	sent := d.s.Channels.Sent
	find := func(key trace.ID) int {
		return slices.IndexFunc(sent, func(w state.Wait) bool { return w.Key == key })
	}
	list := &flow.List{Place: ChannelPart, Total: len(sent), Unit: "diagram.keys"}
	list.Dot = func(i int) diagram.Token { return d.queueDot(sent[i].Key) }
	ids := map[string]int{}
	for _, i := range d.sample(len(sent), find) {
		c := d.queueKey(numbered(ids, "sent:"+d.s.Text(sent[i].Key)), sent[i].Key)
		c.Index = i
		c.Pinned = c.Pinned && find(sent[i].Key) == i
		if !d.loopEnded() {
			c.Status = d.until(sent[i].Due)
		}
		list.Cards = append(list.Cards, c)
	}
	if len(sent) == 0 {
		list.Cards = d.received()
	}
	p.Add(flow.Heading(d.title("", "channels.waiting")), flow.Lane{List: list, ExitLeft: true, Round: true})
}

// waitingLoop describes the goroutine of the delaying queue.
func (d delayParts) waitingLoop() {
	p := d.part(LoopPart)
	d.unused[LoopPart] = !d.hasWaitingLoop()
	if d.s.Channels.On {
		p.Add(d.loopBlocks()...)
	}
}

// received shows where the first entries that left the channel in this step went.
func (d delayParts) received() (ghosts []flow.Card) {
	const most = 4
	for _, e := range d.events {
		if e.Op != trace.HeapReceive || len(ghosts) == most {
			continue
		}
		c := d.queueKey("", e.Key)
		c.Ghost = true
		c.Pinned = false
		c.Status = d.say("channels.to.heap")
		if e.Case() == trace.CaseReady {
			c.Status = d.say("channels.to.queue")
		}
		ghosts = append(ghosts, c)
	}
	return ghosts
}

// loopBlocks describes the cases of waitingLoop's select, and marks those that woke the loop in this step.
func (d delayParts) loopBlocks() []flow.Block {
	if d.loopEnded() {
		return []flow.Block{d.title("", "channels.loop.ended")}
	}
	const loopW = 180 // px, for each case in one line
	timer := d.say("channels.timer.off")
	if len(d.s.Heap) > 0 {
		timer = d.until(d.s.Heap[0].Due)
	}
	return []flow.Block{
		flow.Func(func(f *flow.Flow) { f.Ask(0, loopW, loopW) }),
		d.title("", "channels.loop"),
		d.selectCase(trace.CaseChannel, "waitingForAddCh", ""),
		d.selectCase(trace.CaseTimer, "nextReadyAt", timer),
		d.selectCase(trace.CaseHeartbeat, "heartbeat", d.until(d.s.Channels.NextBeat)),
	}
}

func (d delayParts) selectCase(why trace.Case, name, next string) flow.Block {
	woke := slices.ContainsFunc(d.events, func(e trace.Event) bool {
		return e.Op == trace.HeapWake && d.s.Recorder().Case(e) == why
	})
	line := d.title("", "channels.case", "name", name, "next", next)
	if woke {
		line = d.title("", "channels.case.woke", "name", name)
	}
	return flow.Func(func(f *flow.Flow) {
		if !woke && f.Level == layout.Count {
			f.Omitted++
			return
		}
		f.Break()
		line.Set(f)
	})
}

func (d delayParts) loopEnded() bool { return d.s.Shut || d.s.Crash != "" }

func (d delayParts) until(due int64) string {
	if due <= d.Now {
		return d.say("channels.ready")
	}
	return d.say("diagram.due", "t", draw.Due(due-d.Now))
}

// callerEvents returns the events of a step as the queue's callers see them. A send stands for its AddAfter,
// so what waitingLoop later does to the heap with that entry is left out.
func callerEvents(events []trace.Event) (calls []trace.Event) {
	for i, e := range events {
		inserted := i > 0 && events[i-1].Op == trace.HeapReceive && e.Op.Group() == trace.GroupHeap
		switch {
		case inserted:
			continue
		case e.Op == trace.HeapSend:
			e.Op = trace.HeapAdd
		case e.Case() == trace.CaseReady:
			e.Op = trace.HeapDue
		}
		calls = append(calls, e)
	}
	return calls
}
