package pipeline

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// longQueue is the number of keys above which nobody counts them by eye.
const longQueue = 8

// queue describes the keys that wait for a worker, with a row for each priority.
func (d *description) queue() {
	p := d.part(QueuePart)
	queue := d.s.Queue
	starts := d.priorityStarts()
	p.Add(d.queueTitle(len(starts)), flow.Slot(QueuePart, d.v.Controls.Queue))
	if d.v.Plan == Heap || d.v.Plan == Tree { // the heap needs the room
		most := layout.Names
		if len(queue) > longQueue {
			most = layout.OneLine
		}
		p.Add(flow.AtMost(most))
	}
	if len(queue) > 0 && (d.v.Recent || len(queue) > MaxNamed) {
		next, _ := d.s.Key(queue[0])
		p.Add(d.extra("diagram.queue.waited", "t", draw.Elapsed(d.Now-next.Since)))
	}
	seen := map[trace.ID]int{}
	if len(starts) < 2 {
		keys := d.queued(0, len(queue), seen)
		keys.AtBottom = true // the next key is always beside Get
		p.Add(keys)
	} else {
		group := &flow.Group{Total: len(starts), Unit: "diagram.priorities"}
		starts = append(starts, len(queue))
		for i, end := range starts[1:] {
			if i >= sampled && !slices.ContainsFunc(queue[starts[i]:end], d.isPinned) {
				continue
			}
			number := draw.Int(d.priority(queue[starts[i]]))
			keys := d.queued(starts[i], end, seen)
			keys.Beside = true
			pinned := slices.ContainsFunc(keys.Cards, func(c flow.Card) bool { return c.Pinned })
			group.Rows = append(group.Rows, flow.Row{Block: flow.Named("", d.text("diagram.priority", "n", number), keys), Pinned: pinned})
		}
		p.Add(group)
	}
}

// priorityStarts returns the position in the queue at which each priority starts.
func (d *description) priorityStarts() (starts []int) {
	queue := d.s.Queue
	for i := 0; d.s.Priorities() && i < len(queue); {
		starts = append(starts, i)
		priority := d.priority(queue[i])
		rest := queue[i+1:]
		i += 1 + sort.Search(len(rest), func(j int) bool { return d.priority(rest[j]) != priority })
	}
	return starts
}

func (d *description) priority(key trace.ID) int64 {
	if k := d.s.Look(key); k != nil {
		return k.Priority
	}
	return 0
}

// locked reports whether a priority queue's Get skips a key, because a worker holds it.
func (d *description) locked(key trace.ID) bool {
	k := d.s.Look(key)
	return k != nil && k.Bits&trace.Processing != 0 && d.s.Priorities()
}

// takable returns the key that Get returns after n others, or 0.
func (d *description) takable(n int) trace.ID {
	for _, key := range d.s.Queue {
		if d.locked(key) {
			continue
		}
		if n == 0 {
			return key
		}
		n--
	}
	return 0
}

func (d *description) queueTitle(priorities int) *flow.Text {
	queue := d.s.Queue
	whole := func(key string, args ...string) *flow.Text { // what follows the name is never left out
		t := d.text(key, args...)
		t.Zone = QueuePart
		return t
	}
	switch {
	case d.ended():
		return whole("stage.queue.ended.short")
	case d.s.Shut && d.s.Waits && len(d.keys.Processing) > 0:
		return whole("stage.queue.drain", "n", draw.Number(len(d.keys.Processing)))
	case d.s.Shut && len(queue) > 0:
		return whole("stage.queue.shut")
	case d.s.Shut:
		return whole("stage.queue.over")
	case len(queue) == 0:
		return whole("stage.queue.empty.short")
	case len(queue) > longQueue:
		return whole("diagram.queue.length", "n", draw.Number(len(queue)))
	case slices.ContainsFunc(queue, d.locked):
		return whole("stage.queue.barred.short")
	case priorities > 1:
		return whole("stage.queue.lanes.short")
	case priorities == 1:
		return whole("stage.queue.short", "n", draw.Int(d.priority(queue[0])))
	}
	return d.title(QueuePart, "stage.queue")
}

// queued describes a range of the queue. seen counts the copies of each key.
func (d *description) queued(start, end int, seen map[trace.ID]int) *flow.List {
	keys := d.s.Queue[start:end]
	list := &flow.List{Total: len(keys), Unit: "diagram.keys", Reversed: true, Squares: draw.Dirty}
	next := d.takable(0)
	for _, i := range d.sample(len(keys), func(key trace.ID) int { return slices.Index(keys, key) }) {
		k, _ := d.s.Key(keys[i])
		c := d.keyCard(k, d.holders(k)+seen[k.ID])
		switch {
		case d.locked(k.ID):
			c.Status = d.say("diagram.locked")
		case d.isDuplicate(k):
			markViolation(&c, d.say("stage.twice"))
		case !c.Dirty:
			markViolation(&c, d.say("diagram.not-dirty"))
		case c.Pinned && len(d.s.Queue) > longQueue:
			c.Status = d.say("compare.queue.line", "n", draw.Number(start+i+1))
			c.Note = d.say("stage.waited", "t", draw.Elapsed(d.Now-k.Since))
		case k.ID == next && len(d.s.Queue) > 1 && !d.Asked:
			c.Note = d.say("diagram.next")
		}
		seen[k.ID]++
		list.Cards = append(list.Cards, c)
	}
	return list
}
