package linecheck

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/listing/walk"
)

// These limits keep a failure readable.
const (
	maxDifferences = 12
	maxCandidates  = 5
	maxLines       = 80
)

// Checker compares walks with logs, and remembers which paths a real run has confirmed.
type Checker struct {
	t         *testing.T
	required  Literals
	confirmed map[string]bool // paths and functions
	reported  map[string]bool

	calls, alterations int
}

// New returns a checker for the functions and paths in some files of package walk.
func New(t *testing.T, files ...string) *Checker {
	return &Checker{t: t, required: ReadLiterals(t, files...), confirmed: map[string]bool{}, reported: map[string]bool{}}
}

// Compare fails the test unless each call of the checker's functions in the walks has its own real call within
// the periods from and to. Pass the walks of a scenario in order.
func (c *Checker) Compare(scenario string, log *Log, from, to int, walks ...*walk.Walk) {
	log.mu.Lock()
	defer log.mu.Unlock()
	for _, w := range walks {
		for _, ours := range claims(w, from, to) {
			isInstrumented := ours.Func.Module().Path == os.Getenv(moduleVariable)
			if !isInstrumented || !slices.Contains(c.required.Funcs, ours.Func.Name) {
				continue
			}
			if f, start := ours.find(log.frames); f != nil {
				c.confirm(ours, f, start)
			} else {
				c.report(scenario, ours, log)
			}
		}
	}
}

// confirm uses up the real lines. If the claim has a new path, it first proves that no alteration would pass.
func (c *Checker) confirm(ours claim, f *Frame, start int) {
	if slices.ContainsFunc(ours.paths, func(path string) bool { return !c.confirmed[path] }) {
		for _, altered := range ours.alterations() {
			c.alterations++
			if altered.index(f) == start {
				c.t.Errorf("the comparison accepts an altered path\n\toriginal %v\n\taltered  %v", ours, altered)
			}
		}
	}
	for _, path := range ours.paths {
		c.confirmed[path] = true
	}
	c.confirmed[f.Function] = true
	c.calls++
	f.claimed = true
	f.matched = start + len(ours.lines)
}

func (c *Checker) report(scenario string, ours claim, log *Log) {
	shape := fmt.Sprint(ours.Func.Name, ours.lines)
	if c.reported[shape] || len(c.reported) == maxDifferences {
		return
	}
	c.reported[shape] = true
	var candidates []string
	for _, f := range log.frames {
		lines := slices.DeleteFunc(slices.Clone(f.lines[f.matched:]), func(l line) bool { return !ours.covers(l.period) })
		if f.Function == ours.Func.Name && len(lines) > 0 && len(candidates) < maxCandidates {
			lines = lines[:min(len(lines), maxLines)]
			candidates = append(candidates, fmt.Sprintf("\n\treal %s(%s) %v returned=%t", f.Function, keyName(f.Key), lines, f.returned))
		}
	}
	c.t.Errorf("%s, periods %d to %d: no real call ran these lines\n\tours %v%s", scenario, ours.from, ours.to, ours, strings.Join(candidates, ""))
}

// Finish fails the test if a function or a path was never confirmed, unless -run selects only some subtests.
func (c *Checker) Finish() {
	c.t.Logf("confirmed %d calls, and rejected %d altered paths", c.calls, c.alterations)
	if strings.Contains(flag.Lookup("test.run").Value.String(), "/") {
		return
	}
	for _, literal := range slices.Concat(c.required.Funcs, c.required.Paths) {
		bothBranches := c.confirmed[literal+"+"] && c.confirmed[literal+"-"]
		if !c.confirmed[literal] && !bothBranches {
			c.t.Errorf("no real run confirmed %q: add a scenario that reaches it", literal)
		}
	}
}
