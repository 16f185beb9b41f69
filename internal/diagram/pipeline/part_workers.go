package pipeline

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// workers describes the Reconcile box: what each worker is doing, and what it read from the cache.
func (d *description) workers() {
	p := d.part(WorkersPart)
	d.unused[WorkersPart] = len(d.s.Workers) == 0 && !d.s.Waits
	list := &flow.List{Total: len(d.s.Workers), Unit: "diagram.workers", Beside: d.v.Live == nil}
	var reads []flow.Block
	waiting := 0 // workers that are blocked in Get
	pinnedKeys := d.subjects[WorkersPart] && !strings.Contains(d.Subject, "worker ")
	for i, w := range d.s.Workers {
		c := flow.Card{ID: "base:" + w.Name, Name: draw.Plain(w.Name), Edge: draw.Soft}
		holdsSubject := pinnedKeys && w.Busy && d.isPinned(w.Key)
		c.Pinned = holdsSubject || d.names("worker "+w.Name)
		if i >= sampled && !c.Pinned {
			continue
		}
		if w.Busy && !d.ended() {
			c.Verb = c.Name + ":"
			c.Name = d.fullName(w.Key)
			c.Note = draw.Elapsed(d.Now - w.Since)
			c.Edge = draw.Proc
			if k, _ := d.s.Key(w.Key); k.Bits&trace.Processing == 0 {
				markViolation(&c, d.say("stage.unseen"))
			}
		} else {
			c.Status = unmarked.Replace(d.idleStatus(w, waiting))
		}
		if w.Blocked && !w.Busy {
			waiting++
		}
		if w.Busy && w.Read && len(reads) < 2 {
			reads = append(reads, d.read(w))
		}
		list.Cards = append(list.Cards, c)
	}
	p.Add(d.boxTitle("", "diagram.reconcile"))
	p.Add(d.simulatedMark()...)
	p.Add(d.workerCards(list)...)
	if d.v.Recent && d.Prev == nil {
		reads = nil // while Live runs, they change too fast to read
	}
	p.Add(d.forSubject("read", layout.Compact, reads...))
	if d.s.Waits {
		main := d.text("diagram.main")
		main.ID = "main"
		main.Inline = true
		p.Add(main)
	}
}

// idleStatus says what a worker without a key is doing. ahead is the number of workers that blocked in Get before it.
func (d *description) idleStatus(w state.Worker, ahead int) string {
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
	case d.takable(0) != 0:
		return d.say("stage.worker.away.short")
	}
	return d.say("stage.worker.idle.short")
}

// read says what a worker got from the lister.
func (d *description) read(w state.Worker) *flow.Text {
	key := "diagram.read"
	if w.ReadRV == 0 {
		key = "diagram.read.none"
	}
	t := d.text(key, "worker", d.brief(w.Name), "key", d.name(w.ReadKey), "rv", draw.Int(w.ReadRV), "t", draw.Elapsed(w.ReadAt))
	t.Inline = true
	return t
}

// unmarked removes the marks of a message, because a card's status has one style.
var unmarked = strings.NewReplacer("*", "", "`", "")
