//go:build browser

package browser

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/markdown"
	"github.com/informerscope/informerscope/internal/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/scenarios"
)

// hostileLabels are syntax of Mermaid, Markdown or HTML.
var hostileLabels = []string{"end", "a;b", "#35;", "%%{init: {}}%%", "%% x", "<b>x</b>", "<img src=x>", "a<br/>b", "$$x^2$$", "```", "wrap: x",
	"style a:#f;", `"a" \n`, "a->>b: c", "@{shape}", "&amp;", "fa:fa-user", "[a](b) *c*", "ﬂ°°60¶ß", "</script>", "::error::x", "长名字：值"}

// unsimulated returns recordings with the kinds of finding that no lesson produces.
func unsimulated() (all []*trace.Recorder) {
	const key = "shop/web"
	record := func(play func(*synthetic.Process, *synthetic.Informer, *synthetic.Controller)) {
		p := synthetic.New()
		widgets, c := p.Informer("Widget", ""), p.Controller("widget")
		c.Watch("For", widgets)
		widgets.Deliver(widgets.Put(key))
		play(p, widgets, c)
		p.Sleep(time.Second)
		all = append(all, p.Rec)
	}
	record(func(_ *synthetic.Process, widgets *synthetic.Informer, c *synthetic.Controller) {
		r := c.Start(key)
		r.Reject(widgets, synthetic.Request{Verb: trace.VerbPatch, Key: key}, 429, "too many requests")
		r.Succeed()
	})
	record(func(_ *synthetic.Process, widgets *synthetic.Informer, c *synthetic.Controller) {
		for range 40 {
			r := c.Start(key)
			r.Update(widgets, key)
			r.RequeueAfter(time.Second)
			c.Fire(key)
		}
	})
	record(func(p *synthetic.Process, widgets *synthetic.Informer, c *synthetic.Controller) {
		p.Emit(trace.Event{Op: trace.ReflError, Part: widgets.Reflector, Val: p.Rec.Intern("connection refused")}, 0, 0)
		for range 12 {
			r := c.Start(key)
			r.Update(widgets, key, synthetic.Field("status.lastSync"))
			r.Fail("conflict")
			c.Fire(key)
		}
	})
	return all
}

// findingsToDraw returns a finding of each kind and variant in the traces, and findings with hostile names.
func findingsToDraw(t *testing.T) (all []evidence.Finding) {
	seen, traces := map[string]bool{}, unsimulated()
	for _, l := range scenarios.List() {
		run, err := l.Run(l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		traces = append(traces, run.Recorder)
	}
	for _, rec := range traces {
		a := analysis.Of(rec)
		found := rules.Find(a)
		for i := 0; i < len(found); i++ {
			f := found[i]
			if found = append(found, f.Symptoms...); !seen[string(f.Kind)+"/"+f.Variant] {
				all = append(all, explain.New(a, []string{"en", "zh"}[len(all)%2]).Finding(f))
			}
			seen[string(f.Kind)+"/"+f.Variant], seen[string(f.Kind)] = true, true
		}
	}
	for _, rule := range rules.All {
		if !rule.RecordedOnly && !seen[string(rule.Kind)] {
			t.Errorf("no trace has a finding of the kind %s", rule.Kind)
		}
	}
	for _, label := range hostileLabels {
		from, to := evidence.Actor{Role: evidence.Controller, Name: label}, evidence.Actor{Role: evidence.Server, Name: label}
		steps := []evidence.Step{{Actor: from, Action: evidence.Local, Label: label, Result: label, Fault: label, Stack: []trace.Frame{{File: "a.go", Line: 1}}}}
		for _, action := range []evidence.Action{evidence.Request, evidence.Read, evidence.Event, evidence.Enqueue} {
			steps = append(steps, evidence.Step{Actor: from, Target: to, Action: action, Label: label, Result: label})
		}
		all = append(all, evidence.Finding{Kind: label, Occurrences: []evidence.Occurrence{{Steps: steps}}})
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
	for _, f := range findingsToDraw(t) {
		block := fence.FindStringSubmatch(markdown.Finding(&f, markdown.Options{}))
		if block == nil {
			t.Errorf("%s has no diagram", f.Kind)
			continue
		}
		source, _ := json.Marshal(block[1])
		drawn := Eval[string](p, `mermaid.render('diagram', `+string(source)+`).then(({svg}) => {
			const main = document.querySelector('main');
			main.innerHTML = svg;
			return main.querySelector('a, img, b, script, math') ? 'markup' : [...main.querySelectorAll('text')].map(e => e.textContent).join('');
		}, String)`)
		for _, step := range f.Steps() {
			for _, text := range []string{step.Actor.Name, step.Label, step.Result, step.Fault} {
				if start := []rune(squeeze(text)); !strings.Contains(squeeze(drawn), string(start[:min(len(start), 40)])) {
					t.Fatalf("%s: the diagram lacks %q: %s\n%s", f.Kind, text, drawn, block[1])
				}
			}
		}
	}
}
