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
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

func TestFinding(t *testing.T) {
	pool, cache := evidence.Actor{Role: evidence.Controller, Name: "pool controller"}, evidence.Actor{Role: evidence.Cache, Name: "Pod cache"}
	stack := []trace.Frame{{Func: "example.com/pool.list", File: "/src/pool/list.go", Line: 7}, {Func: "example.com/pool.Reconcile", File: "/src/pool/pool.go", Line: 31}}
	f := &evidence.Finding{Kind: "stale-read", Severity: evidence.Warning, Title: "Stale read", Brief: "pool · 1 key",
		Headline: "Reconcile #2 missed a Pod.", Detail: "It happened once.", Advice: "Use expectations.", Facts: []string{"Missed: web-1"},
		Occurrences: []evidence.Occurrence{{Steps: []evidence.Step{
			{Actor: pool, Target: cache, Action: evidence.Read, Label: "List Pod", Result: "0 items", Stack: stack, Fault: "The stale read"},
			{Actor: cache, Target: pool, Action: evidence.Event, Label: "ADDED web-1"},
			{Actor: pool, Action: evidence.Local, Label: "Returns"},
		}}}}
	want := strings.ReplaceAll(`### 2. Warning: Stale read ('stale-read')

pool · 1 key

Reconcile '#2' missed a Pod. It happened once.

- Missed: web-1

'''mermaid
sequenceDiagram
    participant P1 as pool controller
    participant P2 as Pod cache
    rect rgba(229, 72, 77, 0.16)
    P1->>P2: 1. List Pod
    P2-->>P1: 0 items
    Note over P1: The stale read<br/>list.go:7
    end
    P2-)P1: 2. ADDED web-1
    Note over P1: 3. Returns
'''

**Where**

- Step 1: **The stale read** · List Pod → 0 items
  - 'list.go:7' · 'pool.list'
  - called from 'pool.go:31' · 'pool.Reconcile'

**How to fix it**

Use expectations.

<sub>'manager' · client-go v0.37.2 · Found by Informerscope</sub>
`, "'", "`")
	if got := Finding(f, Options{Number: 2, Process: trace.Process{Program: "manager", ClientGo: "v0.37.2"}}); got != want {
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
