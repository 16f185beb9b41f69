package share_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func shownCode(p *router.Router) loopplay.Code {
	if p.HasLoop() {
		return p.Loop.Panel().Code
	}
	return p.Code.Listing()
}

func TestTheRunningLineIsNeverFolded(t *testing.T) {
	var links []string
	for _, l := range scenarios.List() {
		links = append(links, "#code="+route.OwnCode+"&s="+l.ID)
	}
	for _, x := range scenarios.Exercises() {
		links = append(links, "#code="+route.OwnCode+"&ex="+x.ID)
	}
	gets := 0
	for _, link := range links {
		p := opened(link, laptop)
		for step := range p.Head().Line.Last() + 1 {
			p.Head().Seek(step)
			lines := p.Share.Recorder.StandaloneCode().Lines // marks the running lines of both kinds of pane
			for _, line := range lines {
				if strings.Contains(line.Class, "current") && line.Check != nil {
					t.Errorf("%s, step %d: line %s is running and folded", link, step, line.Gutter)
				}
			}
			if c := shownCode(p); c.Line > 0 && strings.Contains(c.Lines[c.Line].Text, "if err := r.Get(ctx, req.NamespacedName, w)") {
				gets++
				if next := c.Lines[c.Line+1].Text; !strings.Contains(next, "client.IgnoreNotFound(err)") {
					t.Errorf("%s, step %d: Get is followed by %q", link, step, next)
				}
			}
		}
	}
	if t.Logf("%d steps run the Get of the Widget", gets); gets == 0 {
		t.Error("no step shows IgnoreNotFound")
	}
}
