package optional

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/flow"
	"github.com/informerscope/informerscope/internal/ui/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Channel describes waitingForAddCh. Its oldest entry is nearest to the loop.
func (s Step) Channel() []flow.Block {
	sent := s.State.Channels.Sent
	title := s.Text("channels.waiting")
	if len(sent) == 0 {
		return []flow.Block{title, s.received()}
	}
	find := func(key trace.ID) int {
		return slices.IndexFunc(sent, func(w state.Wait) bool { return w.Key == key })
	}
	list := &flow.List{Total: len(sent), Unit: "diagram.keys", Reversed: true, Squares: draw.Wait}
	for _, i := range s.Sample(len(sent), find) {
		c := s.Card("sent:"+strconv.Itoa(i), sent[i].Key)
		c.Edge = draw.Wait
		c.Pinned = c.Pinned && find(sent[i].Key) == i
		if !s.loopEnded() {
			c.Status = s.until(sent[i].Due)
		}
		list.Cards = append(list.Cards, c)
	}
	return []flow.Block{title, list}
}

// received shows where the first entries that left the channel in this step went.
func (s Step) received() flow.Block {
	const most = 4
	list := &flow.List{Unit: "diagram.keys", Reversed: true}
	for _, e := range s.Events {
		if e.Op != trace.HeapReceive || len(list.Cards) == most {
			continue
		}
		c := s.Card("", e.Key)
		c.Ghost = true
		c.Pinned = false
		c.Status = s.Say("channels.to.heap")
		if e.Case() == trace.CaseReady {
			c.Status = s.Say("channels.to.queue")
		}
		list.Cards = append(list.Cards, c)
	}
	if list.Cards == nil {
		return s.Text("channels.empty")
	}
	return list
}

// Loop describes the cases of waitingLoop's select, and marks those that woke the loop in this step.
func (s Step) Loop() []flow.Block {
	if s.loopEnded() {
		return []flow.Block{s.Text("channels.loop.ended")}
	}
	const loopW = 180 // px, for each case in one line
	timer := s.Say("channels.timer.off")
	if len(s.State.Heap) > 0 {
		timer = s.until(s.State.Heap[0].Due)
	}
	return []flow.Block{
		flow.Func(func(f *flow.Flow) { f.Ask(0, loopW, loopW) }),
		s.Text("channels.loop"),
		s.selectCase(trace.CaseChannel, "waitingForAddCh", ""),
		s.selectCase(trace.CaseTimer, "nextReadyAt", timer),
		s.selectCase(trace.CaseHeartbeat, "heartbeat", s.until(s.State.Channels.NextBeat)),
	}
}

func (s Step) selectCase(why trace.Case, name, next string) flow.Block {
	woke := slices.ContainsFunc(s.Events, func(e trace.Event) bool {
		return e.Op == trace.HeapWake && s.State.Recorder().Case(e) == why
	})
	line := s.Text("channels.case", "name", name, "next", next)
	if woke {
		line = s.Text("channels.case.woke", "name", name)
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

func (s Step) loopEnded() bool { return s.State.Shut || s.State.Crash != "" }

func (s Step) until(due int64) string {
	if due <= s.Now {
		return s.Say("channels.ready")
	}
	return s.Say("diagram.due", "t", draw.Due(due-s.Now))
}

// Calls returns the events of a step as the queue's callers see them. A send stands for its AddAfter,
// so what waitingLoop later does to the heap with that entry is left out.
func Calls(events []trace.Event) (calls []trace.Event) {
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
