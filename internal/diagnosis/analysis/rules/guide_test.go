package rules_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
)

var invalidWriteCase = findingCase{"an invalid update", "invalid-write/rejected 1 []", func(o *operator, bug bool) {
	r := o.Start(web)
	r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web}, choose[int64](bug, 422, 500), "rejected")
	r.Succeed()
}}

func TestTheGuidesExampleRuleWorks(t *testing.T) {
	read := func(name string) string {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return strings.ReplaceAll(string(data), "\r", "")
	}
	compiled := read("guide_rule_test.go") + read("guide_test.go")
	blocks := regexp.MustCompile("(?s)```go\n(.*?) *```").FindAllStringSubmatch(read("../../../../docs/development/extending.md"), 2)
	for _, block := range blocks {
		if code := strings.ReplaceAll("\n"+block[1], "\n   ", "\n"); !strings.Contains(compiled, code[1:]) {
			t.Errorf("extending.md has an example that is not compiled:%s", code)
		}
	}
	all := rules.All
	rules.All = append(slices.Clone(all), rules.InvalidWrite)
	defer func() { rules.All = all }()
	for _, bug := range []bool{true, false} {
		o := newOperator("Widget", "")
		invalidWriteCase.play(o, bug)
		if got, want := warnings(analysis.Of(o.Rec)), choose(bug, invalidWriteCase.want, ""); got != want || len(blocks) != 2 {
			t.Errorf("bug=%t: got %q, want %q; %d examples", bug, got, want, len(blocks))
		}
	}
}
