package watchreport

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const maxSuggestions = 8

// Why prints the state and the last changes of an object, with their writers and diffs. The key is [KIND/][NAMESPACE/]NAME,
// or "" for the busiest object.
func (r Report) Why(w io.Writer, q report.Question) error {
	row, err := r.resolve(q.Key, q.Namespace)
	if err != nil {
		return err
	}
	p, h := printer{r.words(), report.NewPage(w, r.Lang, r.All)}, r.history(row)
	p.Header(r.header(r.Tracker.Summary(0)))
	if story := r.story(row.Object); story != nil {
		blocking.Print(p.Page, story.Lines(r.Lang, time.Time{}, r.All))
	}
	p.Heading(explain.Join(row.Object.String(), p.Count("changes", row.Changes)))
	p.counts(1, row)
	start, _ := r.Tracker.Period()
	for _, f := range r.Tracker.Findings() {
		if row.ID != 0 && f.ObjectID == row.ID || slices.Contains(f.Objects, row.Object) {
			p.Line(1, fmt.Sprintf("[%s] %s", f.Kind, p.Explain(f, start).Headline))
		}
	}
	shown := h.Changes[len(h.Changes)-r.limit(len(h.Changes), q.Last):]
	if earlier := h.Total - len(shown); earlier > 0 {
		p.Heading(p.Count("report.earlier", earlier))
	}
	for i, c := range shown {
		p.Heading(fmt.Sprintf("#%d %s", h.Total-len(shown)+i+1, p.Change(c)))
		for _, f := range c.Fields {
			p.Line(1, p.Path(f.Path))
			if f.Old != "" {
				p.Line(2, "- "+f.Old)
			}
			if f.New != "" {
				p.Line(2, "+ "+f.New)
			}
		}
		if c.ChangesHiddenValue() {
			p.Line(1, p.Say("value.hidden"))
		}
		if c.MoreFields > 0 {
			p.Line(1, p.Count("fields.more", c.MoreFields))
		}
	}
	p.Heading(p.Say("blind"))
	return p.Flush()
}

// WhyJSON prints the state and the kept changes of an object as one JSON object.
func (r Report) WhyJSON(w io.Writer, q report.Question) error {
	row, err := r.resolve(q.Key, q.Namespace)
	if err != nil {
		return err
	}
	story, verdict := r.story(row.Object), conventions.Unknown
	stage := blocking.Stage(verdict)
	if story != nil {
		verdict, stage = story.Verdict, story.Stage
	}
	return report.WriteJSON(w, struct {
		Verdict conventions.Verdict `json:"verdict"`
		Stage   blocking.Stage      `json:"stage"`
		*changes.History
		State *blocking.Story `json:"state,omitempty"`
	}{verdict, stage, r.history(row), story})
}

// history returns the history of a row. It is empty if only the scan has seen the object.
func (r Report) history(row changes.Row) *changes.History {
	return cmp.Or(r.Tracker.History(row.ID), &changes.History{Object: row.Object, Changes: []changes.Change{}})
}

// story returns the last known state of an object, or nil after its deletion or a gap in the watch.
func (r Report) story(ref changes.Ref) *blocking.Story {
	objects := r.Objects
	if objects == nil {
		objects = &blocking.Snapshot{}
		for _, o := range slices.Concat(r.Tracker.Current(), r.Tracker.Scanned()) {
			objects.Add(blocking.Wrap(o))
		}
	}
	_, end := r.Tracker.Period()
	objects.WatchedUntil(end)
	if o, found := objects.Object(ref); found {
		return blocking.Follow(objects, o, r.All)
	}
	return nil
}

func (r Report) resolve(name, namespace string) (changes.Row, error) {
	rows := r.Tracker.Busiest()
	for _, o := range r.Tracker.Scanned() {
		rows = append(rows, changes.Row{Object: o.Ref})
	}
	matches := slices.DeleteFunc(slices.Clone(rows), func(row changes.Row) bool { return name != "" && !blocking.IsNamed(row.Object, name, namespace) })
	if r.Objects != nil { // it also has the objects that the tracker has dropped
		for _, ref := range r.Objects.Find(name, namespace) {
			if !slices.ContainsFunc(matches, func(row changes.Row) bool { return row.Object == ref }) {
				matches = append(matches, changes.Row{Object: ref})
			}
		}
	}
	exact := slices.IndexFunc(matches, func(row changes.Row) bool { return blocking.Qualified(row.Object) == name })
	onlyFirstChanged := len(matches) > 1 && matches[0].Changes > 0 && matches[1].Changes == 0
	switch {
	case exact >= 0:
		return matches[exact], nil
	case len(matches)+len(rows) == 0:
		return changes.Row{}, fmt.Errorf("%s has no changed objects", r.Name)
	case len(matches) == 0:
		return changes.Row{}, fmt.Errorf("the watch has no object %q; the busiest objects are: %s", name, suggest(rows))
	case len(matches) > 1 && name != "" && !onlyFirstChanged:
		return changes.Row{}, fmt.Errorf("several objects are named %q; specify one of: %s", name, suggest(matches))
	}
	return matches[0], nil
}

func suggest(rows []changes.Row) string {
	var names []string
	for _, row := range rows[:min(len(rows), maxSuggestions)] {
		names = append(names, blocking.Qualified(row.Object))
	}
	return explain.Safe(strings.Join(names, ", "))
}
