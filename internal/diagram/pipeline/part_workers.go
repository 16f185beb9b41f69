package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// workers describes the Reconcile box: a tile with a progress bar under each worker's column, and beside the
// tiles what the workers wait for or have read.
func (d queueParts) workers() {
	p := d.part(WorkersPart)
	d.unused[WorkersPart] = len(d.s.Workers) == 0 && !d.s.Waits
	title := d.boxTitle("", "diagram.reconcile")
	notes := slices.Concat(d.simulatedMark(), d.workerNotes())
	if d.s.Waits {
		main := d.text("diagram.main")
		main.ID = "main"
		main.Inline = true
		notes = append(notes, main)
	}
	if d.columns.n == 0 {
		p.Add(title, d.busyCount())
		p.Add(notes...)
		return
	}
	tiles := flow.Func(d.workerTiles)
	p.Add(flow.Func(func(f *flow.Flow) {
		const notesW = 230
		w := float64(d.columns.n) * d.columns.pitch
		rightOfColumns := d.columns.titleW + d.m.gutter + d.m.box.Right - d.m.pad.Right
		if d.v.Plan == FIFO {
			rightOfColumns = 0
		}
		f.Ask(w+rightOfColumns+5*d.titleSize(), 0, 0)
		x := f.Room.W - rightOfColumns - w
		left, below := []flow.Block{space(d.m.pad.Top - 2), title}, notes
		needed := max(notesW, float64(min(len(d.s.Workers), MaxSlots)/2)*(d.v.Controls.Worker.Width()+workerCardW+24))
		if d.hasLiveSlots() {
			needed = settingsW
		}
		if x > needed {
			left, below = append(left, notes...), nil
		}
		f.Columns(flow.Column{W: x - 2, Blocks: left}, flow.Column{X: x, W: w, Blocks: []flow.Block{tiles}})
		flow.Sequence(below...).Set(f)
	}))
}

func (d queueParts) busyCount() flow.Block {
	busy := 0
	for i := range d.s.Workers {
		if d.s.Workers[i].Busy {
			busy++
		}
	}
	count := d.text("diagram.busy", "n", draw.Number(len(d.s.Workers)), "busy", draw.Number(busy))
	count.ID = flow.MorePrefix + ProcessingPart
	count.Inline = true
	return count
}

// workerTiles draws each worker's name, and a bar in the colour of its key.
func (d queueParts) workerTiles(f *flow.Flow) {
	h, inset := 26.0, 3.0
	if d.v.roomy() {
		h, inset = 40, 7
	}
	f.Figure(h, func(c *draw.Canvas, r layout.Rect) {
		for i, w := range d.s.Workers {
			tile := layout.Rect{X: r.X + float64(i)*d.columns.pitch + 2, Y: r.Y, W: d.columns.pitch - 4, H: h}
			bar := layout.Rect{X: tile.X + inset, Y: tile.Bottom() - inset - 6, W: tile.W - 2*inset, H: 6}
			c.As("base:"+w.Name, func() {
				isBusy := w.Busy && !d.ended()
				if frame := c.Box(tile.X, tile.Y, tile.W, tile.H, panelRadius, draw.Plate, draw.Soft, 1.25); isBusy {
					frame.Stroke = d.queueDot(w.Key).Ink
					frame.StrokeWidth = 2
				}
				d.workerName(f, w, layout.Point{X: tile.Centre().X, Y: bar.Y - inset})
				c.Box(bar.X, bar.Y, bar.W, bar.H, bar.H/2, draw.Body, draw.None, 0)
				if isBusy {
					d.progressBar(c, w, bar)
				}
			})
		}
	})
}

func (d queueParts) workerName(f *flow.Flow, w state.Worker, at layout.Point) {
	name := d.style.Names.Fit(draw.Bold(draw.Plain(w.Name)), f.Style.Size, d.columns.pitch-6)
	f.Canvas.Words(at.X, at.Y, f.Style.Size, draw.Middle, draw.Text, draw.Bold(name))
}

// progressBar fills the part of a reconcile that is over. If the trace does not give its length, the bar is striped.
func (d queueParts) progressBar(c *draw.Canvas, w state.Worker, r layout.Rect) {
	bar := c.Box(r.X, r.Y, r.W, r.H, r.H/2, draw.None, draw.None, 0)
	ink := d.queueDot(w.Key).Ink
	if length := d.reconcileEnd(w) - w.Since; length > 0 {
		bar.W = max(r.H, r.W*min(1, float64(d.Now-w.Since)/float64(length)))
		bar.Fill = ink
		return
	}
	bar.Hatch = ink
	bar.HatchPitch = 6
	bar.HatchWidth = 4
}

