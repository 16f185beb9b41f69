//go:build (recorder || trials) && unix

package runcmd

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

func TestHandledErrors(t *testing.T) { pinned(t).with("handled").checkHandledErrors() }

// checkHandledErrors runs testdata/handled, and checks the outcome and the error of each key.
func (p project) checkHandledErrors() {
	_, names := p.record("go", "run", "./handled")
	a, got := analysis.Of(p.load(names...)), []string{}
	for _, r := range a.Reconciles[1:] {
		got = append(got, fmt.Sprintf("%s %s %q", a.KeyName(r.Key), r.Outcome, a.Rec.Text(r.Error)))
	}
	p.compare("reconciles", got, []string{`before failed "before failed"`, `after failed "after failed"`, `late failed "late failed"`,
		`dropped succeeded "dropped failed"`, `healthy succeeded ""`}, true)
}
