package scene

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Queues side by side: the same calls at the same step, a column a queue. Above stands the crossing as
// that queue has it; beneath, where each key stands and in which order keys were handed out. What reads
// otherwise in another column is framed. On a phone, and beside the playground's controls, the columns
// stand under each other; there is room then for what is beneath at the right.

// Queue is one column: what the same calls did to it.
type Queue struct {
	Name        string
	State, Prev *state.State
	Now         int64  // ns
	Refused     string // why the step's call was not made, for the reader; "" where it was

	// Sizer, if set, has the steps for which the queue keeps one layout. The type is internal to this module.
	Sizer *pipeline.Sizer
}

// Of a comparison of queues: its size where columns stand beside each other, and that of a column where they
// stand under each other, on a phone and elsewhere.
const (
	queuesW, queuesH   = 1280.0, 528.0
	queuesEmbedH       = 320.0 // each worker has a row
	queuesPhoneH       = 330.0
	queuesRowW, queueH = 920.0, 282.0
)

// QueuesSize is the natural size of n queues side by side, or under each other.
func QueuesSize(l Layout, n int, under bool) (w, h float64) {
	rows := func(h float64) float64 { return float64(n)*(h+compareGap) - compareGap }
	switch {
	case l == Embed:
		w, _ = View{Layout: Embed}.Size()
		return w, queuesEmbedH
	case l == Phone:
		w, _ = View{Layout: Phone}.Size()
		return w, rows(queuesPhoneH)
	case under:
		return queuesRowW, rows(queueH)
	}
	return queuesW, queuesH
}

// stands is a key as a row of the comparison says it.
type stands struct{ where, passes string }

// queueFacts is what the table of a queue lists. All keys are whole.
type queueFacts struct {
	keys   map[string]stands
	handed []string
}

// Queues draws them. Of the view it reads Layout and Text.
func Queues(queues []Queue, v View, under bool) []draw.Shape {
	return stillOf(queueColumns(queues, v, under))
}

func queueColumns(queues []Queue, v View, under bool) (columns []*column) {
	var facts []queueFacts
	for _, q := range queues {
		v = v.withLegend(q.State)
		v.Now = q.Now
		c := newColumn(q.Name, q.State, q.Prev, v)
		if q.Sizer != nil && q.Sizer.Steps != nil {
			c.v.Options.Sizer.Steps = q.Sizer.Steps
		}
		columns = append(columns, c)
		facts = append(facts, queueFacts{c.standing(), c.handed()})
	}
	w, h := QueuesSize(v.Layout, len(queues), under)
	tableAside := under && !isSmall(v.Layout)
	placeAbreast(columns, w, h, tableAside || v.Layout == Phone)
	setsH := 0.0
	for _, c := range columns {
		setsH = max(setsH, c.placeSets(tableAside))
	}
	for i, c := range columns {
		c.structure.y1 = min(c.structure.y0+setsH, c.room.y1)
		c.placeStructure(pipeline.OnlySets, c.structure)
		c.queueTitle()
		t := queueTable{column: c, rowStyle: roomyRows, own: facts[i], all: facts}
		t.rest = rect4{c.room.x0, c.structure.y1 + 3, c.room.x1, c.room.y1}
		if tableAside {
			t.rowStyle = asideRows
			t.rest = rect4{c.structure.x1 + 20, c.structure.y0, c.room.x1, c.room.y1}
		} else if c.small {
			t.rowStyle = smallRows
		}
		t.draw(queues[i].Refused)
	}
	return columns
}

// placeSets gives the sets their usual room. It returns the height that they need to keep the size of their text.
func (c *column) placeSets(tableAside bool) float64 {
	r := c.room
	top, w, h := 30.0, r.w(), 252.0
	switch {
	case tableAside:
		w = 624
	case c.v.Layout == Embed:
		top, h = 24, 200
	case c.v.Layout == Phone:
		top, h = 24, 200
	}
	c.placeStructure(pipeline.OnlySets, rect4{r.x0, r.y0 + top, r.x0 + w, r.y0 + top + h})
	return pipeline.Draw(c.v.step(c.s), c.v.pipeline()).H
}

// queueTitle writes the queue's name, and its package if there is room.
func (c *column) queueTitle() {
	r, size := c.room, 20.0
	if c.small {
		size = 16
	}
	source := c.Msg("compare.queue." + c.name)
	if draw.TextWidth(c.name, size, true, false)+draw.TextWidth(source, 14, false, false)+16 <= r.w() {
		c.Words(r.x1-2, r.y0+18, 14, draw.End, draw.Text2, draw.Regular(source))
	}
	c.Words(r.x0+2, r.y0+18, size, draw.Start, draw.Text, draw.Bold(c.name))
}

// standing says of each key where it stands.
func (c *column) standing() map[string]stands {
	place, due := map[trace.ID]int{}, map[trace.ID]int64{}
	for i, id := range slices.Backward(c.s.Queue) {
		place[id] = i + 1
	}
	for _, w := range c.s.Heap {
		due[w.Key] = w.Due
	}
	all := map[string]stands{}
	for _, k := range c.s.Keys {
		var parts []string
		say := func(key string, args ...string) { parts = append(parts, c.Msg(key, args...)) }
		if n := place[k.ID]; n > 0 {
			say("compare.queue.line", "n", draw.Number(n))
			if k.Priority != 0 {
				say("compare.queue.priority.of", "n", draw.Int(k.Priority))
			}
		}
		if k.Bits&trace.Processing != 0 {
			who := c.s.Recorder().ActorName(k.Actor)
			say("compare.queue.held", "who", who)
			if k.Bits&trace.Dirty != 0 && place[k.ID] == 0 {
				say("compare.queue.owed")
			}
		}
		if at, ok := due[k.ID]; ok {
			say("compare.queue.waits", "t", draw.Due(at-c.v.Now))
		}
		if len(parts) == 0 {
			say("compare.queue.nowhere")
		}
		all[pipeline.UniqueName(c.s, k.ID)] = stands{strings.Join(parts, " · "), c.Msg("compare.queue.passes", "n", draw.Number(k.Passes))}
	}
	return all
}

// Bounds of what is told of the keys that were handed out: how many, and how far back it is looked for.
const (
	mostHanded = 10
	handedBack = 5000 // events
)

// handed are the keys that were handed out, the last ones, oldest first.
func (c *column) handed() (keys []string) {
	rec := c.s.Recorder()
	for seq := c.s.Seq; seq >= max(rec.Oldest(), 1) && seq+handedBack > c.s.Seq && len(keys) < mostHanded; seq-- {
		if e := rec.Event(seq); e.Op == trace.QueueGet {
			keys = append(keys, pipeline.UniqueName(c.s, e.Key))
		}
	}
	slices.Reverse(keys)
	return keys
}
