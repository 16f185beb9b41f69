package pipeline

import (
	"math"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// boxName returns the name of one of the four boxes.
func (d *description) boxName(zone, key string) *flow.Text {
	return &flow.Text{Runs: []draw.Run{draw.Bold(d.say(key))}, Zone: zone, Grow: d.titleSize() - d.style.Size}
}

func (d *description) boxTitle(zone, key string) flow.Block {
	return flow.Named(diagram.BoxMark, d.boxName(zone, key))
}

// closedParts describes the informer and the workqueue as closed boxes.
type closedParts struct{ *description }

// onMainTrack moves to the heading above the main track, in a closed box.
func (d closedParts) onMainTrack(f *flow.Flow) {
	f.SkipTo(d.m.laneTop() - d.m.pad.Top - flow.HeadingH)
}

// titleSize returns the size of a box's title, px.
func (d *description) titleSize() float64 {
	if d.v.roomy() {
		return 18
	}
	return d.style.Size + 1
}

// isQueueAlone reports whether the run only calls a queue, so that the diagram has no Informer.
func (d *description) isQueueAlone() bool {
	return d.v.Plan == Workqueue && !d.hasInformer() && !d.showsCluster() && d.v.Live == nil
}

// startsAtQueue reports whether the calls come from outside the diagram.
func (d *description) startsAtQueue() bool {
	return d.isQueueAlone() || d.v.Plan == Heap || d.v.Plan == OnlySets
}

// hasDownwardTrack reports whether the main track runs down the left side.
func (d *description) hasDownwardTrack() bool { return d.v.narrow() && !d.startsAtQueue() }

func (d *description) hasInformer() bool { return d.s.Engine().Name != "" || d.s.Refl.State != "" }

// closedInformer describes the Informer box without its inside.
func (d closedParts) closedInformer() {
	p := d.part(closedInformer)
	if d.unused[closedInformer] = d.isQueueAlone(); d.unused[closedInformer] {
		return
	}
	p.Add(d.boxTitle("", "loop.part.informer"))
	if !d.v.narrow() {
		handlers := d.station(d.text("diagram.handlers.name"), &flow.List{Place: handlersPlace})
		if d.showsCluster() { // the branch to the store comes first
			handlers = flow.Indented(d.m.aisle, handlers)
		}
		p.Add(flow.Func(d.onMainTrack), handlers, space(4))
	}
	if d.showsCluster() && !d.v.narrow() {
		cache := flow.Modest(flow.Grid{List: d.objects(StorePart, &d.s.Store, nil), Column: true}) // the API server has the same names
		p.Add(d.belowMainTrack(flow.Heading(d.title(StorePart, "zone.store.name")), cache))
	}
	if d.hasInformer() && (!d.showsCluster() || d.v.narrow()) {
		p.Add(flow.Named("counter store", d.text("diagram.cached", "n", draw.Number(len(d.s.Store.Items)))))
	}
	var legend []flow.Block
	if d.hasLegendBeside() {
		legend = d.legendEntries()
	}
	if d.v.Plan != All && (len(legend) <= maxListed || d.names("adds")) {
		p.Add(d.adds())
	}
	if d.hasInformer() {
		d.link(p, FIFO)
	}
	if legend != nil {
		p.Add(flow.Essential(flow.Sequence(legend...)))
	}
}

// hasLegendBeside reports whether the legend stands in the closed Informer, because the footer has no room.
func (d *description) hasLegendBeside() bool {
	return d.v.Plan == Workqueue && d.v.low() && !d.v.narrow() && !d.isQueueAlone()
}

// closedQueue describes the Queue box without its inside.
func (d closedParts) closedQueue() {
	p := d.part(closedQueue)
	d.unused[closedQueue] = len(d.s.Workers) == 0 && !d.s.Walked(trace.QueueAdd) && !d.v.Controls.hasQueueSlots()
	if d.v.Live != nil && d.v.Live.LacksQueue {
		p.Add(d.boxTitle("", "loop.part.queue"), flow.Func(d.onMainTrack), space(flow.HeadingH))
		return
	}
	keys := queueParts(d).queued()
	if lane := (flow.Lane{List: keys, Round: true}); d.v.narrow() {
		p.Add(d.titled(d.boxName("", "loop.part.queue"), keys, lane))
	} else {
		p.Add(d.boxTitle("", "loop.part.queue"), flow.Func(d.onMainTrack), space(flow.HeadingH), lane)
	}
	d.notePause(p)
	p.Add(flow.From(layout.OneLine, flow.Sequence(d.counts(false)...)))
	p.Add(flow.Slot(QueuePart, d.v.Controls.Queue), flow.Slot(HeapPart, d.v.Controls.Heap))
	d.link(p, Workqueue)
}

// queueSummary describes the queue beside a heap that needs the room of the sets.
func (d closedParts) queueSummary() {
	p := d.part(countsPart)
	p.Zone = QueuePart
	p.Add(flow.Heading(d.title(QueuePart, "diagram.queue.name")), flow.Lane{List: queueParts(d).queued(), Round: true})
	d.notePause(p)
	if len(d.keys.Processing)+d.keys.Dirty > 0 {
		p.Add(d.counts(true)[1:]...)
	}
	p.Add(flow.Slot(QueuePart, d.v.Controls.Queue))
}

// notePause says why the keys wait, in a view that lacks the track of Get.
func (d closedParts) notePause(p *flow.Part) {
	if d.s.Paused && !d.ended() {
		p.Add(d.text("stage.paused"))
	}
}

// link adds the label that opens a closed box. If both boxes do not fit, it shows the plan of this box alone.
func (d closedParts) link(p *flow.Part, alone string) {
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
func (d closedParts) counts(inline bool) (blocks []flow.Block) {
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
func (d closedParts) adds() flow.Block {
	return d.forSubject("adds", layout.OneLine, d.addsText())
}

func (d closedParts) addsText() *flow.Text {
	if d.v.Adds > 0 {
		perSecond := func(rate float64) string { return draw.Number(int(math.Round(rate))) }
		return d.text("diagram.rates", "n", perSecond(d.v.Adds), "m", perSecond(d.v.Gets))
	}
	if d.hasInformer() { // the text is in its box, so the calls of the user, a worker and the delay heap do not count
		adds := d.s.HandlerAdds()
		if adds.Calls == 0 {
			return &flow.Text{}
		}
		return d.text("diagram.adds", "n", draw.Number(adds.Calls), "m", draw.Number(adds.Keys))
	}
	const mostKeys, shortName = 5, 12 // a name is in bytes
	totals := d.text("diagram.adds", "n", draw.Number(d.keys.Adds), "m", draw.Number(len(d.s.Keys)))
	if len(d.s.Keys) > mostKeys {
		return totals
	}
	var calls []string
	for _, k := range d.s.Keys {
		if len(d.shownWhole(k.ID)) > shortName {
			return totals
		}
		call := "`" + d.say("stage.add", "key", d.label(d.shownWhole(k.ID))) + "`"
		if n := k.Adds - k.ByHeap; n == 1 {
			calls = append(calls, call)
		} else if n > 1 {
			calls = append(calls, call+"\u00a0×"+draw.Number(n))
		}
	}
	if calls == nil {
		return &flow.Text{}
	}
	return &flow.Text{Runs: flow.Rich(strings.Join(calls, "  ")), Inline: true}
}

func (p *painter) summaryFrame(n *layout.Node) {
	p.rect(n.Rect, panelRadius, draw.None, draw.None).ID = "zone:" + QueuePart
}
