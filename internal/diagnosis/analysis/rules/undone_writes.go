package rules

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// foldUndoneWrites keeps one warning for each call site whose failed writes were lost or abandoned, because one bug
// looks different depending on what follows it. The others become its notes. A warning in which the error was
// returned wins, because the others advise returning it.
func foldUndoneWrites(a *analysis.Analysis, list []analysis.Finding) (kept []analysis.Finding) {
	index := map[string]int{}
	for _, n := range list {
		isUndone := n.Kind == LostWrite.Kind || n.Kind == AbandonedWrite.Kind
		if !isUndone || n.Severity != analysis.Warning || n.Site == 0 {
			kept = append(kept, n)
			continue
		}
		site := fmt.Sprint(a.ObjectKind(a.Writes[n.Write].Resource), a.UserFrames(n.Site))
		i, known := index[site]
		if !known {
			index[site] = len(kept)
			kept = append(kept, n)
			continue
		}
		if n.Variant == variantRetry && kept[i].Variant != variantRetry {
			kept[i], n = n, kept[i]
		}
		nested := n.Symptoms
		n.Severity, n.Symptoms = analysis.Note, nil
		kept[i].Symptoms = append(append(kept[i].Symptoms, n), nested...)
	}
	return kept
}
