package site

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/scenarios"
)

// findingSections returns the manual's text about each kind of finding.
func findingSections(t *testing.T, lang string) map[string]string {
	t.Helper()
	text := texts(t)["docs/"+langFolder(lang)+"reference/findings.md"]
	sections := map[string]string{}
	for _, m := range regexp.MustCompile(`(?m)^### ([a-z-]+)\n((?:\n|[^#].*\n)*)`).FindAllStringSubmatch(text, -1) {
		sections[m[1]] = m[2]
	}
	return sections
}

func TestDocsDescribeEveryFindingWithItsLesson(t *testing.T) {
	lessons := map[string]string{}
	for _, rule := range changes.Rules() {
		lessons[rule.Kind], _ = evidence.SplitLesson(rule.Lesson)
	}
	for _, rule := range rules.All {
		lessons[string(rule.Kind)], _ = evidence.SplitLesson(rule.Lessons[""])
	}
	for _, lang := range scenarios.Languages {
		sections := findingSections(t, lang)
		if got, want := slices.Sorted(maps.Keys(sections)), slices.Sorted(maps.Keys(lessons)); !slices.Equal(got, want) {
			t.Errorf("findings.md in %s describes %v, want %v", lang, got, want)
		}
		for kind, id := range lessons {
			if id == "" {
				continue
			}
			link := "[" + lessonTitle(scenarios.Find(id), lang) + "](scenarios/lessons/" + id + ".iq)"
			if !strings.Contains(strings.ReplaceAll(sections[kind], "../", ""), link) {
				t.Errorf("findings.md in %s: %s lacks the link %s", lang, kind, link)
			}
		}
	}
}

func TestDocsStateEveryThresholdOfARule(t *testing.T) {
	quantity := regexp.MustCompile(`\d+(?:[,.]\d+)*(?: (?:ms|s|min)\b)?`)
	for _, lang := range scenarios.Languages {
		sections := findingSections(t, lang)
		for _, rule := range rules.All {
			stated := quantity.FindAllString(sections[string(rule.Kind)], -1)
			for name, value := range rule.Thresholds {
				var want string
				switch value := value.(type) {
				case int:
					want = explain.Count(value)
				case int64:
					want = explain.Duration(value)
				}
				i := slices.Index(stated, want)
				if i < 0 {
					t.Errorf("findings.md in %s: %s does not state its threshold %q, which is %s", lang, rule.Kind, name, want)
					continue
				}
				stated = slices.Delete(stated, i, i+1) // two equal thresholds need two mentions
			}
		}
	}
}
