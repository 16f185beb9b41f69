//go:build browser

package browser

import (
	"cmp"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/markdown"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/scenarios"
)

// hostileLabels are syntax of Mermaid, Markdown or HTML.
var hostileLabels = []string{"end", "a;b", "#35;", "%%{init: {}}%%", "%% x", "<b>x</b>", "<img src=x>", "a<br/>b", "$$x^2$$", "```", "wrap: x",
	"style a:#f;", `"a" \n`, "a->>b: c", "@{shape}", "&amp;", "fa:fa-user", "[a](b) *c*", "ﬂ°°60¶ß", "</script>", "::error::x", "长名字：值"}

// testedFindings returns the findings of the rules' own test cases, which include the kinds that need a recorder.
func testedFindings(t *testing.T) (all []evidence.Finding) {
	name := filepath.Join(t.TempDir(), "examples.json")
	cmd := exec.Command("go", "test", "-vet=off", "./internal/diagnosis/analysis/rules", "-count=1", "-run", "TestEveryCaseCanBeShared", "-examples", name)
	cmd.Dir = Root(t)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	data, err := os.ReadFile(name)
	if err = cmp.Or(err, json.Unmarshal(data, &all)); err != nil {
		t.Fatal(err)
	}
	return all
}

// outage returns a recording with a watch outage, which is never a warning and so has no test case.
func outage() *trace.Recorder {
	const key = "shop/web"
	p := synthetic.New()
	widgets, c := p.Informer("Widget", ""), p.Controller("widget")
	c.Watch("For", widgets)
	widgets.Deliver(widgets.Put(key))
	p.Emit(trace.Event{Op: trace.ReflError, Part: widgets.Reflector, Val: p.Rec.Intern("connection refused")}, 0, 0)
	for range 12 {
		r := c.Start(key)
		r.Update(widgets, key, synthetic.Field("status.lastSync"))
		r.Fail("conflict")
		c.Fire(key)
	}
	p.Sleep(time.Second)
	return p.Rec
}

func recordedFindings(rec *trace.Recorder) (all []evidence.Finding) {
	a := analysis.Of(rec)
	for _, f := range rules.Find(a) {
		all = append(all, explain.New(a, "en").Finding(f))
	}
	return all
}

func watchFindings(t *testing.T, file string) []evidence.Finding {
	f, err := input.Open(strings.NewReader(file), input.MaxCLI)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := f.Trace()
	if err != nil {
		t.Fatal(err)
	}
	return watchreport.Report{Tracker: rec.Changes, Lang: "en"}.Document().Findings()
}

