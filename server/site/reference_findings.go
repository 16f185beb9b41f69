package site

import (
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/rules"
	"github.com/informerscope/informerscope/wasm/text"
)

// Findings returns each kind of finding with the sentences that state its rule.
func (r reference) Findings() (rows []row) {
	for _, rule := range rules.All {
		var args []string
		for name, value := range rule.Thresholds {
			switch value := value.(type) {
			case int:
				args = append(args, name, explain.Count(value))
			case int64:
				args = append(args, name, explain.Duration(value))
			}
		}
		rows = append(rows, row{Form: string(rule.Kind), Means: text.In(r.Lang, "analysis.finding."+string(rule.Kind)+".rule", args...)})
	}
	return rows
}
