package story

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/origin"
	"github.com/informerscope/informerscope/internal/diagnosis/input/excerpt"
)

// MaxFieldLines is how many lines of a Field are shown by default.
const MaxFieldLines = 30

// Field is the statements that ran and can have computed a field.
type Field struct {
	Title   string
	Lines   []origin.Line // nearest first
	Notices []string

	later []origin.Line // set the field in a later reconcile
}

// Field follows a field backwards through a path. Lookup can be nil.
func (t *Teller) Field(path codepath.Path, name string, lookup excerpt.Lookup) *Field {
	lines, missing := origin.Of(path, name, func(f codepath.Func) []string { return sourceOf(f, lookup) })
	for i := range lines {
		lines[i].Text = explain.Safe(strings.ReplaceAll(lines[i].Text, "\t", " "))
	}
	field := &Field{Title: t.say("field", "name", explain.Safe(name)), Lines: lines}
	switch {
	case len(path.Blocks) == 0:
		field.Notices = []string{t.say("field.no-lines")}
	case missing > 0:
		field.Notices = []string{t.say("field.missing", "count", explain.Count(missing))}
	case len(lines) == 0:
		field.Notices = []string{t.say("field.none")}
	case !slices.ContainsFunc(lines, func(line origin.Line) bool { return line.Role == origin.Sets }):
		field.Notices = []string{t.say("field.skipped")}
	}
	if path.Truncated {
		field.Notices = append(field.Notices, t.say("lines.truncated"))
	}
	return field
}

// AddKinds adds a notice to a field if the reconcile wrote several kinds of object.
func (t *Teller) AddKinds(field *Field, r Reconcile) {
	if r.ID == 0 {
		return
	}
	var kinds []string
	for _, id := range r.Process.WritesOf(r.ID) {
		kinds = appendNew(kinds, explain.Safe(r.Process.ObjectKind(r.Process.Writes[id].Resource)))
	}
	if len(kinds) > 1 && len(field.Lines) > 0 {
		field.Notices = append(field.Notices, t.say("field.kinds", "kinds", strings.Join(kinds, ", ")))
	}
}

// sourceOf returns the lines of a whole function, or nil.
func sourceOf(f codepath.Func, lookup excerpt.Lookup) []string {
	if lookup == nil {
		return nil
	}
	e := lookup(trace.Frame{Func: f.Name, File: f.File, Line: f.First})
	from, to := f.First-e.First, f.End-e.First+1
	if from < 0 || to < from || to > len(e.Lines) {
		return nil
	}
	return e.Lines[from:to]
}

// Grouped returns the first lines by function, each in the order of its source.
func (f *Field) Grouped(limit int) (groups [][]origin.Line) {
	for _, line := range f.Lines[:min(len(f.Lines), limit)] {
		i := slices.IndexFunc(groups, func(group []origin.Line) bool { return group[0].Func == line.Func })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], line)
	}
	for _, group := range groups {
		sort.Slice(group, func(i, j int) bool { return group[i].Number < group[j].Number })
	}
	return groups
}

// ChangedFields returns the fields that some writes are known to have changed.
func ChangedFields(a *analysis.Analysis, writes ...analysis.WriteID) (fields []string) {
	for _, id := range writes {
		for _, change := range a.ChangesOf(id) {
			fields = appendNew(fields, a.Paths(change)...)
		}
	}
	return fields
}

// savesField reports whether a write changed a field or created its object.
func savesField(a *analysis.Analysis, id analysis.WriteID, field string) bool {
	dotted := func(path string) string { return "." + strings.Join(origin.Names(path), ".") + "." }
	isField := func(path string) bool {
		return strings.Contains(dotted(path), dotted(field)) || strings.HasPrefix(dotted(field), dotted(path))
	}
	created := a.Writes[id].Verb == trace.VerbCreate && a.Writes[id].Accepted()
	return created || slices.ContainsFunc(ChangedFields(a, id), isField)
}

// WriterOf returns the last reconcile of a story that changed a field of its object or created the object, or else
// the last that wrote it, or else the zero Reconcile.
func (t *Teller) WriterOf(s *Story, field string) (last Reconcile) {
	for _, p := range slices.Backward(t.objects[s.Object]) {
		for id := analysis.WriteID(len(p.Writes) - 1); id > 0; id-- {
			w := &p.Writes[id]
			inStory := s.Since <= p.at(w.Sent) && p.at(w.Sent) <= s.Until
			if w.Reconcile == 0 || !inStory || objectOf(p.Analysis, w.Resource, p.Rec.Text(w.Object)) != s.Object {
				continue
			}
			r := Reconcile{p.Analysis, w.Reconcile}
			if savesField(p.Analysis, id, field) {
				return r
			}
			last = cmp.Or(last, r)
		}
	}
	return last
}
