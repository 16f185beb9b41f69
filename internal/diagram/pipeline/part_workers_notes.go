package pipeline

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// hasNotes reports whether the diagram says what a worker is doing.
func (d queueParts) hasNotes(worker int) bool {
	runsLive := d.v.Recent && d.Prev == nil // the notes would change too fast to read
	return !runsLive && (worker < MaxSlots || d.names("worker "+d.s.Workers[worker].Name))
}

// eachStatus reports what the first workers are doing, unless their cards show that.
func (d queueParts) eachStatus(hasRows bool, report func(worker int, status string, level layout.Level)) {
	waiting := 0 // workers that are blocked in Get
	for i, w := range d.s.Workers {
		if !d.hasNotes(i) {
			continue
		}
		if status, level := d.workerStatus(w, waiting, hasRows); status != "" {
			report(i, status, level)
		}
		if w.Blocked && !d.isWorking(w) {
			waiting++
		}
	}
}

// statusNote returns a status after its worker's name.
func (d queueParts) statusNote(worker int, status string, level layout.Level) flow.Block {
	name := d.s.Workers[worker].Name
	if d.names("worker " + name) {
		level = layout.Count
	}
	return flow.From(level, &flow.Text{Runs: flow.Rich("*" + d.label(name) + "* " + status), Inline: true})
}

// otherNotes says what the first workers have read, and that the main goroutine waits for them.
func (d queueParts) otherNotes() (notes []flow.Block) {
	const mostReads = 2
	var reads []flow.Block
	for i, w := range d.s.Workers {
		if d.hasNotes(i) && d.isWorking(w) && w.Read && len(reads) < mostReads {
			reads = append(reads, d.read(w))
		}
	}
	notes = append(notes, d.forSubject("read", layout.OneLine, reads...))
	if d.s.Waits {
		main := d.text("diagram.main")
		main.ID = "main"
		main.Inline = true
		notes = append(notes, main)
	}
	return notes
}

// workerStatus returns what a worker's card does not show, or "", and the level from which to say it.
func (d queueParts) workerStatus(w state.Worker, ahead int, hasRow bool) (string, layout.Level) {
	const shortestShown = 100e6 // ns
	k, _ := d.s.Key(w.Key)
	switch {
	case !d.isWorking(w) || d.ended():
		return d.idleStatus(w, ahead), layout.OneLine
	case k.Bits&trace.Processing == 0:
		return d.say("diagram.holds", "key", d.name(w.Key)) + d.say("join.list") + d.say("stage.unseen"), layout.Count
	case d.Now-w.Since >= shortestShown:
		return d.say("diagram.holds.for", "t", draw.Elapsed(d.Now-w.Since)), layout.Plain
	case !hasRow:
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
	t := d.text(key, "worker", d.label(w.Name), "key", d.name(w.ReadKey), "rv", draw.Int(w.ReadRV), "t", draw.Elapsed(w.ReadAt))
	t.Inline = true
	return t
}
