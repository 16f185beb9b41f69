package rules

import (
	"regexp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// RepeatedWrite reports a reconcile that starts from the same input as the one before it, and changes another
// object from the same line. An idempotent reconciler would have written the same object again.
var RepeatedWrite = &Rule{
	Kind:        "repeated-write",
	JudgesTests: true,
	Lessons:     map[string]string{"": "duplicate-children@5", variantRetry: "crash-between-writes@3"},
	Run:         findRepeatedWrites,
	Evidence:    repeatedEvidence,
	ExplainedBy: harmDuplicate,
}

func findRepeatedWrites(p *Pass) {
	for id := range analysis.ReconcileID(len(p.Reconciles)) {
		before := p.Before(id)
		if min(p.FinalWrite(id), p.FinalWrite(before)) == 0 {
			continue
		}
		unseen, failure := unseenWrite(p, id), serverError(p, before)
		if unseen == 0 && failure == 0 { // nothing made it repeat itself, so it means to act on every reconcile
			continue
		}
		first, second := repetition(p, id)
		n := analysis.Finding{Variant: "stale", Severity: analysis.Warning, Confidence: analysis.Probable, Count: 1, Reconcile: id, Write: second,
			Args: []string{"first", p.Rec.Text(p.Writes[first].Object)}}
		switch {
		case second == 0:
		case failure > first:
			n.Variant = variantRetry
			p.Report(n)
		case unseen != 0 && !p.IsDirect(id) && p.Reads[unseen].Seq < p.Writes[second].Sent:
			p.Report(n)
		}
	}
}

// unseenWrite returns the first read of a reconcile that lacked a write of its controller, or 0.
func unseenWrite(p *Pass, r analysis.ReconcileID) (first analysis.ReadID) {
	for id := range p.LatestReads(r) {
		if p.Stale(id) {
			first = id
		}
	}
	return first
}

// serverError returns the last write of a reconcile that got a 5xx, or 0.
func serverError(p *Pass, r analysis.ReconcileID) analysis.WriteID {
	for id := range p.LatestWrites(r) {
		if w := &p.Writes[id]; w.Code >= analysis.StatusServerError && p.IsState(w) && !isTestsOwnError(p, w) {
			return id
		}
	}
	return 0
}

// repetition returns a write of the reconcile before r, and the write of r that does the same to another object.
func repetition(p *Pass, r analysis.ReconcileID) (first, second analysis.WriteID) {
	before := p.Before(r)
	earlier, later := writesBySite(p, before), writesBySite(p, r)
	for _, these := range later.all {
		i := slices.IndexFunc(earlier.keys, func(c siteOfWrite) bool { return p.SameCall(&p.Writes[earlier.values[c][0]], &p.Writes[these[0]]) })
		if i < 0 {
			continue
		}
		those := earlier.values[earlier.keys[i]]
		first, second = those[0], these[0]
		a, b := &p.Writes[first], &p.Writes[second]
		switch {
		case !p.ChangedState(first) || !p.ChangedState(second):
		case slices.ContainsFunc(those, func(id analysis.WriteID) bool { return p.Writes[id].Failed() }): // a loop goes on where it failed
		case writesTo(p, r, a.Target()) || writesTo(p, before, b.Target()): // the same objects in another order
		case !p.Reconciles[before].OK() && !p.Reconciles[r].OK() && !sameRandomName(p, a, b): // neither got through its objects
		case b.Verb == trace.VerbCreate && wasRemoved(p, first, b.Sent): // the second replaces the first
		case b.Verb == trace.VerbCreate && areSiblings(p, a, b): // expectations told it that the first exists
		case sameInput(p, a, b):
			return first, second
		}
	}
	return 0, 0
}

type siteOfWrite struct {
	site     trace.ID
	resource trace.ComponentID
}

func writesBySite(p *Pass, r analysis.ReconcileID) (sites grouped[siteOfWrite, analysis.WriteID]) {
	for _, id := range p.WritesOf(r) {
		sites.add(siteOfWrite{p.Writes[id].Site, p.Writes[id].Resource}, id)
	}
	return sites
}

// writesTo reports whether a reconcile sent a write for an object, whatever the response was.
func writesTo(p *Pass, r analysis.ReconcileID, object analysis.Target) bool {
	for id := range p.LatestWrites(r) {
		if p.Writes[id].Target() == object {
			return true
		}
	}
	return false
}

func sameRandomName(p *Pass, a, b *analysis.Write) bool {
	prefix := randomPrefix(p.Analysis, a)
	return prefix != "" && prefix == randomPrefix(p.Analysis, b)
}

// ordinal matches a name that ends in an index. A longer number is a time.
var ordinal = regexp.MustCompile(`-\d{1,5}$`)

// maxOrdinalStep is how far one batch can advance an index. Numbers that are further apart are ports, or random.
const maxOrdinalStep = 500

// areSiblings reports whether the names of two new objects say that both are wanted: they are numbered, or they
// belong to different groups.
func areSiblings(p *Pass, a, b *analysis.Write) bool {
	first, second := randomPrefix(p.Analysis, a), randomPrefix(p.Analysis, b)
	if first != "" && second != "" {
		return first != second
	}
	first, second = ordinal.FindString(p.Rec.Text(a.Object)), ordinal.FindString(p.Rec.Text(b.Object))
	if first == "" || second == "" {
		return false
	}
	step := trace.Number(second[1:]) - trace.Number(first[1:])
	return max(step, -step) <= maxOrdinalStep
}

// wasRemoved reports whether anyone deleted the object of a write before an event.
func wasRemoved(p *Pass, id analysis.WriteID, before analysis.Seq) bool {
	w := &p.Writes[id]
	for _, later := range p.Writes[id+1:] {
		if later.Sent > before {
			break
		}
		if later.Verb == trace.VerbDelete && later.Target() == w.Target() {
			return true
		}
	}
	return slices.ContainsFunc(p.Changes[p.ChangeAfter(w.Sent):p.ChangeAfter(before)], func(c analysis.Change) bool {
		return c.Type == analysis.Deleted && p.TargetOf(&c) == w.Target()
	})
}

// sameInput reports whether the reconciles of two writes had read the same before them.
func sameInput(p *Pass, a, b *analysis.Write) bool {
	readsBefore := func(w *analysis.Write) []analysis.ReadID {
		return slices.DeleteFunc(p.ReadsOf(w.Reconcile), func(id analysis.ReadID) bool { return p.Reads[id].Seq > w.Sent })
	}
	same := func(earlier, later analysis.ReadID) bool {
		x, y := &p.Reads[earlier], &p.Reads[later]
		if x.Informer != y.Informer || x.Count != y.Count {
			return false
		}
		if x.List {
			return !listChanged(p, x, y)
		}
		return x.RV == y.RV // 0 for NotFound, which a random name gets every time
	}
	reads := readsBefore(b)
	// An uncached read has no recorded version, and it shows the first write.
	sawFirst := slices.ContainsFunc(p.RequestsOf(b.Reconcile), func(q *analysis.Request) bool {
		return q.Sent < b.Sent && q.Resource == a.Resource && q.Count > 0
	})
	if p.Causes[p.FirstCause(b.Reconcile)].Kind == analysis.ByTestRetry && len(reads) == 0 {
		changedInput := slices.ContainsFunc(p.WritesOf(a.Reconcile), func(id analysis.WriteID) bool {
			return p.ChangedState(id) && p.Writes[id].Verb != trace.VerbCreate
		})
		return !sawFirst && !changedInput // the test has done nothing in between
	}
	return len(reads) > 0 && !sawFirst && slices.EqualFunc(readsBefore(a), reads, same)
}

// listChanged reports whether the later of two Lists of one size shows a change that concerns its key: one that
// the key made, or one that enqueued it.
func listChanged(p *Pass, earlier, later *analysis.Read) bool {
	for id := range p.LatestCauses(later.Reconcile) {
		if c := &p.Changes[p.Link(id).Change]; c.Informer == later.Informer {
			return true
		}
	}
	for id := range p.LatestWrites(earlier.Reconcile) {
		if w := &p.Writes[id]; w.Resource == p.ResourceOf(later.Informer) && w.Verb != trace.VerbCreate && w.RV != 0 && w.RV <= later.RV {
			return true
		}
	}
	return false
}

func repeatedEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	first, _ := repetition(p, o.Reconcile)
	before, again := p.Before(o.Reconcile), analysis.Step{Write: o.Write, Fault: "repeated"}
	if n.Variant == variantRetry {
		return []analysis.Step{{Write: first}, {Write: serverError(p, before)}, {Result: before}, again}
	}
	steps, read := []analysis.Step{{Write: first}}, unseenWrite(p, o.Reconcile)
	if missed := p.Reads[read].Missed; missed != first {
		steps = append(steps, analysis.Step{Write: missed})
	}
	return append(steps, analysis.Step{Read: read, Fault: "stale-read"}, again)
}
