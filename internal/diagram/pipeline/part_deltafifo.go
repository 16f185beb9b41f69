package pipeline

import (
	"math"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// deltaTable draws a DeltaFIFO's queue of keys beside its items. An arrow leads from each key to its deltas.
type deltaTable struct {
	*description
	rows         flow.Group
	keyW         float64 // of the widest key's card
	queue, items *flow.Text
}

// pointerW is the room between a key and its deltas, px.
const pointerW = 12

// deltasByKey describes a DeltaFIFO. ids counts the IDs that are in use.
func (d *description) deltasByKey(ids map[string]int) flow.Block {
	all := d.s.FIFO.Trays
	t := &deltaTable{description: d, queue: d.text("diagram.fifo.queue"), items: d.title("", "diagram.fifo.items")}
	t.items.Inline = true
	t.rows = flow.Group{Total: len(all), Unit: "diagram.keys"}
	find := func(key trace.ID) int {
		return slices.IndexFunc(all, func(t state.Tray) bool { return t.Key == key })
	}
	for _, i := range d.sample(len(all), find) {
		deltas := d.deltas(all[i].Deltas, ids)
		deltas.Beside = true
		for j := range deltas.Cards { // the row names the key
			c := &deltas.Cards[j]
			c.Name = c.Version
			c.Version = ""
		}
		key := t.key(draw.Number(i+1)+".", d.fullName(all[i].Key))
		t.rows.Rows = append(t.rows.Rows, flow.Row{Block: flow.Named("", key, deltas), Pinned: d.isPinned(all[i].Key)})
	}
	return t
}

// hasColumns reports whether the keys leave enough room for deltas beside them.
func (t *deltaTable) hasColumns(f *flow.Flow) bool { return f.HasRoomBeside(t.keyW + pointerW) }

// Set places the names of the two columns, and the rows.
func (t *deltaTable) Set(f *flow.Flow) {
	f.AskRoomBeside(t.keyW + pointerW)
	flow.Essential(flow.Func(t.header)).Set(f)
	t.rows.Set(f)
}

func (t *deltaTable) header(f *flow.Flow) {
	if !t.hasColumns(f) {
		t.text("diagram.fifo.columns").Set(f)
		return
	}
	f.Break()
	t.queue.MinW = t.keyW + pointerW
	t.queue.Set(f)
	t.items.Set(f)
}

// key returns the start of a row: a card with an arrow or, for a long name, a label above the deltas.
func (t *deltaTable) key(position, name string) flow.Block {
	const padding = 14
	label := &flow.Text{Runs: []draw.Run{draw.Bold(position + "\u00a0" + name)}}
	t.keyW = max(t.keyW, math.Ceil(draw.Width(label.Runs, t.style.Size))+padding)
	return flow.Func(func(f *flow.Flow) {
		if !t.hasColumns(f) {
			f.Break()
			label.Set(f)
			return
		}
		r := f.Place(t.keyW+pointerW, flow.CardH)
		if c := f.Canvas; c != nil {
			y, tip := r.Centre().Y, r.Right()+6
			r.W = t.keyW
			face := new(flow.Card).PaintFrame(c, r)
			c.Words(face.X+6, y+t.style.Size*0.3, t.style.Size, draw.Start, draw.Text, label.Runs...)
			c.Line(r.Right(), y, tip, y, draw.Neutral, 1.5)
			c.Arrow(tip, y, draw.Right, draw.Neutral, 5).StrokeWidth = 1.5
		}
	})
}

// deduplicated says which of two deletions dedupDeltas last kept in this step.
func (d *description) deduplicated(p *flow.Part) {
	for _, e := range slices.Backward(d.events) {
		if e.Op != trace.FIFOPush || !e.Replaces() {
			continue
		}
		message := "stage.fifo.dedup"
		if e.Unknown() {
			message = "stage.fifo.dedup.tombstone"
		}
		p.Add(flow.From(layout.Compact, d.text(message, "key", d.name(e.Key), "rv", draw.Int(e.RV()))))
		return
	}
}

// syncFields shows HasSynced and the two fields that it reads.
func (d *description) syncFields() []flow.Block {
	fifo := &d.s.FIFO
	synced := strconv.FormatBool(fifo.Synced)
	if fifo.Busy {
		synced = d.say("stage.fifo.waits")
	}
	field := func(name, value string) flow.Block {
		return &flow.Text{Runs: append(rich("`"+name+"`  "), draw.Bold(value))}
	}
	return []flow.Block{
		field("populated", strconv.FormatBool(fifo.Populated)),
		field("initialPopulationCount", draw.Int(fifo.Left)),
		field("HasSynced", synced),
	}
}
