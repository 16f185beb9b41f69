package htmlreport

import (
	"html"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/ui/link"
)

func TestTextStaysText(t *testing.T) {
	const s = `</script></title><img src=x onerror="a()">$0`
	actor, frame := evidence.Actor{Role: evidence.Controller, Name: s}, trace.Frame{Func: s, File: s, Line: 1}
	step := evidence.Step{Actor: actor, Label: s, Result: s, Fault: s, Stack: []trace.Frame{frame, frame}}
	r := Report{Recording: []byte(s), Open: link.Link{Process: s}, Sections: []Section{{Title: s, Overview: evidence.Overview{NotChecked: evidence.Section{Rows: []evidence.Row{{Text: s}}}},
		Findings: []evidence.Finding{{Severity: evidence.Warning, Title: s, Brief: s, Headline: s, Detail: s, Advice: s, Facts: []string{s}, Occurrences: []evidence.Occurrence{{Steps: []evidence.Step{step}}}}},
		Source:   func(f trace.Frame) trace.Excerpt { return trace.Excerpt{Frame: f, First: 1, Lines: []string{s}} }}}}
	app := App{
		Index: []byte(`<html lang="en"><head><title>x</title></head><body><main id="boot"></main></body></html>`),
		Web:   fstest.MapFS{"dist/diagnosis.wasm.gz": {}, "dist/diagnosis-worker.js": {}, "viewer/diagnosis.js": {}, "viewer/diagnosis-client.js": {}, "viewer/viewer.css": {}, "viewer/changes.css": {}, "viewer/dom.js": {}, "viewer/graph.js": {}, "viewer/graph.css": {}, "viewer/source.js": {}},
	}
	var b strings.Builder
	if err := r.Write(&b, app); err != nil {
		t.Fatal(err)
	}
	page := b.String()
	if strings.Contains(page, "<img") || strings.Count(page, "<script") != strings.Count(page, "</script") || strings.Count(page, "</title") != 1 {
		t.Errorf("text has become markup:\n%s", page)
	}
	if !strings.Contains(page, "<mark><i>1</i><code>"+html.EscapeString(s)) || !strings.Contains(page, "<h1><b>"+html.EscapeString(s)) {
		t.Errorf("the page lacks the finding or its line:\n%s", page)
	}
	if !strings.Contains(page, ">1. warning · ") {
		t.Errorf("the finding's number does not precede its severity:\n%s", page)
	}
}
