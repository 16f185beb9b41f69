package rules

import (
	"slices"

	"github.com/informerscope/informerscope/internal/analysis"
)

// minProven is how often a loop or a fight must repeat in a part of a recording to be a warning. That is
// enough to tell the two apart, and to rule out the limits under which a chain is a note.
const minProven = minVariedLoop

// FindInPart is like Find for a part of a recording whose findings are unknown. The rest can hold the
// cause of a symptom, a pending retry, a recovery, or most of a controller's reconciles. A warning
// therefore becomes a note unless its rule says that the part is enough.
func FindInPart(a *analysis.Analysis) []analysis.Finding {
	var warnings, notes []analysis.Finding
	for _, f := range Find(a) {
		rule := All[slices.Index(Kinds(), string(f.Kind))]
		if f.Severity == analysis.Warning && rule.HoldsInPart != nil && rule.HoldsInPart(a, &f) {
			warnings = append(warnings, f)
		} else {
			f.Severity = analysis.Note
			notes = append(notes, f)
		}
	}
	return append(warnings, notes...)
}
