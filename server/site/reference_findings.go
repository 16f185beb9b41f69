package site

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/rules"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

// findingKind is the manual's section about one kind of finding.
type findingKind struct {
	Kind, Symptom, Fix string
	Lesson             string // a sentence in Markdown
	Recording, Watch   string // the rules; "" if the kind has none for that input
}

// Findings returns the kinds of finding of recordings and watches, in alphabetical order.
func (r reference) Findings() (kinds []findingKind) {
	section := func(kind, lesson string) *findingKind {
		i := slices.IndexFunc(kinds, func(k findingKind) bool { return k.Kind == kind })
		if i < 0 {
			i = len(kinds)
			kinds = append(kinds, findingKind{Kind: kind, Symptom: r.T("finding." + kind + ".symptom"), Fix: r.T("finding." + kind + ".fix")})
		}
		if id, _ := evidence.SplitLesson(lesson); id != "" && kinds[i].Lesson == "" {
			link := "[" + lessonTitle(scenarios.Find(id), r.Lang) + "](" + r.scenarioFile(id) + ")"
			kinds[i].Lesson = r.T("docs.finding.lesson", "lesson", link)
		}
		return &kinds[i]
	}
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
		section(string(rule.Kind), rule.Lessons[""]).Recording = text.In(r.Lang, "analysis.finding."+string(rule.Kind)+".rule", args...)
	}
	for _, rule := range changes.Rules() {
		section(rule.Kind, rule.Lesson).Watch = r.T("finding." + rule.Kind + ".watch")
	}
	slices.SortFunc(kinds, func(a, b findingKind) int { return strings.Compare(a.Kind, b.Kind) })
	return kinds
}
