package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// minDroppedWrites is how often a line must lose a field, without a warning from the server, in writes
// that change nothing else.
const minDroppedWrites = 3

// IgnoredFields reports fields that a write sent and the API server did not store.
var IgnoredFields = &Rule{
	Kind:         "ignored-fields",
	Thresholds:   map[string]any{"least": minDroppedWrites},
	Lessons:      map[string]string{"": "control-loop@6"},
	RecordedOnly: true,
	Unit:         "compared",
	Run:          findIgnoredFields,
	Evidence:     ignoredFieldsEvidence,
	HoldsInPart: func(_ *analysis.Analysis, f *analysis.Finding) bool {
		return f.Variant == "pruned" || f.Variant == "dropped"
	},
	Explains: []analysis.Kind{"no-op-write"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return cause.Severity == analysis.Warning && p.Frame(cause.Site) == p.Frame(symptom.Site)
	},
}

// writtenPart is the status, or the rest, of one object.
type writtenPart struct {
	resource trace.ComponentID
	object   trace.ID
	status   bool
}

func writesStatus(p *Pass, w *analysis.Write) bool { return p.Rec.Text(w.Subresource) == "status" }

// splitChanges divides the differences between a write and its response. Dropped fields were sent and are
// gone, restored ones have a value from the server, and misplaced ones belong to the other subresource.
func splitChanges(p *Pass, d analysis.WriteDiff) (dropped, restored, misplaced []trace.Change) {
	for _, c := range d.Changes {
		inStatus := len(c.Path) > 0 && c.Path[0] == "status"
		switch {
		case inStatus != writesStatus(p, &p.Writes[d.Write]):
			misplaced = append(misplaced, c)
		case c.Kind == "removed":
			dropped = append(dropped, c)
		default:
			restored = append(restored, c)
		}
	}
	return dropped, restored, misplaced
}

func findIgnoredFields(p *Pass) {
	if len(p.WriteDiffs) == 0 {
		return
	}
	unknown := map[analysis.WriteID]trace.ID{}
	for _, warning := range p.ServerWarnings {
		// Older API types send a null creationTimestamp in every embedded ObjectMeta.
		if text := p.Rec.Text(warning.Text); strings.HasPrefix(text, "unknown field") && !strings.Contains(text, "creationTimestamp") {
			unknown[warning.Write] = warning.Text
		}
	}
	lastWrite := map[writtenPart]analysis.WriteID{}
	for id := range p.Writes {
		if w := &p.Writes[id]; w.Accepted() {
			lastWrite[writtenPart{w.Resource, w.Object, writesStatus(p, w)}] = analysis.WriteID(id)
		}
	}
	futile := map[trace.Frame]int{}
	for _, d := range p.WriteDiffs {
		if dropped, _, _ := splitChanges(p, d); len(dropped) > 0 && isNoOp(p, d.Write) {
			futile[p.Frame(p.Writes[d.Write].Site)]++
		}
	}
	var found []analysis.Finding
	warned := map[string]bool{} // by variant and line
	for _, d := range p.WriteDiffs {
		w := &p.Writes[d.Write]
		if strings.HasSuffix(p.Frame(w.Site).File, "_test.go") && w.Reconcile == 0 {
			continue // a test's own write
		}
		report := func(variant string, bad bool, changes []trace.Change) {
			n := analysis.Finding{Variant: variant, Severity: warnIf(bad), Count: 1, Write: d.Write, Reconcile: w.Reconcile, Seq: w.Sent, Paths: pathsOf(changes)}
			if variant == "pruned" {
				n.Facts = []analysis.Fact{{Label: "warning", Value: p.Rec.Text(unknown[d.Write])}}
			}
			found = append(found, n)
			warned[variant+p.Site(w.Site)] = warned[variant+p.Site(w.Site)] || bad
		}
		dropped, _, misplaced := splitChanges(p, d)
		neverStored := lastWrite[writtenPart{w.Resource, w.Object, !writesStatus(p, w)}] < d.Write
		switch {
		case len(dropped) > 0 && unknown[d.Write] != 0:
			report("pruned", true, dropped)
		case len(dropped) > 0:
			report("dropped", futile[p.Frame(w.Site)] >= minDroppedWrites, dropped)
		case len(misplaced) == 0 || !neverStored || w.Verb == trace.VerbCreate:
		case writesStatus(p, w):
			// Controllers often default the spec in memory, and do not mean to store it.
			inMetadata := slices.ContainsFunc(misplaced, func(c trace.Change) bool { return len(c.Path) > 0 && c.Path[0] == "metadata" })
			report("spec", inMetadata && w.SentRV != 0 && isNoOp(p, d.Write), misplaced)
		default:
			report("status", p.Keys[p.Reconciles[w.Reconcile].Key].Name == w.Object && isNoOp(p, d.Write), misplaced)
		}
	}
	for _, n := range found {
		if line := p.Site(p.Writes[n.Write].Site); n.Severity == analysis.Warning || !warned[n.Variant+line] {
			p.ReportAs(line, n)
		}
	}
}

func isNoOp(p *Pass, id analysis.WriteID) bool {
	effect, _ := p.Effect(id)
	return effect == analysis.NoOp
}

// addRestoredFields adds to the pass's findings the fields that the server set again in their writes.
func addRestoredFields(p *Pass) {
	fields := map[trace.Frame][]string{}
	for _, d := range p.WriteDiffs {
		if _, restored, _ := splitChanges(p, d); len(restored) > 0 && isNoOp(p, d.Write) {
			fields[p.Frame(p.Writes[d.Write].Site)] = pathsOf(restored)
		}
	}
	for i := range p.list {
		if n := &p.list[i]; fields[p.Frame(n.Site)] != nil {
			n.Paths, n.Hints = fields[p.Frame(n.Site)], append(n.Hints, "restored")
		}
	}
}

func ignoredFieldsEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	w := &p.Writes[o.Write]
	ignored := &analysis.Remark{Message: "not-stored", Actor: evidence.Server, Reconcile: o.Reconcile, Seq: cmp.Or(w.Answered, w.Sent),
		Result: strings.Join(n.Paths, ", ")}
	return []analysis.Step{{Read: readBefore(p, o.Write)}, {Write: o.Write, Fault: "not-stored"}, {Remark: ignored}}
}
