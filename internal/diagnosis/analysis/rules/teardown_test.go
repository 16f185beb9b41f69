package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestAStoppedTestServerGivesNoWarning(t *testing.T) {
	for _, c := range []struct {
		program, address string
		want             analysis.Severity
	}{
		{"controller.test", "127.0.0.1:4711", analysis.Note},
		{"controller.test", "127.0.0.1:471", analysis.Warning}, // another service
		{"manager", "127.0.0.1:4711", analysis.Warning},
	} {
		s := synthetic.NewShop()
		s.Rec.Process.Program = c.program
		pods := s.InformerLike(trace.Component{ObjectKind: "Pod", Resource: "pods", Cluster: "127.0.0.1:4711"})
		s.Create("shop/web")
		r := s.Widget.Start("shop/web")
		r.Reject(pods, synthetic.Request{Verb: trace.VerbUpdate, Key: "shop/web-0"}, 0, "dial tcp "+c.address+": connect: connection refused")
		r.Succeed()
		s.Sleep(time.Second)
		if found := findInPeers(s)[0]; len(found) != 1 || found[0].Severity != c.want {
			t.Errorf("%+v: found %+v", c, found)
		}
	}
}
