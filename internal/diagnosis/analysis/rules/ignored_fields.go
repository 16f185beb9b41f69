package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// minDroppedWrites is how often a line must lose a field, without a warning from the server, in writes
// that change nothing else.
const minDroppedWrites = 3

// IgnoredFields reports fields that a write sent and the API server did not store. It is a warning if the
// controller must have meant to store them.
var IgnoredFields = &Rule{
	Kind:         "ignored-fields",
	JudgesTests:  true,
	Thresholds:   map[string]any{"least": minDroppedWrites},
	Lessons:      map[string]string{"": "control-loop@6"},
	RecordedOnly: true,
	Unit:         "compared",
	Run:          findIgnoredFields,
	Evidence:     ignoredFieldsEvidence,
	Explains:     harmFutile,
}

// splitChanges divides the differences between a write and its response. Dropped fields were sent and are
// gone, restored ones have a value from the server, and misplaced ones belong to the other subresource.
func splitChanges(p *Pass, d analysis.WriteDiff) (dropped, restored, misplaced []trace.Change) {
	for _, c := range d.Changes {
		inStatus := sectionOf(c) == "status"
		switch {
		case inStatus != p.WritesStatus(&p.Writes[d.Write]):
			misplaced = append(misplaced, c)
		case c.Kind == "removed":
			dropped = append(dropped, c)
		default:
			restored = append(restored, c)
		}
	}
	return dropped, restored, misplaced
}

// half is the status, or the rest, of one object.
type half struct {
	analysis.Target
	status bool
}

func findIgnoredFields(p *Pass) {
	unknown := map[analysis.WriteID]string{} // the server's warning about a field that its schema lacks
	for _, warning := range p.ServerWarnings {
		text := p.Rec.Text(warning.Text)
		nullTime := strings.Contains(text, "creationTimestamp") // older API types send one in every embedded ObjectMeta
		if strings.HasPrefix(text, "unknown field") && !nullTime {
			unknown[warning.Write] = text
		}
	}
	lastStored := map[half]analysis.WriteID{}
	for id := range analysis.WriteID(len(p.Writes)) {
		if w := &p.Writes[id]; w.Accepted() {
			lastStored[half{w.Target(), p.WritesStatus(w)}] = id
		}
	}
	futile := map[string]int{} // by line
	for _, d := range p.WriteDiffs {
		if dropped, _, _ := splitChanges(p, d); len(dropped) > 0 && p.IsNoOp(d.Write) {
			futile[p.Site(p.Writes[d.Write].Site)]++
		}
	}
	var lines grouped[[2]string, analysis.Finding] // by variant and line
	for _, d := range p.WriteDiffs {
		w := &p.Writes[d.Write]
		line := p.Site(w.Site)
		dropped, _, misplaced := splitChanges(p, d)
		storedLater := lastStored[half{w.Target(), !p.WritesStatus(w)}] > d.Write
		n := analysis.Finding{Count: 1, Write: d.Write, Reconcile: w.Reconcile, Seq: w.Sent, Paths: pathsOf(dropped), Proven: true}
		switch {
		case p.ByTest(w):
			continue
		case len(dropped) > 0 && unknown[d.Write] != "":
			n.Variant, n.Severity, n.Facts = "pruned", analysis.Warning, []analysis.Fact{{Label: "warning", Value: unknown[d.Write]}}
		case len(dropped) > 0:
			n.Variant, n.Severity = "dropped", warnIf(futile[line] >= minDroppedWrites)
		case len(misplaced) == 0, storedLater, w.Verb == trace.VerbCreate: // a create often sends an empty status
			continue
		default:
			describeMisplaced(p, &n, misplaced)
		}
		n.Spans = p.Lasting(w.Sent, 0) // the recorder compares only a sample of the line's writes
		n.Reach = []analysis.KeyID{}   // and so only some of its keys
		lines.add([2]string{n.Variant, line}, n)
	}
	for line, found := range lines.all {
		isWarning := func(n analysis.Finding) bool { return n.Severity == analysis.Warning }
		warned := slices.ContainsFunc(found, isWarning)
		for _, n := range found {
			if isWarning(n) == warned {
				p.ReportAs(line[1], n)
			}
		}
	}
}

// describeMisplaced describes a write that sent fields to the wrong subresource. If it changed nothing else,
// those fields were its purpose.
func describeMisplaced(p *Pass, n *analysis.Finding, misplaced []trace.Change) {
	w := &p.Writes[n.Write]
	var meant bool
	if p.WritesStatus(w) {
		// Controllers often default the spec in memory, and do not mean to store it. Without a
		// resourceVersion, the difference can be another client's change.
		inMetadata := slices.ContainsFunc(misplaced, func(c trace.Change) bool { return sectionOf(c) == "metadata" })
		n.Variant, meant = "spec", inMetadata && w.SentRV != 0
	} else {
		// The status of any other object than the reconciled one is its own controller's business.
		n.Variant, meant = "status", p.Keys[p.KeyOfWrite(n.Write)].Name == w.Object
	}
	n.Severity, n.Paths, n.Proven = warnIf(meant && p.IsNoOp(n.Write)), pathsOf(misplaced), false
}

func ignoredFieldsEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	w := &p.Writes[o.Write]
	ignored := &analysis.Remark{Message: "not-stored", Actor: evidence.Server, Reconcile: o.Reconcile, Seq: cmp.Or(w.Answered, w.Sent),
		Result: strings.Join(n.Paths, ", ")}
	return []analysis.Step{{Read: p.ReadBefore(o.Write)}, {Write: o.Write, Fault: "not-stored"}, {Remark: ignored}}
}
