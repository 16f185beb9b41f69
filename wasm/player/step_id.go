package player

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/route/stepid"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

func isStepID(value string) bool { return stepid.Valid(value) }

func stepID(l *scenarios.Lesson, n int) string { return stepid.Of(l, n) }

// findStep returns the number of the step with the id that a link parameter gives. If there is no
// such step, or l is nil, it returns 0 and a problem.
func findStep(l *scenarios.Lesson, param, id string) (int, []tell.Problem) {
	if n, ok := stepid.Find(l, id); ok {
		return n, nil
	}
	if ids := stepid.List(l); ids != "" {
		return 0, []tell.Problem{{Key: "link.stepID", Name: param, Value: short(id), Want: ids}}
	}
	return 0, []tell.Problem{{Key: "link.number", Name: param, Value: short(id), Want: "0"}}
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
		if *s.number > 0 && stepid.Shared(p.Head.Session, *s.number) {
			*s.id = stepID(l, *s.number)
		}
	}
	if !h.replays() {
		return h
	}
	if h.StepID == "" && p.Head.Last() {
		h.Step = Newest
	}
	h.If = stepid.InBranches(l, h.If)
	return h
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
