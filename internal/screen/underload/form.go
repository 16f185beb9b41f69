package underload

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// form holds the settings as the user entered them.
type form struct {
	settings load.Settings
	refused  map[string]string // the invalid values, by field
	typed    load.Typed
}

func newForm(q load.Question) form { return form{q.Settings(), map[string]string{}, load.Typed{}} }

func readForm(h route.Hash) (f form, problems []tell.Problem) {
	name := route.Own(h, route.LoadQuestion)
	question, isKnown := load.QuestionOf(name)
	if name != "" && !isKnown {
		var names []string
		for _, q := range load.Questions {
			names = append(names, q.Name)
		}
		problems = badParameter(route.LoadQuestion, name, strings.Join(names, ", "))
	}
	f = newForm(question)
	for i := range load.Fields {
		if value := route.Own(h, load.Fields[i].Name); value != "" {
			f.set(&load.Fields[i], value)
		}
	}
	return f, problems
}

func badParameter(name, value, want string) []tell.Problem {
	return []tell.Problem{{Key: "link.other", Name: route.LoadPage + "." + name, Value: route.Short(value), Want: want}}
}

func (f *form) link() route.Hash {
	h := route.LoadHash(f.settings)
	for name, value := range f.refused {
		route.SetOwn(&h, name, value)
	}
	return h
}

func (f *form) set(field *load.Field, value string) {
	f.typed[field.Name] = value
	delete(f.refused, field.Name)
	if field.Set(&f.settings, value) != nil {
		f.refused[field.Name] = value
	}
}

func (f *form) value(field *load.Field) string {
	if typed, isRefused := f.refused[field.Name]; isRefused {
		return typed
	}
	return field.Written(&f.settings)
}

// problem returns the first reason why the form cannot run, or nil.
func (f *form) problem() *load.Problem {
	for i := range load.Fields {
		if typed, isRefused := f.refused[load.Fields[i].Name]; isRefused {
			return load.Fields[i].Set(&load.Settings{}, typed)
		}
	}
	return f.settings.Check()
}

func (f *form) question() load.Question {
	q, _ := load.QuestionOf(f.settings.Question)
	return q
}

// isEdited reports whether the form differs from its question's example.
func (f *form) isEdited() bool { return len(f.refused) > 0 || f.settings != f.question().Settings() }

// hidesProblem reports whether the field to correct is one of those in Settings.
func (f *form) hidesProblem() bool {
	problem := f.problem()
	return problem != nil && !slices.Contains(f.question().Controls, problem.Field)
}
