package analysis

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// A test without a manager calls Reconcile itself, often with a fake client. There is no queue and no cache, so
// the call is the cause, and the changes are those that requests showed.

// FakeCluster starts the cluster of a fake client. A number follows.
const FakeCluster = "fake "

// IsFake reports whether a resource belongs to a fake client.
func (a *Analysis) IsFake(resource trace.ComponentID) bool {
	return strings.HasPrefix(a.Rec.Components()[resource].Cluster, FakeCluster)
}

// IsDirect reports whether a test called a reconcile itself.
func (a *Analysis) IsDirect(id ReconcileID) bool {
	return a.Controllers[a.ControllerOfReconcile(id)].Direct
}

// TestOf returns the number of the test that sent a request or began a direct call, or 0.
func (a *Analysis) TestOf(start Seq) int64 {
	e := a.Event(start)
	namesTest := e.Op == trace.WriteSend || e.Op == trace.ReadSend || e.Op == trace.DirectBegin
	if a.Rec.Process.Hooks >= 3 && namesTest {
		return e.B
	}
	return 0
}

// ByHelper reports whether a test made a write through a function outside its test files. That can be the code
// under test, or a utility.
func (a *Analysis) ByHelper(w *Write) bool {
	return a.TestOf(w.Sent) != 0 && w.Site != 0 && !strings.HasSuffix(a.Frame(w.Site).File, "_test.go")
}

func (a *Analysis) beginDirect(e *trace.Event) {
	k := a.key(e)
	a.Controllers[a.Keys[k].Controller].Direct = true
	cause := Cause{Key: k, Kind: ByTestCall, Confidence: Exact, Site: a.Rec.SiteOf(e.Seq)}
	if e.A > 0 {
		cause.Kind, cause.From = ByTestRetry, a.ReconcileAt(k, a.seq)
	}
	a.markDirty(a.newCause(cause), e.At)
	a.get(e)
}

func (a *Analysis) endDirect(e *trace.Event) {
	id := a.running(e)
	if id == 0 {
		return
	}
	r := &a.Reconciles[id]
	r.Reported, r.Returned = true, a.seq
	if e.B == 0 {
		r.Outcome, r.Error, r.After = a.outcome(e), e.Val, e.A
	} else if r.Outcome != Panicked {
		r.Outcome = Aborted
	}
	a.done(e)
}

// see adds an observed change. It is linked to its write directly, because the UIDs and resourceVersions of a fake
// can be absent or repeat.
func (a *Analysis) see(e *trace.Event) {
	id, target := ChangeID(len(a.Changes)), Target{a.Rec.ComponentOf(e.Part), e.Key}
	c := Change{Seq: a.seq, Informer: target.Resource, Type: Updated, Object: e.Key, Previous: a.seen[target], Value: e.Val, Observed: true}
	previous := &a.Changes[c.Previous]
	if !a.IsFake(target.Resource) {
		c.RV, c.OldRV = trace.Number(a.Rec.Object(e.Val).RV), previous.RV
	}
	writer := a.observedWriter(&c)
	w := &a.Writes[writer]
	if writer != 0 {
		w.observed = id
	}
	switch {
	case e.After&trace.SeenRemoved != 0:
		c.Type, c.Value = Deleted, previous.Value
	case w.Verb == trace.VerbCreate && w.Subresource == 0:
		c.Type = Added
	case e.A != 0:
		c.diff = a.seq
	case writer == 0, w.Code == 201, a.IsFake(target.Resource): // a fake's object is seen before each write
		c.Type, c.Initial = Added, writer == 0
	}
	a.Changes, a.seen[target] = append(withRoom(a.Changes), c), id
}

func (a *Analysis) observedWriter(c *Change) WriteID {
	if a.Event(c.Seq).After&trace.SeenWritten == 0 {
		return 0
	}
	return WriteID(a.row(Seq(a.Rec.CauseOf(uint64(c.Seq))), trace.WriteSend))
}

// ObservedChange returns the change that the response to a write showed, or 0.
func (w *Write) ObservedChange() ChangeID { return w.observed }

// fakeEffect says what a write to a fake did.
func fakeEffect(w *Write, done *trace.Event) (Effect, Confidence) {
	switch {
	case w.Code/100 != 2:
		return Rejected, Exact
	case w.flags&trace.WriteDryRun != 0:
		return DryRun, Exact
	case done.After&trace.WriteUnchanged != 0:
		return NoOp, Exact
	case w.observed != 0:
		return Changed, Exact
	}
	return Changed, Probable // the test's own reactor or tracker answered
}

// directCalls counts the reconciles that tests called.
func (a *Analysis) directCalls() (n int) {
	for i := range a.Controllers {
		if c := &a.Controllers[i]; c.Direct {
			n += len(c.Reconciles)
		}
	}
	return n
}

// RequestedResource returns the resource of a reconcile's first request for its own key, or 0. Without an
// informer, nothing else says what a key stands for.
func (a *Analysis) RequestedResource(r ReconcileID) trace.ComponentID {
	name := a.Keys[a.Reconciles[r].Key].Name
	cached := a.OwnObject(r).Informer
	isOwn := func(t Target) bool { // a child can have its owner's name
		return t.Object == name && (cached == 0 || a.ObjectKind(cached) == a.ObjectKind(t.Resource))
	}
	for _, q := range a.RequestsOf(r) {
		if isOwn(Target{Resource: q.Resource, Object: q.Object}) {
			return q.Resource
		}
	}
	for _, id := range a.WritesOf(r) {
		if w := &a.Writes[id]; isOwn(w.Target()) {
			return w.Resource
		}
	}
	return 0
}
