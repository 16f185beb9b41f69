package rules_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/rules"
)

var _ = addCases([]findingCase{
	{"duplicates, or expectations", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for i := range 2 {
			r := o.Start(web)
			if r.List(pods); i == 0 || bug {
				r.Create(pods, web+"-")
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"a second head, or the first child of another group", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for _, groups := range [][]string{{"-head-", "-worker-"}, {choose(bug, "-head-", "-proxy-")}} {
			r := o.Start(web)
			for _, group := range groups {
				r.List(pods)
				r.Create(pods, web+group)
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"repeated conflicts, or one", "stale-read/conflict 4 []", func(o *operator, bug bool) {
		conflicts(o, choose(bug, 5, 2))
	}},
	{"conflicts that last, or that resolve", "stale-read/conflict 4 []", func(o *operator, bug bool) {
		if conflicts(o, 5); !bug {
			o.Start(web).Succeed()
		}
	}},
})

func TestAdviceFitsTheLibraryVersion(t *testing.T) {
	for _, c := range []struct {
		runtime, clientGo int // minor versions
		want              string
	}{{24, 36, "use Patch."}, {25, 37, "EnableReadYourWritesConsistency."}, {0, 38, "util/consistency."}} {
		o := newOperator("Widget", "")
		o.Rec.Process.ControllerRuntime, o.Rec.Process.ClientGo = fmt.Sprintf("v0.%d.0", c.runtime), fmt.Sprintf("v0.%d.0", c.clientGo)
		conflicts(o, 5)
		a := analysis.Of(o.Rec)
		if got := explain.New(a, "en").Summary(rules.Find(a)[0]).Advice; !strings.HasSuffix(got, c.want) {
			t.Errorf("%+v: %q", c, got)
		}
	}
}
