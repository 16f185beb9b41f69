package loop

import "strings"

// Detail adapts the diagram to a lesson. The zero value suits a recording or the playground.
type Detail struct {
	NoHandlers   bool // a handler is only an arrow, unless it is the step's subject
	NoGeneration bool // objects do not show metadata.generation
	FieldOwners  bool // objects on the API server show who owns each field
}

// DetailFor returns the detail that a lesson uses, given the subjects and the English captions of all its steps.
func DetailFor(subjects, captions string) Detail {
	if subjects == "" {
		return Detail{}
	}
	captions = strings.ToLower(captions)
	return Detail{
		NoHandlers:   !strings.Contains(subjects, handlerPart+" ") && !strings.Contains(captions, "predicate"),
		NoGeneration: !strings.Contains(captions, "generation"),
		FieldOwners:  strings.Contains(captions, "server-side apply"),
	}
}