// findingsToDraw returns a finding of each kind and variant, and findings with hostile names.
func findingsToDraw(t *testing.T) (all []evidence.Finding) {
	seen, found := map[string]bool{}, append(testedFindings(t), recordedFindings(outage())...)
	for _, l := range scenarios.List() {
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		found = append(found, recordedFindings(run.Recorder)...)
	}
	for i := 0; i < len(found); i++ {
		f := found[i]
		if found = append(found, f.Symptoms...); !seen[f.Kind+"/"+f.Variant] {
			all = append(all, f)
		}
		seen[f.Kind+"/"+f.Variant], seen[f.Kind] = true, true
	}
	crashes, err := os.ReadFile(filepath.Join(Root(t), "internal", "cli", "watchreport", "testdata", "memory.jsonl.gz"))
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range slices.Concat(watchFindings(t, synthetic.Watch(true)), watchFindings(t, synthetic.Harms(true)), watchFindings(t, string(crashes))) {
		all, seen["watch "+f.Kind] = append(all, f), true
	}
	for _, kind := range rules.Kinds() {
		if !seen[kind] {
			t.Errorf("no recording has a finding of the kind %s", kind)
		}
	}
	for _, kind := range changes.Kinds() {
		if !seen["watch "+kind] {
			t.Errorf("no watch has a finding of the kind %s", kind)
		}
	}

	const hostile = "end;%%{x}%%<b>#35;```"
	recorded := recordedFindings(synthetic.Workload(20_000).Rewrite(func(role, s string) string {
		if role == "rv" {
			return s
		}
		return hostile + s
	}))
	watched := watchFindings(t, regexp.MustCompile(`gitops|replicas|lastSync|settings|shop|widget-`).ReplaceAllString(synthetic.Watch(true), hostile+"$0"))
	if len(recorded) == 0 || len(watched) == 0 {
		t.Errorf("the files with hostile names have %d and %d findings", len(recorded), len(watched))
	}
	all = slices.Concat(all, recorded, watched)
	for _, label := range hostileLabels {
		from, to := evidence.Actor{Role: evidence.Controller, Name: label}, evidence.Actor{Role: evidence.Server, Name: label}
		steps := []evidence.Step{{Actor: from, Action: evidence.Local, Label: label, Result: label, Fault: label, Stack: []trace.Frame{{File: "a.go", Line: 1}}}}
		for _, action := range []evidence.Action{evidence.Request, evidence.Read, evidence.Event, evidence.Enqueue} {
			steps = append(steps, evidence.Step{Actor: from, Target: to, Action: action, Label: label, Result: label})
		}
		all = append(all, evidence.Finding{Kind: label, Occurrences: []evidence.Occurrence{{Steps: steps}}})
		link := evidence.Link{Writer: label, Name: label, Change: label, Relation: label}
		all = append(all, evidence.Finding{Kind: label, Chain: evidence.Chain{Links: []evidence.Link{link, link}, Leads: true}})
	}
	return all
}

func TestMermaidDrawsEveryFinding(t *testing.T) {
	t.Parallel()
	cache, _ := os.UserCacheDir()
	library, err := os.ReadFile(filepath.Join(cache, "informerscope/mermaid/node_modules/mermaid/dist/mermaid.min.js"))
	if err != nil {
		t.Fatalf("Mermaid is missing (%v); run tools/need mermaid", err)
	}
	site := Serve(t)
	script := site.File("/mermaid.js", http.StatusOK, "text/javascript; charset=utf-8", string(library))
	p := Open(t, site.Page("/mermaid", `<!doctype html><link rel="icon" href="data:,"><script src="`+script+`"></script><main></main>`), Options{})
	p.Wait("window.mermaid")
	fence, squeeze := regexp.MustCompile("(?s)\n```mermaid\n(.*?)\n```\n"), func(s string) string { return strings.Join(strings.Fields(s), "") }
	all := findingsToDraw(t)
	t.Logf("%d diagrams", len(all))
	for _, f := range all {
		block := fence.FindStringSubmatch(markdown.Finding(&f, markdown.Options{}))
		if block == nil {
			t.Errorf("%s has no diagram", f.Kind)
			continue
		}
		source, _ := json.Marshal(block[1])
		drawn := Eval[string](p, `mermaid.render('diagram', `+string(source)+`).then(({svg}) => {
			const main = document.querySelector('main');
			main.innerHTML = svg;
			return main.querySelector('a, img, b, script, math') ? 'markup' : [...main.querySelectorAll('text, foreignObject')].map(e => e.textContent).join('');
		}, String)`)
		var texts []string
		for _, l := range f.Chain.Links {
			if f.Chain.Leads {
				texts = append(texts, l.Writer, l.Object(), l.Change, l.Relation)
			}
		}
		for _, step := range f.Steps() {
			if !f.Chain.Leads {
				texts = append(texts, step.Actor.Name, step.Label, step.Result, step.Fault)
			}
		}
		for _, text := range texts {
			if start := []rune(squeeze(text)); !strings.Contains(squeeze(drawn), string(start[:min(len(start), 40)])) {
				t.Errorf("%s: the diagram lacks %q: %s\n%s", f.Kind, text, drawn, block[1])
				break
			}
		}
	}
}
