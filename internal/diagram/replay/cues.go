package replay

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// cue is an event that concerns the graph.
type cue struct {
	running.Cue
	move move
}

// move is the kind of trip that the clock must allow for.
type move int

const (
	noMove move = iota
	watchMove
	addMove
	dueMove
	getMove
	writeMove
	doneMove
	delayMove
	noticeMove
)

func (c *cue) queueKey() trace.ID { return cmp.Or(c.Holder, c.Key) }

// enters reports whether the cue makes its key dirty.
func (c *cue) enters() bool {
	isAdd := c.Op == trace.QueueAdd || c.Op == trace.QueueFetch
	return isAdd && !c.Reloads && c.Before&trace.Dirty == 0
}

// isStep reports whether Step stops at an event. The end of a delay is one step with its Add.
func (s *cast) isStep(seq analysis.Seq) bool {
	c, ok := s.cueOf(seq)
	hasTrip := c.move != noMove && c.move != dueMove
	changesPicture := hasTrip || c.Origin == running.FromDelay || c.Verdict != ""
	return ok && changesPicture
}

// cueOf returns the cue of an event, if the event concerns the controller.
func (s *cast) cueOf(seq analysis.Seq) (c cue, ok bool) {
	c.Event = s.a.Event(seq)
	part := s.a.Rec.ComponentOf(c.Part)
	group, informer := c.Op.Group(), s.informer(part)
	switch {
	case c.Op == trace.Gap, c.Op == trace.Restart, c.Op == trace.Crash:
		c.Reloads, c.move = true, noticeMove
		ok = s.draws(part)
	case c.Op == trace.Snapshot, c.Flag&trace.Restated != 0:
		c.Reloads = true
		ok = s.draws(part) && s.repairs(seq)
	case c.Op == trace.WriteSend, c.Op == trace.WriteDone:
		ok = s.describeWrite(&c)
	case group == trace.GroupQueue && part == s.queue, group == trace.GroupHeap && part == s.delays:
		ok = s.hasQueue() && s.describeQueue(&c)
	case informer != nil:
		c.Informer = part
		ok = s.describeInformer(&c, informer)
	}
	return c, ok
}

// repairs reports whether a snapshot can change the state, because events were lost before it.
func (s *cast) repairs(seq analysis.Seq) bool { return len(s.a.Gaps) > 0 && s.a.Gaps[0].Seq <= seq }

func (s *cast) describeQueue(c *cue) bool {
	switch c.Op {
	case trace.QueueShut, trace.QueuePause, trace.QueueResume:
		c.move = noticeMove
		return true
	case trace.QueueAdd, trace.QueueFetch, trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored:
		s.describeRequest(c)
	case trace.QueueGet:
		c.move = getMove
	case trace.QueueDone, trace.QueueStray:
		c.move = doneMove
	case trace.HeapDue:
		c.move = dueMove
	case trace.QueueRaise:
	default:
		return false
	}
	c.Identity = s.Key(c.Key)
	return true
}

func (s *cast) describeRequest(c *cue) {
	a, isDelay := s.a, c.Op.Group() == trace.GroupHeap
	key := a.KeyOf(s.controller, c.Key)
	cause := s.requestAt(key, analysis.Seq(c.Seq), isDelay)
	c.move = addMove
	switch {
	case !isDelay && (cause.Due != 0 || a.Event(analysis.Seq(c.Seq-1)).Op == trace.HeapDue):
		c.Origin, c.move = running.FromDelay, noMove
	case cause.Call != 0:
		c.Origin, c.Informer = running.FromHandler, a.Rec.ComponentOf(a.Calls[cause.Call].Listener)
	case isDelay && a.Reconciles[cause.From].Key == key:
		c.Origin, c.move = running.FromWorker, delayMove
	}
}

// requestAt returns the request that an event makes ready or delays. It is empty if it is unknown.
func (s *cast) requestAt(key analysis.KeyID, seq analysis.Seq, isDelay bool) *analysis.Cause {
	const searched = 32
	a, all := s.a, s.a.Keys[key].Causes
	call := analysis.Seq(a.Rec.CauseOf(uint64(seq)))
	end := sort.Search(len(all), func(i int) bool { return a.Causes[all[i]].Seq > seq })
	for _, id := range slices.Backward(all[max(0, end-searched):end]) {
		cause := &a.Causes[id]
		isItsCall := cause.Seq == call || cause.Seq == seq
		if cause.Ready == seq || isDelay && isItsCall {
			return cause
		}
	}
	return &a.Causes[0]
}

// rowAt returns the index of the row of a table that an event has made, or 0.
func rowAt[T any](table []T, seq uint64, seqOf func(*T) analysis.Seq) int {
	i := sort.Search(len(table), func(i int) bool { return uint64(seqOf(&table[i])) >= seq })
	if i == len(table) || uint64(seqOf(&table[i])) != seq {
		return 0
	}
	return i
}