// reconcileEnd returns when a worker calls Done, ns, or 0 if the next events do not say.
func (d queueParts) reconcileEnd(w state.Worker) int64 {
	const lookAhead = 512
	rec := d.s.Recorder()
	if d.v.Live != nil || d.s.Seq < rec.Oldest() {
		return 0
	}
	for seq := d.s.Seq + 1; seq <= min(rec.Len(), d.s.Seq+lookAhead); seq++ {
		e := rec.Event(seq)
		if e.Op == trace.Restart || e.Op == trace.QueueGet && e.Actor == w.Actor {
			break
		}
		if e.Op == trace.QueueDone && e.Key == w.Key && e.Actor == w.Actor {
			return e.At
		}
	}
	return 0
}

// workerCardW is the width of a worker's name beside its buttons, px.
const workerCardW = 36

// workerNotes says what the first workers are doing, if their tiles do not, and what they read.
func (d queueParts) workerNotes() (notes []flow.Block) {
	const mostReads = 2
	var slots, reads []flow.Block
	waiting := 0                            // workers that are blocked in Get
	runsLive := d.v.Recent && d.Prev == nil // the notes would change too fast to read
	for i, w := range d.s.Workers {
		if buttons := d.v.Controls.Worker; buttons.Len() > 0 && i < MaxSlots {
			card := flow.Card{Name: draw.Plain(w.Name), Edge: draw.Soft}
			slots = append(slots, flow.CardWithSlot(card, workerCardW, "", WorkerSlot+w.Name, buttons))
		}
		isNamed := d.names("worker " + w.Name)
		if runsLive || i >= MaxSlots && !isNamed {
			continue
		}
		if status, level := d.workerStatus(w, waiting); status != "" {
			if isNamed {
				level = layout.Count
			}
			notes = append(notes, flow.From(level, &flow.Text{Runs: flow.Rich("*" + d.brief(w.Name) + "* " + status), Inline: true}))
		}
		if w.Blocked && !w.Busy {
			waiting++
		}
		if w.Busy && w.Read && len(reads) < mostReads {
			reads = append(reads, d.read(w))
		}
	}
	return append(append(slots, notes...), d.forSubject("read", layout.OneLine, reads...))
}

// workerStatus returns what a worker's tile does not show, or "", and the level from which to say it.
func (d queueParts) workerStatus(w state.Worker, ahead int) (string, layout.Level) {
	const shortestShown = 100e6 // ns
	k, _ := d.s.Key(w.Key)
	switch {
	case !w.Busy || d.ended():
		return d.idleStatus(w, ahead), layout.OneLine
	case k.Bits&trace.Processing == 0:
		return d.say("diagram.holds", "key", d.name(w.Key)) + d.say("join.list") + d.say("stage.unseen"), layout.Count
	case d.Now-w.Since >= shortestShown:
		return d.say("diagram.holds.for", "t", draw.Elapsed(d.Now-w.Since)), layout.Plain
	case d.v.Plan == FIFO || d.columns.n == 0:
		return d.say("diagram.holds", "key", d.name(w.Key)), layout.Compact
	}
	return "", layout.Count
}

// idleStatus says what a worker without a key is doing. ahead is the number of workers that blocked in Get before it.
func (d queueParts) idleStatus(w state.Worker, ahead int) string {
	switch {
	case d.ended():
		return d.say("stage.worker.ended.short")
	case w.Back > d.Now:
		return d.say("stage.worker.back", "t", draw.Due(w.Back-d.Now))
	case w.Quit():
		return d.say("stage.worker.quit")
	case w.Over:
		return d.say("stage.worker.over")
	case w.Blocked && d.takable(ahead) != 0:
		return d.say("stage.worker.woken", "key", d.name(d.takable(ahead)))
	case w.Blocked:
		return d.say("stage.worker.blocked")
	}
	return ""
}

// read says what a worker got from the lister.
func (d queueParts) read(w state.Worker) *flow.Text {
	key := "diagram.read"
	if w.ReadRV == 0 {
		key = "diagram.read.none"
	}
	t := d.text(key, "worker", d.brief(w.Name), "key", d.name(w.ReadKey), "rv", draw.Int(w.ReadRV), "t", draw.Elapsed(w.ReadAt))
	t.Inline = true
	return t
}
