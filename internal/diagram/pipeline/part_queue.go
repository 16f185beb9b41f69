package pipeline

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// longQueue is the number of keys above which nobody counts them by eye.
const longQueue = 8

// queueStatusID is the ID of what follows the title of the queue, if that needs its own line.
const queueStatusID = "zone:queue status"

// queueParts describes the queue, its sets and the workers.
type queueParts struct{ *description }

// queue describes the keys that wait for a worker, in the order in which Get considers them.
func (d queueParts) queue() {
	p := d.part(QueuePart)
	if d.v.narrow() && d.v.Plan == All { // the whole pipeline has to fit one screen
		p.Add(flow.AtMost(layout.ThreeLines))
	}
	starts := d.priorityStarts()
	dirty := d.title(dirtyBox, diagram.DirtyTitle)
	title := d.queueTitle(len(starts))
	name := &flow.Text{Runs: title.Runs[:1], Zone: QueuePart}
	status := &flow.Text{Runs: slices.Clone(title.Runs[1:]), ID: queueStatusID}
	if len(status.Runs) > 0 {
		status.Runs[0].Text = strings.TrimLeft(status.Runs[0].Text, " ")
	}
	lane := flow.Lane{List: d.queued(), Round: true}
	p.Add(flow.Func(func(f *flow.Flow) {
		const gap, corner = 14, 9
		outset := d.spec.LanePad().Left - corner
		f.Ask(dirty.Width(f)+gap+name.Width(f)+corner-outset, 0, max(6*d.m.gutter, dirty.Width(f)+gap+title.Width(f)))
		r := f.Place(f.Room.W, flow.HeadingH).Inset(layout.Insets{Left: -outset, Right: corner})
		right := r.Inset(layout.Insets{Left: dirty.Width(f) + gap})
		shown := title
		if title.Width(f) > right.W {
			shown = name
		}
		r.W = right.Right() - r.X - shown.Line(f, right, draw.End) - gap
		dirty.Line(f, r, draw.Start)
		lane.Set(f)
		if shown == name {
			status.Set(f)
		}
	}))
	if len(starts) > 1 && len(d.s.Queue) > labelledPriorities {
		p.Add(d.priorityCounts(starts))
	}
	if len(d.s.Queue) > MaxNamed {
		next, _ := d.s.Key(d.s.Queue[0])
		p.Add(d.extra("diagram.queue.waited", "t", draw.Elapsed(d.Now-next.Since)))
	}
	p.Add(flow.Slot(QueuePart, d.v.Controls.Queue))
}

// labelledPriorities is the length of a queue up to which each key shows its priority.
const labelledPriorities = 5

// priorityCounts says how many keys have each priority, in the order of the lane.
func (d queueParts) priorityCounts(starts []int) *flow.Text {
	const most = 3
	ends := append(slices.Clone(starts[1:]), len(d.s.Queue))
	var counts []string
	for i, start := range starts[:min(len(starts), most)] {
		keys := d.say("diagram.keys", "n", draw.Number(ends[i]-start))
		counts = append(counts, d.say("diagram.priority", "priority", draw.Int(d.priority(d.s.Queue[start])), "keys", keys))
	}
	if len(starts) > most {
		counts = append(counts, d.say("diagram.priorities.more", "n", draw.Number(len(starts)-most)))
	}
	slices.Reverse(counts)
	return &flow.Text{Runs: flow.Rich(strings.Join(counts, d.say("join.list")))}
}

// priorityStarts returns the position in the queue at which each priority starts.
func (d queueParts) priorityStarts() (starts []int) {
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
func (d queueParts) locked(key trace.ID) bool {
	k := d.s.Look(key)
	return k != nil && k.Bits&trace.Processing != 0 && d.s.Priorities()
}

// takable returns the key that Get returns after n others, or 0.
func (d queueParts) takable(n int) trace.ID {
	if d.s.Paused {
		return 0
	}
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

func (d queueParts) queueTitle(priorities int) *flow.Text {
	queue := d.s.Queue
	whole := func(key string, args ...string) *flow.Text { // what follows the name is never left out
		t := d.text(key, args...)
		t.Zone = QueuePart
		return t
	}
	switch {
	case d.ended():
		return whole("stage.queue.ended.short")
	case d.s.Shut && d.s.Paused && len(queue) > 0: // a drain would not wait for these keys either
		return whole("stage.queue.paused.shut")
	case d.s.Shut && d.s.Waits && len(d.keys.Processing) > 0:
		return whole("stage.queue.drain", "n", draw.Number(len(d.keys.Processing)))
	case d.s.Shut && len(queue) > 0:
		return whole("stage.queue.shut")
	case d.s.Shut:
		return whole("stage.queue.over")
	case d.s.Paused:
		return whole("stage.queue.paused")
	case len(queue) == 0:
		return whole(diagram.LaneTitle)
	case len(queue) > longQueue:
		return whole("diagram.queue.length", "n", draw.Number(len(queue)))
	case slices.ContainsFunc(queue, d.locked):
		return whole("stage.queue.barred.short")
	case priorities > 1:
		return whole("stage.queue.lanes.short")
	case priorities == 1:
		return whole("stage.queue.short", "n", draw.Int(d.priority(queue[0])))
	}
	return whole(diagram.LaneTitle)
}

// queued describes the keys in the queue.
func (d queueParts) queued() *flow.List {
	keys := d.s.Queue
	list := &flow.List{Place: QueuePart, Total: len(keys), Unit: "diagram.keys", NamesHead: true}
	list.Dot = func(i int) diagram.Token { return d.queueDot(keys[i]) }
	hasPriorities := len(keys) > 0 && d.priority(keys[0]) != d.priority(keys[len(keys)-1])
	seen := map[trace.ID]int{}
	positions := d.sample(len(keys), func(key trace.ID) int { return slices.Index(keys, key) })
	list.Cards = slices.Grow(list.Cards, len(positions))
	for _, i := range positions {
		k, _ := d.s.Key(keys[i])
		c := d.keyCard(k, d.holders(k)+seen[k.ID])
		c.Index = i
		c.Token.Count = k.Merged + 1
		switch {
		case d.locked(k.ID):
			c.Status = d.say("diagram.locked")
		case d.isDuplicate(k):
			markViolation(&c, d.say("stage.twice"))
		case k.Bits&trace.Dirty == 0:
			markViolation(&c, d.say("diagram.not-dirty"))
		case c.Pinned && len(keys) > longQueue:
			c.Status = d.say("compare.queue.line", "n", draw.Number(i+1))
		}
		if hasPriorities {
			c.Bundle = draw.Int(k.Priority)
		}
		if hasPriorities && len(keys) <= labelledPriorities {
			c.Note = d.say("compare.queue.priority.of", "n", c.Bundle)
		} else if c.Pinned && len(keys) > longQueue && d.Now > k.Since {
			c.Note = d.say("stage.waited", "t", draw.Elapsed(d.Now-k.Since))
		}
		c.KeepNote = true
		seen[k.ID]++
		list.Cards = append(list.Cards, c)
	}
	return list
}
