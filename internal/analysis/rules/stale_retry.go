package rules

import "github.com/informerscope/informerscope/internal/analysis"

const minBlindRetries = 3 // conflicts in one reconcile

// findBlindRetries reports reconciles that send one resourceVersion again and again after a conflict,
// without reading the object. No such retry can succeed.
func findBlindRetries(p *Pass) {
	streak, reported := map[analysis.ReconcileID][]analysis.WriteID{}, map[analysis.ReconcileID]bool{}
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		if w.Code != statusConflict || w.SentRV == 0 || w.Reconcile == 0 || reported[w.Reconcile] {
			continue
		}
		writes := streak[w.Reconcile]
		if len(writes) > 0 && !resends(p, writes[0], id) {
			writes = nil
		}
		writes = append(writes, id)
		if streak[w.Reconcile] = writes; len(writes) == minBlindRetries {
			reported[w.Reconcile] = true
			p.Report(analysis.Finding{Variant: "retry", Severity: analysis.Warning, Count: 1, Reconcile: w.Reconcile, Write: id})
		}
	}
}

// resends reports whether a write repeats an earlier one, with no read of its resource in between.
func resends(p *Pass, earlier, later analysis.WriteID) bool {
	first, w := &p.Writes[earlier], &p.Writes[later]
	for id := range p.LatestReads(w.Reconcile) {
		if read := &p.Reads[id]; read.Seq > first.Sent && read.Seq < w.Sent && (read.Live || p.ResourceOf(read.Informer) == w.Resource) {
			return false
		}
	}
	return first.Object == w.Object && first.SentRV == w.SentRV && first.Answered < w.Sent && sameLine(p, first, w)
}

// blindRetryEvidence shows the read, the first conflict and one retry.
func blindRetryEvidence(p *Pass, o analysis.Occurrence) []analysis.Step {
	first := o.Write
	for id := range p.LatestWrites(o.Reconcile) {
		if id < first && resends(p, id, o.Write) {
			first = id
		}
	}
	return []analysis.Step{{Read: readBefore(p, first)}, {Write: first}, {Write: o.Write, Fault: "resent"}, {Result: o.Reconcile}}
}
