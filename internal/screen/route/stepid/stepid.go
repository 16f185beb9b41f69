// Package stepid names the steps of a scenario in links.
//
// A link names a step by its number or by the id of its caption ("@done" in the scenario file).
// An id keeps pointing to the same step when the author inserts another one.
package stepid

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/route/playlink"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/model"
)

// maxListed limits the ids that List returns.
const maxListed = 16

// Valid reports whether a value is a step id. A value without a letter is always a number.
func Valid(value string) bool {
	const digits, letters = "0123456789-", "abcdefghijklmnopqrstuvwxyz"
	return strings.ContainsAny(value, letters) && strings.Trim(value, digits+letters) == ""
}

// Of returns the id of step n, or "" if the step has none that a link can use. l can be nil.
func Of(l *scenarios.Lesson, n int) string {
	if l == nil || n < 0 || n >= len(l.Items) || !Valid(l.Items[n].Beat) {
		return ""
	}
	return l.Items[n].Beat
}

// Find returns the number of the step with an id. l can be nil.
func Find(l *scenarios.Lesson, id string) (n int, ok bool) {
	for n := 0; l != nil && n < len(l.Items); n++ {
		if id != "" && Of(l, n) == id {
			return n, true
		}
	}
	return 0, false
}

// List returns the first ids of a lesson for an error message, or "" if it has none. l can be nil.
func List(l *scenarios.Lesson) string {
	var ids []string
	for n := 0; l != nil && n < len(l.Items); n++ {
		if id := Of(l, n); id != "" {
			ids = append(ids, id)
		}
	}
	if len(ids) > maxListed {
		ids = append(ids[:maxListed], "…")
	}
	return strings.Join(ids, ", ")
}

// InBranches rewrites the branches of a playground's link, one on each line. A branch that leaves the lesson
// at a step with an id gets that id in place of the number.
func InBranches(l *scenarios.Lesson, branches string) string {
	lines := strings.Split(branches, "\n")
	for i, line := range lines {
		branch, _ := playlink.ParseFuture(line)
		if n, err := strconv.Atoi(branch.Step); err == nil && branch.Parent == "0" {
			lines[i] = strings.Replace(line, branch.Step+":", cmp.Or(Of(l, n), branch.Step)+":", 1)
		}
	}
	return strings.Join(lines, "\n")
}

// Shared reports whether a playground's current branch shares step n with its lesson. s is nil in the lesson itself.
func Shared(s *model.Session, n int) bool {
	if s == nil {
		return true
	}
	for i := s.Shown(); i > 0; i = s.Branches()[i].Parent {
		if n > s.Branches()[i].Step {
			return false
		}
	}
	return true
}
