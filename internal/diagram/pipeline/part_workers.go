package pipeline

import (
	"math"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// cardH returns the height of a worker's card, px.
func (d queueParts) cardH() float64 {
	if d.v.roomy() && d.m.token > flow.ButtonH && d.v.Controls.Worker.Len() == 0 {
		return 36
	}
	return flow.ButtonH
}

// cardW returns the width of a card that holds the name of any worker, px.
func (d queueParts) cardW() float64 {
	w := d.cardH() * 1.5
	if d.v.narrow() || d.v.Controls.Worker.Len() > 0 {
		w = d.cardH() + 8
	}
	for i := range d.s.Workers {
		w = max(w, draw.TextWidth(d.label(d.s.Workers[i].Name), d.style.Size, true, false)+6)
	}
	return math.Ceil(w)
}

// workers describes the Reconcile box beside the processing set. Each row has a worker's card, its buttons, and what
// it is doing. Longer notes follow below the boxes.
func (d queueParts) workers() {
	const longestBeside = 190 // px
	d.unused[WorkersPart] = len(d.s.Workers) == 0
	hasRoomBeside := !d.v.narrow() && d.v.Plan != All && d.v.Plan != OnlySets && !d.showsCluster() && d.v.Live == nil
	beside, below := map[int]*flow.Text{}, d.simulatedMark()
	d.eachStatus(true, func(worker int, status string, level layout.Level) {
		runs := flow.Rich(status)
		if hasRoomBeside && draw.Width(runs, d.style.Size) <= longestBeside {
			beside[worker] = &flow.Text{Runs: runs}
		} else {
			below = append(below, d.statusNote(worker, status, level))
		}
	})
	if len(d.s.Workers) > MaxSlots+1 { // some can lack a row
		below = append(below, flow.From(layout.OneLine, d.busyCount()))
	}
	if d.v.Plan != OnlySets {
		d.part(notesPart).Add(append(below, d.otherNotes()...)...)
	}
	title, cardW, calls := d.boxName("", "diagram.reconcile"), d.cardW(), d.v.Controls.Worker.Width()
	usedW := cardW
	if calls > 0 {
		usedW += flow.ButtonGap + calls
	}
	d.part(WorkersPart).Add(flow.Func(func(f *flow.Flow) {
		const noteGap = 8
		f.Ask(usedW, 0, 0)
		for _, note := range beside {
			f.Ask(usedW+noteGap+note.Width(f), 0, 0)
		}
		if d.v.Plan != OnlySets {
			d.reconcileTitle(f, title)
		}
		for row := 0; f.Canvas != nil && row < len(d.rows); row++ {
			r := layout.Rect{X: f.Room.X, Y: d.sets.RowY(row) - d.cardH()/2, W: cardW, H: d.cardH()}
			if f.Room.W < usedW+cardW { // nothing else stands in the rows
				r.X += math.Floor((f.Room.W - usedW) / 2)
			}
			d.putWorker(f, row, r)
			room := f.Room.Inset(layout.Insets{Left: r.X - f.Room.X + usedW + noteGap})
			if note := beside[d.rows[row]]; note != nil && note.Width(f) <= room.W {
				room.Y = r.Centre().Y - flow.LineH/2
				note.Line(f, room, draw.Start)
			}
		}
	}))
}

// reconcileTitle writes the title of the box. On a phone, long names can need its room.
func (d queueParts) reconcileTitle(f *flow.Flow, title *flow.Text) {
	if f.Ask(0, title.Width(f), 0); !d.v.narrow() {
		f.Ask(title.Width(f), 0, 0)
	}
	if title.Width(f) <= f.Room.W {
		flow.Named(diagram.BoxMark, title).Set(f)
	}
}

// putWorker draws the card and keeps the slot of a row.
func (d queueParts) putWorker(f *flow.Flow, row int, r layout.Rect) {
	i := d.rows[row]
	others := len(d.s.Workers)
	for _, shown := range d.rows {
		if shown != crowdRow && shown < len(d.s.Workers) {
			others--
		}
	}
	switch {
	case i == crowdRow && others > 0:
		count := draw.Run{Text: "+" + draw.Number(others), Bold: true, Ink: draw.Text2}
		f.Canvas.Words(r.Centre().X, r.Centre().Y+4, f.Style.Size, draw.Middle, draw.Text, count).ID = flow.MorePrefix + ProcessingPart
	case i != crowdRow && i < len(d.s.Workers):
		d.workerCard(f, d.s.Workers[i], r, i < MaxSlots)
	default: // no worker has its key
		return
	}
	f.Canvas.Line(d.sets.GetX(), r.Centre().Y, r.X, r.Centre().Y, draw.Soft, 1.5).Part = diagram.TrackMark
}

func (p *painter) workersFrame(n *layout.Node) {
	if p.v.Plan != OnlySets {
		p.box(n.Rect, flow.ReconcileBox)
	}
}

// workerList describes the Reconcile box of a diagram without the sets, in which the cards follow each other.
func (d queueParts) workerList() {
	const mostCards = 8
	p := d.part(workerListPart)
	d.unused[workerListPart] = len(d.s.Workers) == 0 && !d.s.Waits
	p.Add(flow.AtMost(layout.Plain), d.boxTitle("", "diagram.reconcile"))
	if len(d.s.Workers) > mostCards {
		p.Add(d.busyCount())
	}
	cardW, calls := d.cardW(), d.v.Controls.Worker.Width()
	p.Add(flow.Func(func(f *flow.Flow) {
		shown := d.s.Workers
		if len(shown) > mostCards && calls == 0 {
			shown = nil
		}
		for i, w := range shown[:min(len(shown), mostCards)] {
			width := cardW
			if calls > 0 && i < MaxSlots { // the buttons must be nearer to their own card than to the next
				width += calls + 4*flow.ButtonGap
			}
			f.Ask(width, 0, 0)
			if r := f.Place(width, flow.ButtonH+2); f.Canvas != nil {
				d.workerCard(f, w, layout.Rect{X: r.X, Y: r.Y, W: cardW, H: flow.ButtonH}, i < MaxSlots)
			}
		}
	}))
	p.Add(d.simulatedMark()...)
	d.eachStatus(false, func(worker int, status string, level layout.Level) { p.Add(d.statusNote(worker, status, level)) })
	p.Add(d.otherNotes()...)
}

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

// workerCard draws a worker, with the part of its reconcile that is over. Its buttons follow it.
func (d queueParts) workerCard(f *flow.Flow, w state.Worker, r layout.Rect, hasButtons bool) {
	if calls := d.v.Controls.Worker.Width(); hasButtons && calls > 0 {
		flow.PaintSlot(f.Canvas, WorkerSlot+w.Name, layout.Rect{X: r.Right() + flow.ButtonGap, Y: r.Y, W: calls, H: r.H})
	}
	card := diagram.WorkerCard{Rect: r, Name: d.label(w.Name), TextSize: f.Style.Size}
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
