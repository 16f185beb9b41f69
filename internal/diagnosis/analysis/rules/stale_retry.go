package rules

import "github.com/informerscope/informerscope/internal/diagnosis/analysis"

const minBlindRetries = 3 // conflicts in one reconcile

// findBlindRetries reports reconciles that send one resourceVersion again and again after a conflict,
// without reading the object. No such retry can succeed. During a hold, a read would not have helped.
func findBlindRetries(p *Pass) {
	var conflicts grouped[analysis.ReconcileID, analysis.WriteID]
	for id := range analysis.WriteID(len(p.Writes)) {
		if w := &p.Writes[id]; w.Code == analysis.StatusConflict && w.SentRV != 0 && w.Reconcile != 0 && p.HoldOver(w.Reconcile, w.Sent) == 0 {
			conflicts.add(w.Reconcile, id)
		}
	}
	for r, writes := range conflicts.all {
		first := 0
		for i, id := range writes {
			if !resends(p, writes[first], id) {
				first = i
			}
			if i-first+1 == minBlindRetries {
				p.Report(analysis.Finding{Variant: variantRetry, Severity: analysis.Warning, Count: 1, Reconcile: r, Write: id})
				break
			}
		}
	}
}

// resends reports whether a write repeats an earlier one that has been answered, from the same line and with
// no read of its resource in between.
func resends(p *Pass, earlier, later analysis.WriteID) bool {
	first, w := &p.Writes[earlier], &p.Writes[later]
	for id := range p.LatestReads(w.Reconcile) {
		read := &p.Reads[id]
		if first.Sent < read.Seq && read.Seq < w.Sent && p.ResourceOf(read.Informer) == w.Resource {
			return false
		}
	}
	return first.SentRV == w.SentRV && first.Answered < w.Sent && p.SameLine(first, w)
}

// blindRetryEvidence shows the read, the first conflict and one retry.
func blindRetryEvidence(p *Pass, o analysis.Occurrence) []analysis.Step {
	first := o.Write
	for id := range p.LatestWrites(o.Reconcile) {
		if resends(p, id, o.Write) {
			first = id
		}
	}
	return []analysis.Step{{Read: p.ReadBefore(first)}, {Write: first}, {Write: o.Write, Fault: "resent"}, {Result: o.Reconcile}}
}
