package route

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/scenarios"
)

// A link names a step by its number or by the id of its caption ("@done" in the scenario file).
// An id keeps pointing to the same step when the author inserts another one.

// maxListed limits the ids that listStepIDs returns.
const maxListed = 16

// IsStepID reports whether a value is a step id. A value without a letter is always a number.
func IsStepID(value string) bool {
	const digits, letters = "0123456789-", "abcdefghijklmnopqrstuvwxyz"
	return strings.ContainsAny(value, letters) && strings.Trim(value, digits+letters) == ""
}

// StepID returns the id of step n, or "" if the step has none that a link can use. l can be nil.
func StepID(l *scenarios.Lesson, n int) string {
	exists := l != nil && n >= 0 && n < len(l.Items)
	if !exists || !IsStepID(l.Items[n].Beat) {
		return ""
	}
	return l.Items[n].Beat
}

// stepWithID returns the number of the step with an id. l can be nil.
func stepWithID(l *scenarios.Lesson, id string) (n int, ok bool) {
	for n := 0; l != nil && n < len(l.Items); n++ {
		if id != "" && StepID(l, n) == id {
			return n, true
		}
	}
	return 0, false
}

// listStepIDs returns the first ids of a lesson for an error message, or "" if it has none. l can be nil.
func listStepIDs(l *scenarios.Lesson) string {
	var ids []string
	for n := 0; l != nil && n < len(l.Items); n++ {
		if id := StepID(l, n); id != "" {
			ids = append(ids, id)
		}
	}
	if len(ids) > maxListed {
		ids = append(ids[:maxListed], "…")
	}
	return strings.Join(ids, ", ")
}

// BranchesWithIDs rewrites the branches of a playground's link, one on each line. A branch that leaves the lesson
// at a step with an id gets that id in place of the number.
func BranchesWithIDs(l *scenarios.Lesson, branches string) string {
	lines := strings.Split(branches, "\n")
	for i, line := range lines {
		branch, _ := ParseFuture(line)
		if n, err := strconv.Atoi(branch.Step); err == nil && branch.Parent == "0" {
			lines[i] = strings.Replace(line, branch.Step+":", cmp.Or(StepID(l, n), branch.Step)+":", 1)
		}
	}
	return strings.Join(lines, "\n")
}

// SharesStep reports whether a playground's current branch shares step n with its lesson. s is nil in the lesson itself.
func SharesStep(s *timeline.Session, n int) bool {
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

// FindStep returns the number of the step with the id that a link parameter gives. If there is no
// such step, or l is nil, it returns 0 and a problem.
func FindStep(l *scenarios.Lesson, param, id string) (int, []tell.Problem) {
	if n, ok := stepWithID(l, id); ok {
		return n, nil
	}
	if ids := listStepIDs(l); ids != "" {
		return 0, []tell.Problem{{Key: "link.stepID", Name: param, Value: Short(id), Want: ids}}
	}
	return 0, []tell.Problem{{Key: "link.number", Name: param, Value: Short(id), Want: "0"}}
}

// stepParam is a link parameter that names a step.
type stepParam struct {
	name   string
	Id     *string
	Number *int
}

func (h *Hash) StepParams() []stepParam {
	return []stepParam{{"step", &h.StepID, &h.Step}, {"from", &h.FromID, &h.Frame.From}, {"to", &h.ToID, &h.Frame.To}}
}

// takeStepIDs moves the step ids from a link's values to the hash and leaves 0 in their place.
func (h *Hash) takeStepIDs(values map[string]string) {
	for _, s := range h.StepParams() {
		if IsStepID(values[s.name]) {
			*s.Id = values[s.name]
			values[s.name] = "0"
		}
	}
	if _, ok := values["step"]; !ok && h.isLesson() {
		h.StepID = h.FromID
	}
}

// resolvePageStep replaces an id of [Page.Steps] with its position.
func (h *Hash) resolvePageStep(hasStep bool) []tell.Problem {
	page := PageOf(h.Page)
	ids, id := page.Steps, h.StepID
	isNumbered := id == "" && (hasStep || h.Embed)
	if isNumbered && ids != nil {
		h.Step = min(h.Step, len(ids)) + page.StepZero
	}
	if ids == nil || id == "" {
		return nil
	}
	h.StepID = ""
	if h.Step = slices.Index(ids, id); h.Step >= 0 {
		return nil
	}
	h.Step = 0
	return []tell.Problem{{Key: "link.stepID", Name: "step", Value: Short(id), Want: strings.Join(ids, ", ")}}
}

// ResolveStepIDs replaces the step ids with their numbers in a lesson.
func (h *Hash) ResolveStepIDs(l *scenarios.Lesson) (problems []tell.Problem) {
	implied := h.StepID == h.FromID // An unknown id is reported once, for "from".
	for _, s := range h.StepParams() {
		if *s.Id == "" {
			continue
		}
		n, unknown := FindStep(l, s.name, *s.Id)
		if s.name != "step" || !implied {
			problems = append(problems, unknown...)
		}
		*s.Number = n
		*s.Id = ""
	}
	return problems
}
