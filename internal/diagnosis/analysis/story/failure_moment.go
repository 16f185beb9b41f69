package story

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Moment is an event that is worth showing in a diagram, and the reconcile to explain beside it.
type Moment struct {
	Reconcile
	Seq analysis.Seq
}

// moment chooses where a failure began: at the stale read before the last write, at that write, or at the result of
// the reconcile. If no reconcile answered the test's last write, it chooses that write's arrival in a cache.
func (q *inquiry) moment(latest Reconcile) Moment {
	r, w := cmp.Or(q.Reconcile, latest), &q.a.Writes[q.Write]
	if r.Process != q.a {
		return Moment{}
	}
	if edit := q.lastEdit().write; q.Reconcile.Process == nil && edit != 0 {
		for _, change := range q.a.ChangesOf(edit) {
			return Moment{r, q.a.Changes[change].Seq}
		}
		return Moment{r, q.a.Writes[edit].Answered}
	}
	if its := &q.a.Reconciles[r.ID]; w.Reconcile != r.ID || its.Outcome == analysis.Panicked {
		return Moment{r, cmp.Or(its.Returned, its.End, q.a.Reads[q.lastRead(r.ID)].Seq, its.Start)}
	}
	found := Moment{r, cmp.Or(w.Answered, w.Sent)}
	// A reconcile with a fresh cache can undo the effect of a stale one, so look back to the test's last write.
	edited := q.lastEdit().seq
	for id := r.ID; id != 0; id = q.a.Before(id) {
		if stale := q.staleRead(id); stale != 0 {
			found = Moment{Reconcile{q.a, id}, stale}
		} else if w.Failed() || q.a.Reconciles[id].Start < edited {
			break
		}
	}
	return found
}

func (q *inquiry) lastRead(r analysis.ReconcileID) analysis.ReadID {
	for id := range q.a.LatestReads(r) {
		return id
	}
	return 0
}

// staleRead returns a reconcile's first stale read of the last write's resource, or 0.
func (q *inquiry) staleRead(r analysis.ReconcileID) analysis.Seq {
	for _, id := range q.a.ReadsOf(r) {
		if read := &q.a.Reads[id]; q.a.Stale(id) && q.a.ResourceOf(read.Informer) == q.a.Writes[q.Write].Resource {
			return read.Seq
		}
	}
	return 0
}
