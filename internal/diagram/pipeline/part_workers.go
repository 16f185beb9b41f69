package pipeline

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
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
		p.Add(title, d.busyCount(), flow.Func(d.workersWithCalls))
		p.Add(notes...)
		return
	}
	p.Add(flow.Func(func(f *flow.Flow) {
		const notesW = 230
		c := &d.columns
		w := float64(c.n) * c.pitch
		rightOfSet := d.rightOfSet()
		rightOfColumns := c.beside(0) + rightOfSet
		widest := max(w, float64(c.n)*(d.style.Widest+10))
		if d.v.Plan == FIFO { // it has no sets
			rightOfSet, rightOfColumns, widest = -c.beside(0), 0, w
		}
		f.Ask(w+rightOfColumns+5*d.titleSize(), 0, 0)
		x := f.Room.W - rightOfColumns - w
		calls := d.v.Controls.Worker.Width()
		const mostRows = 2
		fitBelowColumns := x >= d.leftOfTiles() && len(d.s.Workers) <= mostRows
		if calls > 0 && !fitBelowColumns {
			flow.Sequence(title, flow.Func(d.workersWithCalls), flow.Sequence(notes...)).Set(f)
			return
		}
		x = max(min(x, d.leftOfTiles()), x+w-widest) // the columns can grow for their names
		needed := notesW + calls
		if d.hasLiveSlots() {
			needed = settingsW
		}
		left, below := []flow.Block{space(d.m.pad.Top - 2), title}, notes
		if x > needed {
			left, below = append(left, notes...), nil
		}
		tiles := flow.Column{W: f.Room.W - rightOfSet, Blocks: []flow.Block{flow.Func(d.workerTiles)}}
		f.Columns(flow.Column{W: x - 2 - calls, Blocks: left}, tiles)
		flow.Sequence(below...).Set(f)
	}))
}

// leftOfTiles returns the width that the Reconcile box's title and a worker's buttons need beside the tiles, px.
func (d queueParts) leftOfTiles() float64 { return 5*d.titleSize() + d.v.Controls.Worker.Width() }

// rightOfSet returns how much farther the Reconcile box's contents reach than those of the processing set, px.
func (d queueParts) rightOfSet() float64 { return d.columns.exit + d.m.box.Right - d.m.pad.Right }

// isWorking reports whether a worker is busy with a key. A program's worker can call Get again before Done, and it
// then only waits.
func (d queueParts) isWorking(w state.Worker) bool {
	hasMovedOn := d.v.HoldsSeveral && (w.Blocked || w.Over)
	return w.Busy && !hasMovedOn
}

func (d queueParts) busyCount() flow.Block {
	busy := 0
	for i := range d.s.Workers {
		if d.isWorking(d.s.Workers[i]) {
			busy++
		}
	}
	count := d.text("diagram.busy", "n", draw.Number(len(d.s.Workers)), "busy", draw.Number(busy))
	count.ID = flow.MorePrefix + ProcessingPart
	count.Inline = true
	return count
}

// The width of the widest worker's card, and the distance between two cards, px.
const widestTile, tileGap = 84, 4

// workerTiles draws each worker's card below its column, in a room that ends where the processing set does. A
// worker with buttons has its own row, so that they can stand beside it.
func (d queueParts) workerTiles(f *flow.Flow) {
	h, rows, calls := 26.0, 1, d.v.Controls.Worker.Width()
	if calls > 0 {
		h, rows = flow.ButtonH, max(1, len(d.s.Workers))
	} else if d.v.roomy() {
		h = 40
	}
	rowH := h + flow.ButtonGap
	f.Figure(float64(rows-1)*rowH+h, func(c *draw.Canvas, r layout.Rect) {
		for i, w := range d.s.Workers {
			x, room := d.columns.span(r.Right(), i)
			at := point(x, r.Y+float64(min(i, rows-1))*rowH+h/2)
			besideTitle := max(2*(x-r.X-d.leftOfTiles()), d.m.token+10) - tileGap
			tile := layout.Around(at, min(room-tileGap, widestTile, besideTitle), h)
			d.workerCard(f, w, tile)
			f.Stops = append(f.Stops, flow.Stop{Place: WorkerSlot + w.Name, At: point(at.X, tile.Y)})
			if calls > 0 {
				flow.PaintSlot(c, WorkerSlot+w.Name, layout.Rect{X: tile.X - flow.ButtonGap - calls, Y: tile.Y, W: calls, H: h})
			}
		}
	})
}

// workersWithCalls draws the cards of the workers that have buttons, if they cannot stand below their columns.
func (d queueParts) workersWithCalls(f *flow.Flow) {
	const cardW = 44
	buttons := d.v.Controls.Worker
	for i := 0; buttons.Len() > 0 && i < min(len(d.s.Workers), MaxSlots); i++ {
		w, h := buttons.Size(f.Room.W - cardW - flow.ButtonGap)
		r := f.Place(cardW+flow.ButtonGap+w, h+flow.ButtonGap)
		if worker := d.s.Workers[i]; f.Canvas != nil {
			d.workerCard(f, worker, layout.Rect{X: r.Right() - cardW, Y: r.Y, W: cardW, H: flow.ButtonH})
			flow.PaintSlot(f.Canvas, WorkerSlot+worker.Name, layout.Rect{X: r.X, Y: r.Y, W: w, H: h})
		}
	}
}

// workerCard draws a worker, with the part of its reconcile that is over.
func (d queueParts) workerCard(f *flow.Flow, w state.Worker, r layout.Rect) {
	card := diagram.WorkerCard{Rect: r, Name: d.workerName(w, r.W-2), TextSize: f.Style.Size}
	f.Canvas.As("base:"+w.Name, func() {
		card.Paint(f.Canvas)
		if !d.isWorking(w) || d.ended() {
			return
		}
		share := diagram.UnknownProgress
		if length := d.reconcileEnd(w) - w.Since; length > 0 {
			share = float64(d.Now-w.Since) / float64(length)
		}
		diagram.PaintProgress(f.Canvas, card.Bar(), d.queueDot(w.Key).Ink, share)
	})
}

func (d queueParts) workerName(w state.Worker, room float64) string {
	return d.style.Names.Fit(draw.Bold(draw.Plain(w.Name)), d.style.Size, room)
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

// workerNotes says what the first workers are doing, if their tiles do not, and what they read.
func (d queueParts) workerNotes() (notes []flow.Block) {
	const mostReads = 2
	var reads []flow.Block
	waiting := 0                            // workers that are blocked in Get
	runsLive := d.v.Recent && d.Prev == nil // the notes would change too fast to read
	for i, w := range d.s.Workers {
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
		if w.Blocked && !d.isWorking(w) {
			waiting++
		}
		if d.isWorking(w) && w.Read && len(reads) < mostReads {
			reads = append(reads, d.read(w))
		}
	}
	return append(notes, d.forSubject("read", layout.OneLine, reads...))
}

// workerStatus returns what a worker's tile does not show, or "", and the level from which to say it.
func (d queueParts) workerStatus(w state.Worker, ahead int) (string, layout.Level) {
	const shortestShown = 100e6 // ns
	k, _ := d.s.Key(w.Key)
	switch {
	case !d.isWorking(w) || d.ended():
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
