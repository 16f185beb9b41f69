package replay

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Condition says why the picture cannot be taken at face value. The frame says so too.
type Condition int

// The conditions.
const (
	Exact     Condition = iota
	Gap                 // events are missing, or were a moment ago
	CutOff              // the end of a file that was cut off
	Restarted           // a moment ago
	Stopped             // the queue is shut down, or the process has crashed
	NoQueue             // no workqueue was recorded
	Direct              // a test calls Reconcile without a queue
	Ended               // the last event of a process whose queue was not shut down
	Panicked            // like Ended, just after a panic
	NoKeyYet            // like NoQueue, in a program that is still running; a queue is recorded from its first key
)

// notices has the messages that the frame shows.
var notices = [...]string{
	Gap: "gap", CutOff: "cut-off", Restarted: "restarted", Stopped: "stopped", NoQueue: "no-queue", Direct: "direct", Ended: "ended", Panicked: "panicked",
	NoKeyYet: "no-key-yet",
}

// facts is what a player needs to know of a recording, and the analysis does not keep.
type facts struct {
	last         analysis.Seq
	breaks       []analysis.Seq         // gaps, crashes, restarts and shutdowns
	unlisted     []analysis.WatchOutage // of informers that have never synced
	isSynced     map[trace.ComponentID]bool
	isOutageEdge map[analysis.Seq]bool

	ending   Condition    // Ended or Panicked
	endingOf analysis.Seq // the last event when ending was found
}

// endingIn returns how a process ends that was not shut down. It searches the recording only once.
func (f *facts) endingIn(a *analysis.Analysis) Condition {
	if f.ending == Exact || f.endingOf != f.last {
		f.ending, f.endingOf = Ended, f.last
		if reconcile, call := a.FinalPanic(); reconcile != 0 || call != 0 {
			f.ending = Panicked
		}
	}
	return f.ending
}

func (f *facts) update(a *analysis.Analysis) {
	if f.isSynced == nil {
		f.isSynced, f.isOutageEdge = map[trace.ComponentID]bool{}, map[analysis.Seq]bool{}
	}
	for e := a.Event(f.last + 1); e.Seq != 0; e = a.Event(f.last + 1) {
		f.last++
		switch e.Op {
		case trace.Gap, trace.Crash, trace.Restart, trace.QueueShut:
			f.breaks = append(f.breaks, f.last)
		case trace.ReflError, trace.ReflListed, trace.ReflWatchUp, trace.FIFOSynced, trace.FIFOReplace, trace.Snapshot:
			f.noteList(a, &e)
		}
	}
	for _, o := range slices.Concat(a.WatchOutages, f.unlisted) {
		f.isOutageEdge[o.From], f.isOutageEdge[o.To] = true, true
	}
}

// noteList notes that an informer's first list has failed or succeeded.
func (f *facts) noteList(a *analysis.Analysis, e *trace.Event) {
	id := a.Rec.ComponentOf(e.Part)
	open := slices.IndexFunc(f.unlisted, func(o analysis.WatchOutage) bool { return o.Informer == id && o.To == 0 })
	switch {
	case e.Op == trace.Snapshot: // the first list may be in an earlier segment
		f.isSynced[id] = true
	case e.Op.Group() == trace.GroupFIFO:
		if f.isSynced[id] = true; open >= 0 {
			f.unlisted[open].To = f.last
		}
	case open < 0 && !f.isSynced[id] && reportsWatchError(a, e):
		f.unlisted = append(f.unlisted, analysis.WatchOutage{Informer: id, From: f.last})
	}
}

// failingWatches returns the informers that get no events at the moment.
func (p *Player) failingWatches() (informers []trace.ComponentID) {
	for _, all := range [...][]analysis.WatchOutage{p.src.Analysis.WatchOutages, p.facts.unlisted} {
		for _, o := range all {
			if o.From <= p.seq && (o.To == 0 || o.To > p.seq) {
				informers = append(informers, o.Informer)
			}
		}
	}
	return informers
}

// noticeTime is how much playing time a gap or a restart stays on the screen.
const noticeTime = 3 * time.Second

// Condition returns the condition at the time that is shown.
func (p *Player) Condition() Condition {
	a, s := p.src.Analysis, p.cast
	switch {
	case s.controller == 0 && p.isLive:
		return NoKeyYet
	case s.controller == 0:
		return NoQueue
	case !s.hasQueue():
		return Direct
	case p.src.IsCutOff && p.seq >= p.facts.last:
		return CutOff
	case len(a.Gaps) > 0 && p.isInGap():
		return Gap
	case p.played < p.noticeUntil:
		return p.notice
	case s.begins > 0 && p.seq == s.begins:
		return Restarted
	}
	end, _ := slices.BinarySearch(p.facts.breaks, p.seq+1)
	for _, seq := range slices.Backward(p.facts.breaks[:end]) {
		switch c := p.conditionAfter(seq); {
		case c == Stopped, c == Restarted && seq == p.seq:
			return c
		case c == Restarted:
			return Exact
		}
	}
	isWholeProcess := a.Recorded() && !a.Rec.Process.Cut
	if isWholeProcess && !p.isLive && p.seq >= p.facts.last {
		return p.facts.endingIn(a)
	}
	return Exact
}

// isQueuePaused reports whether the program has paused its queue. That is no Condition, because the picture is exact.
func (p *Player) isQueuePaused() bool { return p.src.Analysis.PausedAt(p.cast.controller, p.seq) }

// conditionAfter returns what an event means for the controller, or Exact.
func (p *Player) conditionAfter(seq analysis.Seq) Condition {
	e := p.src.Analysis.Event(seq)
	switch part := p.src.Analysis.Rec.ComponentOf(e.Part); {
	case !p.cast.draws(part):
	case e.Op == trace.Gap:
		return Gap
	case e.Op == trace.Restart:
		return Restarted
	case e.Op == trace.Crash, e.Op == trace.QueueShut && part == p.cast.queue:
		return Stopped
	}
	return Exact
}

// isInGap reports whether events are missing at this time, or the queue has not been restated since they were. A gap's
// event has the time at which the recording resumed.
func (p *Player) isInGap() bool {
	for _, gap := range p.src.Analysis.Gaps {
		isInside := gap.Seq > p.seq && p.now > p.timeOf(gap.Seq-1)
		if (isInside || gap.Seq == p.seq) && p.conditionAfter(gap.Seq) == Gap {
			return true
		}
	}
	return !p.src.System.Complete(p.cast.queue, uint64(p.seq))
}
