package loop

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// lowPriority is handler.LowPriority of controller-runtime.
const lowPriority = -100

// Detail adapts the diagram to a lesson. The zero value suits a recording or the playground.
type Detail struct {
	NoHandlers   bool // a handler has no description, unless it is the step's subject
	NoGeneration bool // objects do not show metadata.generation
	FieldOwners  bool // objects on the API server show who owns each field
	// NoProcessing leaves the processing set untitled, because the course introduces that term later.
	NoProcessing bool
	// NoLowPriority hides the priority that controller-runtime gives to the keys of a list or a resync.
	NoLowPriority bool
}

// showsPriority reports whether a key's priority is named. The default, 0, never is.
func (d Detail) showsPriority(priority int64) bool {
	isHidden := d.NoLowPriority && priority == lowPriority
	return priority != 0 && !isHidden
}

// NamedDetail returns the detail for the words of a scenario's details header.
func NamedDetail(names []string) Detail {
	return Detail{
		NoHandlers:   !slices.Contains(names, "handlers"),
		NoGeneration: !slices.Contains(names, "generation"),
		FieldOwners:  slices.Contains(names, "field-owners"),
	}
}

// InferDetail returns the detail for a scenario without that header, given its events and the subjects and
// English captions of its steps. A scenario without subjects hides nothing. Captions can only add a
// detail, because a scenario can discuss one that plays no part in its events.
func InferDetail(rec *trace.Recorder, subjects, captions string) Detail {
	var d Detail
	if subjects != "" {
		captions = strings.ToLower(captions)
		d.NoHandlers = !strings.Contains(subjects, handlerPart+" ") && !strings.Contains(captions, "predicate")
		d.NoGeneration = !strings.Contains(captions, "generation")
		d.FieldOwners = strings.Contains(captions, "server-side apply")
	}
	for seq := rec.Oldest(); seq <= rec.Len(); seq++ {
		d.reveal(rec, rec.Event(seq))
	}
	return d
}

// reveal turns on the details that explain an event.
func (d *Detail) reveal(rec *trace.Recorder, e trace.Event) {
	switch {
	case e.Op == trace.HandlerPredicate && e.A == 0: // filtered
		d.NoHandlers = false
		if strings.Contains(rec.Text(e.Val), "GenerationChanged") {
			d.NoGeneration = false
		}
	case e.Op == trace.WriteSend && e.Before == trace.VerbApply:
		d.FieldOwners = true
	case e.Op == trace.ObjectDiff && d.NoGeneration:
		isObserved := func(c trace.Change) bool { return slices.Contains(c.Path, "observedGeneration") }
		d.NoGeneration = !slices.ContainsFunc(rec.Diff(e.A).Changes, isObserved)
	}
}
