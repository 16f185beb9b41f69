package pipeline

import (
	"math"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// boxTitle returns the title of one of the four boxes.
func (d *description) boxTitle(zone, key string) flow.Block {
	return flow.Named(BoxMark, &flow.Text{Runs: []draw.Run{draw.Bold(d.say(key))}, Zone: zone, Grow: d.titleSize() - d.style.Size})
}

// titleSize returns the size of a box's title, px.
func (d *description) titleSize() float64 {
	if d.v.roomy() {
		return 18
	}
	return d.style.Size + 1
}

func (d *description) hasInformer() bool { return d.s.Engine().Name != "" || d.s.Refl.State != "" }

// closedInformer describes the Informer box without its inside.
func (d *description) closedInformer() {
	p := d.part(closedInformer)
	p.Add(d.boxTitle("", "loop.part.informer"))
	if d.hasInformer() {
		p.Add(flow.Named("counter store", d.text("diagram.cached", "n", draw.Number(len(d.s.Store.Items)))))
	}
	if d.showsCluster() && !d.v.narrow() {
		list := d.objects(StorePart, &d.s.Store, nil)
		list.Column = true
		p.Add(flow.From(layout.Compact, list))
	}
	if d.v.Plan != All {
		p.Add(d.adds())
	}
	if d.hasInformer() {
		d.link(p, FIFO)
	}
}

// closedQueue describes the Queue box without its inside.
func (d *description) closedQueue() {
	p := d.part(closedQueue)
	d.unused[closedQueue] = len(d.s.Workers) == 0 && !d.s.Walked(trace.QueueAdd) && !d.v.Controls.hasQueueSlots()
	p.Add(d.boxTitle("", "loop.part.queue"))
	p.Add(d.counts(false)...)
	p.Add(flow.Slot(QueuePart, d.v.Controls.Queue), flow.Slot(HeapPart, d.v.Controls.Heap))
	d.link(p, Workqueue)
}

// link adds the label that opens a closed box. If both boxes do not fit, it shows the plan of this box alone.
func (d *description) link(p *flow.Part, alone string) {
	if !d.v.Links {
		return
	}
	t := d.text("diagram.open")
	t.ID = PlanPrefix + All
	if d.v.Plan == All {
		t.ID = PlanPrefix + alone
	}
	p.Add(t)
}

// counts returns the sizes of the queue, the sets and the delay heap.
func (d *description) counts(inline bool) (blocks []flow.Block) {
	add := func(zone string, n int) {
		runs := []draw.Run{draw.Bold(d.say("page." + zone)), draw.Regular("\u00a0" + draw.Number(n))}
		blocks = append(blocks, flow.Named("counter "+zone, &flow.Text{Runs: runs, Zone: zone, Inline: inline}))
	}
	add(QueuePart, len(d.s.Queue))
	add(dirtyBox, d.keys.Dirty)
	add(ProcessingPart, len(d.keys.Processing))
	if d.s.Walked(trace.HeapAdd) && !inline {
		add(HeapPart, len(d.s.Heap))
	}
	return blocks
}

// adds says how often the event handlers called Add.
func (d *description) adds() flow.Block {
	return d.forSubject("adds", layout.OneLine, d.addsText())
}

func (d *description) addsText() *flow.Text {
	if d.v.Adds > 0 || d.v.Merges > 0 {
		perSecond := func(rate float64) string { return draw.Number(int(math.Round(rate))) }
		return d.text("diagram.rates", "n", perSecond(d.v.Adds), "m", perSecond(d.v.Gets))
	}
	const mostKeys, shortName = 5, 12 // a name is in bytes
	totals := d.text("diagram.adds", "n", draw.Number(d.keys.Adds), "m", draw.Number(len(d.s.Keys)))
	if len(d.s.Keys) > mostKeys || d.hasInformer() {
		return totals
	}
	var calls []string
	for _, k := range d.s.Keys {
		if len(d.fullName(k.ID)) > shortName {
			return totals
		}
		call := "`" + d.say("stage.add", "key", d.name(k.ID)) + "`"
		if n := k.Adds - k.ByHeap; n == 1 {
			calls = append(calls, call)
		} else if n > 1 {
			calls = append(calls, call+"\u00a0×"+draw.Number(n))
		}
	}
	if calls == nil {
		return d.text("stage.handlers")
	}
	return d.text("stage.handlers.called", "calls", strings.Join(calls, d.say("join.list")))
}
