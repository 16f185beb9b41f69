package route

import (
	"github.com/informerscope/informerscope/internal/screen/route/stepid"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// FindStep returns the number of the step with the id that a link parameter gives. If there is no
// such step, or l is nil, it returns 0 and a problem.
func FindStep(l *scenarios.Lesson, param, id string) (int, []tell.Problem) {
	if n, ok := stepid.Find(l, id); ok {
		return n, nil
	}
	if ids := stepid.List(l); ids != "" {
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
		if stepid.Valid(values[s.name]) {
			*s.Id, values[s.name] = values[s.name], "0"
		}
	}
	if _, ok := values["step"]; !ok && h.isLesson() {
		h.StepID = h.FromID
	}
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
		*s.Number, *s.Id = n, ""
	}
	return problems
}
