package report

import (
	"github.com/informerscope/informerscope/core/trace"
)

// Translate returns the same question for masked, which is the report on an anonymised copy of r's processes.
// Rename gives the pseudonym of a string with a role; see trace.Recorder.Rewrite. A question that already uses
// pseudonyms does not change. It reports false if neither report can answer the question.
func (r *Report) Translate(q Question, masked *Report, rename func(role, s string) string) (Question, bool) {
	if q.Test != "" {
		if test, err := r.Teller().FindTest(q.Test); err == nil {
			q.Test = rename("test", test.Name)
		}
		_, err := masked.Teller().FindTest(q.Test)
		return q, err == nil
	}
	if _, err := r.Resolve(&q); err != nil {
		_, err = masked.Resolve(&q)
		return q, err == nil
	}
	q.Namespace = "" // the resolved key includes it
	q.Key = rename("key", q.Key)
	q.kind = r.translateKind(q.kind, masked)
	q.Controller = r.translateController(q.Controller, masked)
	return q, true
}

func (r *Report) translateKind(word string, masked *Report) string {
	for i, p := range r.Processes {
		for id := range p.Rec.Components() {
			about := p.Rec.Components()[id]
			hasKind := about.Resource != "" || about.ObjectKind != ""
			if hasKind && p.meansKind(word, trace.ComponentID(id)) {
				return masked.Processes[i].ObjectKind(trace.ComponentID(id))
			}
		}
	}
	return ""
}

// translateController takes the name of a controller, or a kind that several controllers reconcile.
func (r *Report) translateController(name string, masked *Report) string {
	for i, p := range r.Processes {
		if named := p.ControllersNamed(name); name != "" && len(named) == 1 {
			return masked.Processes[i].Controllers[named[0]].Name
		}
	}
	return r.translateKind(name, masked)
}
