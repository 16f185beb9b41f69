package watchreport

import (
	"fmt"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// Object returns the object with a name as Why takes it. The error lists other names.
func (r Report) Object(name string) (changes.Ref, error) {
	row, err := r.resolve(name, "")
	return row.Object, err
}

// ChangedBy returns the objects that a field manager has changed. The error lists the other managers.
func (r Report) ChangedBy(writer string) (objects []changes.Ref, _ error) {
	var others []string
	for _, row := range r.Tracker.Busiest() {
		for _, w := range row.Writers {
			if w.Name == writer {
				objects = append(objects, row.Object)
			} else if w.Name != "" && len(others) < 2*maxSuggestions && !slices.Contains(others, w.Name) {
				others = append(others, w.Name)
			}
		}
	}
	switch {
	case len(objects) > 0:
		return objects, nil
	case len(others) == 0:
		return nil, fmt.Errorf("a watch knows a controller as a writer in managedFields, and %s names no writer", r.Name)
	}
	return nil, fmt.Errorf("the watch has no writer %q; its writers include: %s", writer, explain.Safe(strings.Join(others, ", ")))
}
