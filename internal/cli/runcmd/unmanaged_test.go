//go:build (recorder || trials) && unix

package runcmd

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
)

func TestWithoutAManager(t *testing.T) { pinned(t).checkWithoutAManager() }

// checkWithoutAManager records tests that call Reconcile directly, with a fake client.
func (p project) checkWithoutAManager() {
	p = p.with("unmanaged")
	p.do("go", "list", "-mod=mod", "-test", "-deps", "./...")
	test := []string{"go", "test", "-v", "-vet=off", "./unmanaged"}
	_, names := p.record(append([]string{"--provoke=errors"}, test...)...)
	a := analysis.Of(p.load(names...))
	if faults := len(a.Faults) - 1; faults < 2 || len(a.Reconciles)-1 != 4+faults || len(rules.Find(a)) > 0 {
		p.Errorf("%d faults, %d reconciles and the findings %v", faults, len(a.Reconciles)-1, rules.Find(a))
	}

	dir := p.TempDir()
	p.env = append(p.env, "FAIL=1")
	p.try(runArgs(dir, test...)...)
	a = analysis.Of(p.load(segments(dir)...))
	var got []string
	for id := analysis.WriteID(1); int(id) < len(a.Writes); id++ {
		w := &a.Writes[id]
		effect, _ := a.Effect(id)
		got = append(got, fmt.Sprint(w.Method(), " ", effect, " ", a.Changes[w.ObservedChange()].Type, " ", a.Paths(w.ObservedChange()), a.IsDirect(w.Reconcile)))
	}
	for _, test := range codepath.Tests(a.Rec) {
		if test.Result != codepath.Passed {
			got = append(got, test.Name+": "+test.Message)
		}
	}
	p.compare("writes and failures", got, []string{
		"Create changed added [] true", "Patch changed updated [status.phase] true",
		"Create changed added [] true", "Patch changed updated [status.phase] true",
		"Update changed updated [status.phase] true",
		"Create changed added [] true", "Patch changed updated [status.phase] true",
		"Create dry-run unknown [] false", "Create changed added [] false", "Update no-op unknown [] false",
		"Create changed deleted [] false", "Create changed added [] false", "DeleteCollection changed deleted [] false",
		"Update changed updated [spec.nodeName] false", `TestSecret: got "[redacted]"`,
		"TestFrameworks: logged", "TestFrameworks/outside: ", "TestPanic: panic: planned"}, true)
}
