package cut

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
)

func TestACutOutlivesChangesToItsRule(t *testing.T) {
	a, _ := loopWithSymptoms()
	rec, err := Finding(t.Context(), a, rules.Find(a)[0])
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasSuffix(rec.Process.Findings, " hot-loop,warning,widget,shop/web") {
		t.Fatalf("the cut lists %q", rec.Process.Findings)
	}
	made := rec.Process.Findings
	for name, c := range map[string]struct {
		change func(found []analysis.Finding) []analysis.Finding
		want   string
	}{
		"no change": {func(found []analysis.Finding) []analysis.Finding { return found }, "warning hot-loop"},
		"variant":   {func(found []analysis.Finding) []analysis.Finding { found[0].Variant = "new"; return found }, "warning hot-loop"},
		"line":      {func(found []analysis.Finding) []analysis.Finding { found[0].Site = 0; return found }, "warning hot-loop"},
		"severity":  {func(found []analysis.Finding) []analysis.Finding { found[0].Severity = analysis.Note; return found }, "note hot-loop"},
		"a symptom now": {func(found []analysis.Finding) []analysis.Finding {
			found[0].Severity = analysis.Note
			return []analysis.Finding{{Kind: "new", Symptoms: found}}
		}, "warning hot-loop"},
		"gone": {func([]analysis.Finding) []analysis.Finding { return nil }, ""},
	} {
		signatures := strings.Join(a.Signatures(rules.Find(a)), " ") // all that release 78b2f0a2 wrote
		for list, notice := range map[string]string{made: "a hot-loop finding for widget shop/web", signatures: "none of them is found"} {
			rec.Process.Findings = list
			cut := analysis.Of(rec)
			var got []string
			for _, f := range cut.Genuine(c.change(rules.Find(cut))) {
				got = append(got, fmt.Sprint(f.Severity, " ", f.Kind))
			}
			x := explain.New(cut, "en")
			said := strings.Contains(fmt.Sprint(x.Overview(cut.Overview()).NotChecked), notice) && !strings.Contains(x.Verdict(cut.Overview()), "No findings")
			if strings.Join(got, "; ") != c.want || said != (c.want == "") {
				t.Errorf("%s, %q: got %q, want %q; notice: %t", name, list, got, c.want, said)
			}
		}
	}
}

func TestAnAnonymisedCutKeepsItsNames(t *testing.T) {
	a, _ := loopWithSymptoms()
	rec := Apply(a, Filter{Since: a.End() - 1e9, Until: a.End()}, rules.Find(a))
	rec = anonymise.New().Copy(&trace.File{Recorder: rec}).Recorder
	cut := analysis.Of(rec)
	names := analysis.ParseCutList(rec.Process.Findings).Names
	if got, want := fmt.Sprint(names), fmt.Sprint(cut.Names(rules.Find(cut))); got != want || len(names) != 1 || strings.Contains(got, "shop") {
		t.Errorf("the cut lists %s and shows %s", got, want)
	}
}

func TestANameCanHoldAnyText(t *testing.T) {
	list := analysis.CutList{Signatures: []string{"0123abcd"}, Names: []analysis.FindingName{{Kind: "leak", Severity: analysis.Note, Controller: "a, b", Key: "{Name:\"x y\"}\n100%"}}}
	if got := analysis.ParseCutList(list.String()); fmt.Sprint(got.Signatures, got.Names) != fmt.Sprint(list.Signatures, list.Names) {
		t.Errorf("got %+v", got)
	}
}
