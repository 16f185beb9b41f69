package underload

import (
	"slices"

	"github.com/informerscope/informerscope/core/load"
)

var (
	// eventFields say what happens to the controller. Each question has its own, or it would be another question.
	eventFields = []string{"start", "outage", "change", "changes", "change-at", "change-every", "duration"}
	// sizeFields matter to every question. A user who enters their numbers leaves those alone that already fit.
	sizeFields = []string{"objects", "workers", "reconcile"}
)

// formFor returns the form with which another question opens: its example, with the user's controller.
func (p *Page) formFor(q load.Question) form {
	example := p.form.question().Settings()
	isEdited := p.form.isEdited()
	left, wasOpen := p.others[q.Name]
	to := newForm(q)
	for i := range load.Fields {
		field := &load.Fields[i]
		value := p.form.value(field)
		isUsers := value != field.Get(&example) || isEdited && slices.Contains(sizeFields, field.Name)
		// The user's value can happen to be that of this question's example.
		isAsLeft := wasOpen && left.value(field) == value
		switch isEvent := slices.Contains(eventFields, field.Name); {
		case isEvent && wasOpen:
			to.set(field, left.value(field))
		case !isEvent && (isUsers || isAsLeft):
			to.set(field, value)
		}
	}
	return to
}
