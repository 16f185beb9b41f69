package watchreport

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/live/changes"
)

const maxSuggestions = 8

// Why prints the last changes of an object, with their writers and diffs. The name is [KIND/][NAMESPACE/]NAME,
// or "" for the busiest object.
func (r Report) Why(w io.Writer, name string, last int) error {
	row, err := r.resolve(name)
	if err != nil {
		return err
	}
	p, h := printer{r.words(), bufio.NewWriter(w)}, r.Tracker.History(row.ID)
	r.header(p, r.Tracker.Summary(0))
	p.heading(explain.Join(row.Object.String(), p.Count("changes", row.Changes)))
	p.counts(1, row)
	worded := r.Findings()
	for i, f := range r.Tracker.Findings() {
		if f.ObjectID == row.ID || slices.Contains(f.Objects, row.Object) {
			p.line(1, fmt.Sprintf("[%s] %s", f.Kind, worded[i].Headline))
		}
	}
	shown := h.Changes[len(h.Changes)-r.limit(len(h.Changes), last):]
	if earlier := h.Total - len(shown); earlier > 0 {
		p.heading(p.Count("report.earlier", earlier))
	}
	for i, c := range shown {
		p.heading(fmt.Sprintf("#%d %s", h.Total-len(shown)+i+1, p.Change(c)))
		for _, f := range c.Fields {
			p.line(1, p.Path(f.Path))
			if f.Old != "" {
				p.line(2, "- "+f.Old)
			}
			if f.New != "" {
				p.line(2, "+ "+f.New)
			}
		}
		if c.MoreFields > 0 {
			p.line(1, p.Count("fields.more", c.MoreFields))
		}
	}
	p.heading(p.Say("blind"))
	return p.out.Flush()
}

// WhyJSON prints the kept changes of an object as one JSON object.
func (r Report) WhyJSON(w io.Writer, name string) error {
	row, err := r.resolve(name)
	if err != nil {
		return err
	}
	return report.WriteJSON(w, r.Tracker.History(row.ID))
}

// qualified returns the name that selects an object in Why.
func qualified(ref changes.Ref) string {
	return strings.TrimSuffix(strings.ToLower(ref.Kind)+"."+ref.Group, ".") + "/" + ref.Key()
}

// isNamed reports whether a name can mean an object.
func isNamed(ref changes.Ref, name string) bool {
	if name == ref.Name || name == ref.Key() {
		return true
	}
	kind, rest, _ := strings.Cut(name, "/")
	kind, group, _ := strings.Cut(strings.ToLower(kind), ".")
	singular := strings.ToLower(ref.Kind)
	forms := []string{singular, singular + "s", singular + "es", strings.TrimSuffix(singular, "y") + "ies"}
	return slices.Contains(forms, kind) && (group == "" || group == ref.Group) && (rest == ref.Name || rest == ref.Key())
}

func (r Report) resolve(name string) (changes.Row, error) {
	rows := r.Tracker.Busiest()
	if len(rows) == 0 {
		return changes.Row{}, fmt.Errorf("%s has no changed objects", r.Name)
	}
	matches := slices.DeleteFunc(slices.Clone(rows), func(row changes.Row) bool { return name != "" && !isNamed(row.Object, name) })
	switch {
	case len(matches) == 0:
		return changes.Row{}, fmt.Errorf("the watch has no object %q; the busiest objects are: %s", name, suggest(rows))
	case len(matches) > 1 && name != "" && matches[1].Changes > 0 && qualified(matches[0].Object) != name:
		return changes.Row{}, fmt.Errorf("several objects are named %q; specify one of: %s", name, suggest(matches))
	}
	return matches[0], nil
}

func suggest(rows []changes.Row) string {
	var names []string
	for _, row := range rows[:min(len(rows), maxSuggestions)] {
		names = append(names, qualified(row.Object))
	}
	return explain.Safe(strings.Join(names, ", "))
}
