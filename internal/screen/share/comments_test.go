package share_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestLinksForReadersHaveNoComments(t *testing.T) {
	const written, public = "# note\nworkers: W1 # note\n\nAdd a\nW1 Get\n", "#\nworkers: W1\n\nAdd a\nW1 Get\n"
	p := opened("#p=edit", editor.Typed{Text: written, Line: 1})
	app := p
	for app.HasTimer("edit") {
		p.Update(noon, effect.Rang{Name: "edit"})
	}
	for _, e := range p.Update(noon, screen.OpenShare{}) {
		if request, ok := e.(editor.Compress); ok {
			p.Update(noon, editor.Compressed{N: request.N, Text: route.Pack(request.Text)})
		}
	}
	excerpt := app.Share.Excerpt()
	for name, link := range map[string]string{
		"the link": app.Share.Address(false), "a snippet's link": excerpt.Link, "the iframe": excerpt.Frame, "the slide": excerpt.Present,
		"the HTML file's link": app.Share.Recorder.Record(0, 2, "https://here/", nil, false).Steps[1].Link,
	} {
		if !strings.Contains(link, "iq="+route.Pack(public)) {
			t.Errorf("%s is %s, and should have the scenario without its comments", name, link)
		}
	}
	script, _ := app.Share.Script()
	if script != written || !strings.Contains(app.Share.CodeBlock(), written) || !strings.Contains(app.CurrentLink(), route.Pack(written)) {
		t.Errorf("the author's file, block or address bar lacks comments: %q, %q, %s", script, app.Share.CodeBlock(), app.CurrentLink())
	}
}
