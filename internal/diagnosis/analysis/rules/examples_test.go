package rules_test

import (
	"encoding/json"
	"flag"
	"os"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/cut"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
)

var examplesFile = flag.String("examples", "", "write the finding of each case to this JSON `file`, for the Mermaid test in internal/testing/browser")

func TestEveryCaseCanBeShared(t *testing.T) {
	var examples []evidence.Finding
	for i, c := range findingCases {
		o := newOperator("Widget", "")
		c.play(o, true)
		a := analysis.Of(o.Rec)
		for _, f := range rules.Find(a) {
			small, err := cut.Finding(t.Context(), a, f)
			if err != nil {
				t.Fatal(err)
			}
			part := analysis.Of(small)
			if found := rules.Find(part); len(found) == 0 || part.Signature(&found[0]) != a.Signature(&f) {
				t.Errorf("%s: the cut for %s/%s shows %q", c.name, f.Kind, f.Variant, outline(part))
			}
			said := explain.New(a, []string{"en", "zh"}[i%2]).Finding(f)
			said.Occurrences, said.Example = []evidence.Occurrence{{Steps: said.Steps()}}, 0
			examples = append(examples, said)
		}
	}
	if *examplesFile == "" {
		return
	}
	data, _ := json.Marshal(examples) // strings and numbers always encode
	if err := os.WriteFile(*examplesFile, data, 0o600); err != nil {
		t.Fatal(err)
	}
}
