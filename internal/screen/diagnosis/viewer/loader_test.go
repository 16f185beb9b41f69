package viewer

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestAPartShowsUnprovenWarningsAsNotes(t *testing.T) {
	p := synthetic.New()
	widgets, c := p.Informer("Widget", ""), p.Controller("widget")
	c.Watch("For", widgets)
	widgets.Deliver(widgets.Put("shop/web"))
	for range 30 {
		r := c.Start("shop/web")
		widgets.Deliver(r.Update(widgets, "shop/web", synthetic.Field("status.lastSync")))
		r.Succeed()
	}
	data := encode(t, p.Rec)
	skipped, full := visit(t, "rec=sample"), visit(t, "rec=sample")
	skipped.send("skipped", "")
	full.m.maxBytes = len(data) - 2000
	for name, u := range map[string]*user{
		"whole":        open(t, data),
		"skipped":      skipped.stream(data, "loaded"),
		"full":         full.stream(data, "loaded"),
		"disconnected": visit(t, "rec=sample").stream(data, "disconnected"),
	} {
		warns := slices.ContainsFunc(u.m.findings, func(f analysis.Finding) bool { return f.Severity == analysis.Warning })
		explains := strings.Contains(words(u.view()), "is shown as a note")
		if whole := name == "whole"; len(u.m.findings) == 0 || warns != whole || explains == whole {
			t.Errorf("%s: %d findings, warns=%t, explains=%t", name, len(u.m.findings), warns, explains)
		}
	}
}
