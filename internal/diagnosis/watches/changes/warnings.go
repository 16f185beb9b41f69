package changes

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// WarningCounts returns the number of current warnings that SummaryIn lists for each namespace that has any.
// The key "" stands for all namespaces.
func (t *Tracker) WarningCounts() map[string]int {
	hits, _ := t.analyze()
	hitsIn := map[string][]Finding{"": hits}
	for _, f := range hits {
		seen := []string{""}
		for _, object := range f.related() {
			if namespace := namespaceOf(object); !slices.Contains(seen, namespace) {
				seen = append(seen, namespace)
				hitsIn[namespace] = append(hitsIn[namespace], f)
			}
		}
	}
	counts := map[string]int{}
	for namespace, hits := range hitsIn {
		findings := merge(hits)
		for _, f := range findings[:min(len(findings), maxFindings)] {
			if f.Severity == evidence.Warning && !f.Ended {
				counts[namespace]++
			}
		}
	}
	return counts
}