func (s *cast) describeInformer(c *cue, inf *informer) bool {
	switch c.Op {
	case trace.FIFOReplace:
		if c.IsQuiet = c.B == 0; !c.IsQuiet {
			c.move = watchMove
		}
	case trace.StorePut, trace.StoreDel:
		s.describeChange(c, inf)
	case trace.IndexDeclare:
		c.IsQuiet, c.Text = true, s.a.Rec.Text(c.Val)
	case trace.IndexAdd, trace.IndexDel:
		c.IsQuiet, c.Text, c.Identity = true, s.a.Rec.Text(c.Val), s.Object(inf.ID, c.Key, 0)
	case trace.NoteTake:
		return slices.Contains(inf.listeners, c.Part) && s.describeCall(c)
	default:
		return s.facts.isOutageEdge[analysis.Seq(c.Seq)]
	}
	return true
}

func (s *cast) describeChange(c *cue, inf *informer) {
	a := s.a
	id := analysis.ChangeID(rowAt(a.Changes, c.Seq, func(c *analysis.Change) analysis.Seq { return c.Seq }))
	change := &a.Changes[id]
	c.Identity = s.Object(inf.ID, c.Key, cmp.Or(c.Val, change.Value))
	if c.IsQuiet = id == 0 || change.Initial; c.IsQuiet {
		return
	}
	if w, confidence := a.Writer(id); confidence != analysis.Unknown && s.sends(w) {
		c.Write, c.IsProbable = uint64(a.Writes[w].Sent), confidence != analysis.Exact
	}
	// What other clients do to a cache that the controller only reads is not worth any playing time.
	if c.IsQuiet = inf.Handler == "" && c.Write == 0; !c.IsQuiet {
		c.move = watchMove
	}
}

func (s *cast) describeCall(c *cue) bool {
	call := &s.a.Calls[rowAt(s.a.Calls, c.Seq, func(c *analysis.Call) analysis.Seq { return c.Start })]
	switch {
	case call.Kind != analysis.ByEvent || !s.hasQueue():
		return false
	case call.Enqueued > 0 || call.End == 0:
	case call.FilteredBy != 0:
		c.Verdict = running.Filtered
	default:
		c.Verdict = running.NoKey
	}
	c.Identity = s.Object(c.Informer, call.Object, s.a.Changes[call.Change].Value)
	return true
}

// sends reports whether a reconcile of the controller has sent a write.
func (s *cast) sends(id analysis.WriteID) bool {
	return s.hasQueue() && s.a.Keys[s.a.KeyOfWrite(id)].Controller == s.controller
}

func (s *cast) describeWrite(c *cue) bool {
	a := s.a
	if c.Write = c.Seq; c.Op == trace.WriteDone {
		c.Write = a.Rec.CauseOf(c.Seq)
	}
	id := analysis.WriteID(rowAt(a.Writes, c.Write, func(w *analysis.Write) analysis.Seq { return w.Sent }))
	if !s.sends(id) {
		return false
	}
	w := &a.Writes[id]
	if c.Op == trace.WriteDone {
		c.Verdict = verdictOf(a, id)
		return true
	}
	c.move, c.Holder = writeMove, a.Keys[a.KeyOfWrite(id)].Name
	c.Identity = s.Object(0, w.Object, a.Event(w.Answered).Val)
	if !c.Identity.Ink.IsToken() {
		holder := s.Key(c.Holder)
		c.Identity.Owner, c.Identity.Ink = holder.Owner, holder.Ink
	}
	if c.Identity.Name == "" || strings.HasSuffix(c.Identity.Name, "/") {
		c.Identity.Name += cmp.Or(a.ObjectKind(w.Resource), w.Method())
	}
	c.Label = func() string {
		return explain.Join(strings.TrimSpace(w.Method()+" "+a.ObjectKind(w.Resource)+" "+a.Rec.Text(w.Subresource)), a.Site(w.Site))
	}
	return true
}

func verdictOf(a *analysis.Analysis, id analysis.WriteID) running.Verdict {
	switch w := &a.Writes[id]; {
	case w.Failed() && w.Code == 0:
		return running.Unanswered
	case w.Code >= analysis.StatusBadRequest: // also a Delete of what has gone, which the analysis does not count as failed
		return running.Rejected
	}
	effect, confidence := a.Effect(id)
	isNoOp := effect == analysis.NoOp && confidence == analysis.Exact
	if isNoOp || effect == analysis.DryRun {
		return running.Unchanged
	}
	return ""
}

// writesInFlight returns the cues of the writes that wait for a response after an event.
func (s *cast) writesInFlight(seq analysis.Seq) (cues []cue) {
	const searched = 256
	a := s.a
	end := sort.Search(len(a.Writes), func(i int) bool { return a.Writes[i].Sent > seq })
	for i := max(1, end-searched); i < end; i++ {
		w := &a.Writes[i]
		if over := cmp.Or(w.Answered, a.Reconciles[w.Reconcile].End); over != 0 && over <= seq {
			continue
		}
		if c, ok := s.cueOf(w.Sent); ok {
			cues = append(cues, c)
		}
	}
	return cues
}
