package player

import (
	"cmp"
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/playlink"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// A link names a step by its number or by the id of its caption ("@done" in the scenario file).
// An id keeps pointing to the same step when the author inserts another one.

// maxListedIDs bounds the step ids that an error lists.
const maxListedIDs = 16

// isStepID reports whether a value is a step id. A value without a letter is always a number.
func isStepID(value string) bool {
	const digits, letters = "0123456789-", "abcdefghijklmnopqrstuvwxyz"
	return strings.ContainsAny(value, letters) && strings.Trim(value, digits+letters) == ""
}

// stepID returns the id of step n, or "" if the step has none that a link can use.
func stepID(l *scenarios.Lesson, n int) string {
	if l == nil || n < 0 || n >= len(l.Items) || !isStepID(l.Items[n].Beat) {
		return ""
	}
	return l.Items[n].Beat
}

// findStep returns the number of the step with the id that a link parameter gives. If there is no
// such step, or l is nil, it returns 0 and a problem.
func findStep(l *scenarios.Lesson, param, id string) (int, []tell.Problem) {
	var ids []string
	for n := 0; l != nil && n < len(l.Items); n++ {
		switch known := stepID(l, n); {
		case known == "":
		case known == id:
			return n, nil
		default:
			ids = append(ids, known)
		}
	}
	if len(ids) == 0 {
		return 0, []tell.Problem{{Key: "link.number", Name: param, Value: short(id), Want: "0"}}
	}
	if len(ids) > maxListedIDs {
		ids = append(ids[:maxListedIDs], "…")
	}
	return 0, []tell.Problem{{Key: "link.stepID", Name: param, Value: short(id), Want: strings.Join(ids, ", ")}}
}

// stepParam is a link parameter that names a step.
type stepParam struct {
	name   string
	id     *string
	number *int
}

func (h *Hash) stepParams() []stepParam {
	return []stepParam{{"step", &h.StepID, &h.Step}, {"from", &h.FromID, &h.Frame.From}, {"to", &h.ToID, &h.Frame.To}}
}

// takeStepIDs moves the step ids from a link's values to the hash and leaves 0 in their place.
func (h *Hash) takeStepIDs(values map[string]string) {
	for _, s := range h.stepParams() {
		if isStepID(values[s.name]) {
			*s.id, values[s.name] = values[s.name], "0"
		}
	}
	if _, ok := values["step"]; !ok && h.Page == "lesson" {
		h.StepID = h.FromID
	}
}

// resolveStepIDs replaces the step ids with their numbers in a lesson.
func (h *Hash) resolveStepIDs(l *scenarios.Lesson) (problems []tell.Problem) {
	implied := h.StepID == h.FromID // An unknown id is reported once, for "from".
	for _, s := range h.stepParams() {
		if *s.id == "" {
			continue
		}
		n, unknown := findStep(l, s.name, *s.id)
		if s.name != "step" || !implied {
			problems = append(problems, unknown...)
		}
		*s.number, *s.id = n, ""
	}
	return problems
}

// resolveStepIDs resolves the ids of a link to a scenario file, once that file has been read.
func (p *Player) resolveStepIDs(l *scenarios.Lesson) { p.reportLink(p.Hash.resolveStepIDs(l)) }

// reportLink shows the problems of a link, if there are any.
func (p *Player) reportLink(problems []tell.Problem) {
	if len(problems) > 0 {
		p.say(func(t tell.Teller) string { return t.Problems(problems) }, true)
	}
}

// withStepIDs returns the link to the current view with ids for the steps that have one.
func (p *Player) withStepIDs(h Hash) Hash {
	l := p.LessonShown()
	if l == nil || p.Hash.Page == "edit" { // The editor's text can be ahead of the lesson that is shown.
		return h
	}
	for _, s := range h.stepParams() {
		if *s.number > 0 && p.isLessonStep(*s.number) {
			*s.id = stepID(l, *s.number)
		}
	}
	if !h.replays() {
		return h
	}
	if h.StepID == "" && p.Head.Last() {
		h.Step = Newest
	}
	lines := strings.Split(h.If, "\n")
	for i, line := range lines {
		f, _ := playlink.ParseFuture(line)
		if n, err := strconv.Atoi(f.Step); err == nil && f.Parent == "0" {
			lines[i] = strings.Replace(line, f.Step+":", cmp.Or(stepID(l, n), f.Step)+":", 1)
		}
	}
	h.If = strings.Join(lines, "\n")
	return h
}

// isLessonStep reports whether the current branch shares step n with the lesson.
func (p *Player) isLessonStep(n int) bool {
	if s := p.Head.Session; s != nil {
		for i := s.Shown(); i > 0; i = s.Branches()[i].Parent {
			if n > s.Branches()[i].Step {
				return false
			}
		}
	}
	return true
}

// hostStep returns the step that a message from the host page names by number or id.
func (p *Player) hostStep(l *scenarios.Lesson, value json.RawMessage) (int, error) {
	name := strings.Trim(string(value), `"`)
	if n, err := strconv.Atoi(name); err == nil {
		return n, nil
	}
	n, problems := findStep(l, "step", name)
	if problems != nil {
		return 0, errors.New(p.Teller().Problems(problems))
	}
	return n, nil
}
