package router

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/domtest"
)

const podWatch = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","resourceVersion":"1"}}
{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","resourceVersion":"2"}}`

func openTrace(options string) *fileShell {
	s := openWithFile("#p=course", podWatch)
	s.Trace.PrefersGraph = true
	s.do(screen.Opened{Hash: "#p=trace&src=pods.json" + options})
	return s
}

func TestALinkChoosesTheViewOfATrace(t *testing.T) {
	for options, want := range map[string]string{
		"": "Pause", "&lang=en&theme=dark": "Pause", "&embed&trace.show=graph&autoplay=1": "Pause",
		"&motion=none": "Play", "&trace.show=graph&t=1s": "Play", "&embed&trace.show=graph": "Play",
		"&step=3": "steps", "&embed": "steps", "&view=fifo": "steps", "&embed&present=1&trace.show=graph": "steps", "&trace.show=steps": "steps",
		"&present=1": "Pause", "&present=1&trace.show=graph": "Pause", "&present=1&step=3": "steps",
	} {
		s := openTrace(options)
		got := "steps"
		if !s.Playing() {
			got = domtest.Find("data-act", "play", s.Trace.View().Body...).Get("aria-label")
		}
		if got != want {
			t.Errorf("%q shows %s, want %s", options, got, want)
		}
	}
}

// plainShell renders every part at once.
type plainShell struct{ screen.Shell }

func (plainShell) Part(_ string, _ func() any, render func() *dom.Node) *dom.Node { return render() }
func (plainShell) Later(func())                                                   {}
func (plainShell) Mounted() bool                                                  { return false }

func TestTheViewsOfATraceKeepTheMoment(t *testing.T) {
	s := openTrace("&motion=none&step=9")
	s.Shell = plainShell{}
	s.do(domtest.Click(t, "data-act", "trace-graph", s.Trace.View().Head))
	s.do(domtest.Click(t, "data-act", "trace-steps", s.Trace.View().Body...))
	if s.Head().Step != 9 {
		t.Errorf("the steps reopen at %d", s.Head().Step)
	}
	s.do(screen.Key{Name: "Home"})
	if link := s.CurrentLink(); !strings.Contains(link, "trace.show=steps") {
		t.Errorf("a reload of %s would open the graph", link)
	}
}
