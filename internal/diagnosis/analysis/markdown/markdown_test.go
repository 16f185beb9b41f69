package markdown

import (
	"bytes"
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

func TestFinding(t *testing.T) {
	pool, cache := evidence.Actor{Role: evidence.Controller, Name: "pool controller"}, evidence.Actor{Role: evidence.Cache, Name: "Pod cache"}
	stack := []trace.Frame{{Func: "example.com/pool.list", File: "/src/pool/list.go", Line: 7}, {Func: "example.org/lib/v2/run.Reconcile", File: "/src/pool/pool.go", Line: 31}}
	f := &evidence.Finding{Kind: "stale-read", Severity: evidence.Warning, Title: "Stale read", Brief: "pool · 1 key",
		Headline: "Reconcile #2 missed a Pod.", Detail: "It happened once.", Advice: "Use expectations.", Facts: []string{"Missed: web-1"},
		Occurrences: []evidence.Occurrence{{Steps: []evidence.Step{
			{Actor: pool, Target: cache, Action: evidence.Read, Reconcile: 2, Label: "List Pod", Result: "0 items", Stack: stack, Fault: "The stale read"},
			{Actor: cache, Target: pool, Action: evidence.Event, Label: "ADDED web-1"},
			{Actor: pool, Action: evidence.Local, Reconcile: 2, Label: "Returns"},
		}}}}
	want := strings.ReplaceAll(`### 2. Warning: Stale read ('stale-read')

Reconcile '#2' missed a Pod. It happened once.

**Cause**

- **The stale read** (step 1): pool controller, reconcile 2: List Pod → 0 items
  - at 'pool/list.go:7' · 'pool.list'
    '''go
    6   // ::error::'''
    7 → c.List(ctx, &pods)
    '''
  - called from 'example.org/lib/v2/run/pool.go:31' · 'run.Reconcile'
- Missed: web-1

**How to fix it**

Use expectations.

'''mermaid
sequenceDiagram
    participant P1 as pool controller
    participant P2 as Pod cache
    rect rgba(229, 72, 77, 0.16)
    P1->>P2: 1. List Pod<br/>(reconcile 2)
    P2-->>P1: 0 items
    Note over P1: The stale read<br/>list.go:7
    end
    P2-)P1: 2. ADDED web-1
    Note over P1: 3. Returns
'''

<details><summary>The steps as text</summary>

1. pool controller, reconcile 2: List Pod → 0 items · 'pool/list.go:7'
2. Pod cache: ADDED web-1
3. pool controller, reconcile 2: Returns

</details>

<sub>pool · 1 key · 'manager' · client-go v0.37.2 · Found by Informerscope</sub>
`, "'", "`")
	source := func(f trace.Frame) trace.Excerpt {
		return trace.Excerpt{Frame: f, First: 6, Lines: []string{"\t// ::error::```", "\tc.List(ctx, &pods)"}}
	}
	if got := Finding(f, Options{Number: 2, Source: source, Process: trace.Process{Program: "manager", Module: "example.com", ClientGo: "v0.37.2"}}); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestTextStaysText(t *testing.T) {
	pieces := strings.Fields("@ann #12 GH-3 a@example.com http://example.com www.example.com :+1: ::error:: ` `` ``` ~~~ * _ - + 1. 2) > # [ ] ( ) ! <b> </script> &amp; \\ | $x$ --- 长 é . , a")
	pieces = append(pieces, " ", " ", " ", "    ")
	code, inert := regexp.MustCompile(`<code>.*?</code>`), regexp.MustCompile(`^<p>[^<@#$]*</p>\n$`)
	tags := strings.NewReplacer("<p>", "", "</p>\n", "", "<code>", "", "</code>", "", " ", "")
	parser := goldmark.New(goldmark.WithExtensions(extension.GFM))
	random := rand.New(rand.NewPCG(1, 0))
	for range 3000 {
		plain := pieces[random.IntN(len(pieces)-4)]
		for range random.IntN(6) {
			plain += pieces[random.IntN(len(pieces))]
		}
		var page bytes.Buffer
		source := Text(plain)
		if err := parser.Convert([]byte(source), &page); err != nil {
			t.Fatal(err)
		}
		shown := html.UnescapeString(tags.Replace(page.String()))
		isCommand := strings.HasPrefix(source, "::") || strings.Contains(source, "##[")
		if isCommand || !inert.MatchString(code.ReplaceAllString(page.String(), "")) || shown != strings.ReplaceAll(plain, " ", "") {
			t.Fatalf("%q became %q and %q", plain, source, page.String())
		}
	}
}
