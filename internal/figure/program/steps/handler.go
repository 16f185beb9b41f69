package steps

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
)

// handlerRun is one call of an event handler.
type handlerRun struct {
	functions   []program.Record // the user's functions that it runs: any filters, and then the handler's own
	hasReturned bool
}

// noteMethod returns the method that a NoteTake among some events calls.
func (r *run) noteMethod(events []trace.Event) string {
	for _, e := range events {
		if push := r.Trace.CauseOf(e.Seq); e.Op == trace.NoteTake && push != 0 {
			return map[uint8]string{trace.NoteAdd: "OnAdd", trace.NoteUpdate: "OnUpdate", trace.NoteDelete: "OnDelete"}[r.Trace.Event(push).Before]
		}
	}
	return ""
}

// callsHandler gives the step the lines of a handler's functions, the last one first.
func (w *informerWork) callsHandler(method, key string, run *handlerRun) {
	w.step.Label = method + "(" + key + ")"
	if run == nil {
		return
	}
	for i, function := range run.functions {
		if i > 0 && "On"+function.Name != method {
			method = "On" + function.Name
			w.step.After = append(w.step.After, say("filter."+method))
		}
		line := Line{Site: *cmp.Or(function.Site, &program.Site{}), Result: say("result.handler", "method", method).about(key)}
		switch isLast := i == len(run.functions)-1; {
		case line.IsFilter && !isLast:
			line.Result = say("result.passes").about(key)
		case line.IsFilter && run.hasReturned:
			line.Result, w.step.After = say("result.rejects").about(key), append(w.step.After, say("filter.rejects"))
		case line.IsFilter:
			line.Result = say("result.unfinished")
		case line.IsNil:
			line.Result, w.step.After = say("result.noHandler", "field", line.Func), append(w.step.After, say("noHandler", "field", line.Func))
		}
		if line.File != "" || !line.IsNil { // an inner handler's missing function has no line
			w.step.Lines = slices.Insert(w.step.Lines, 0, line)
		}
	}
}

// changedFields returns a sentence for each of the first fields that differ in an update among some events.
func (r *run) changedFields(events []trace.Event) (sentences []Message) {
	const mostFields = 2
	for _, e := range events {
		if e.Op != trace.ObjectDiff {
			continue
		}
		for _, c := range r.Trace.Diff(e.A).Changes {
			isBookkeeping := slices.ContainsFunc(bookkeeping, func(path string) bool { return strings.HasPrefix(c.String(), path) })
			switch {
			case isBookkeeping:
			case len(sentences) == mostFields:
				return append(sentences, say("field.more"))
			case c.Old != "" && c.New != "":
				sentences = append(sentences, say("field.values", "old", c.Old, "new", c.New).about(c.String()))
			case c.New != "":
				sentences = append(sentences, say("field.value", "new", c.New).about(c.String()))
			default:
				sentences = append(sentences, say("field.changed").about(c.String()))
			}
		}
	}
	return sentences
}

// bookkeeping lists the fields that a server changes with every write.
var bookkeeping = []string{"metadata.resourceVersion", "metadata.generation", "metadata.managedFields"}
