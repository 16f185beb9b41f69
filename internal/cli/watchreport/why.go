package watchreport

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/live/blocking"
	"github.com/informerscope/informerscope/internal/live/changes"
	"github.com/informerscope/informerscope/internal/live/resourcename"
)

const maxSuggestions = 8

// Why prints the state and the last changes of an object, with their writers and diffs. The key is [KIND/][NAMESPACE/]NAME,
// or "" for the busiest object.
func (r Report) Why(w io.Writer, q report.Question) error {
	row, err := r.resolve(keyOf(q))
	if err != nil {
		return err
	}
	p, h := printer{r.words(), report.NewPage(w, r.Lang, r.All)}, r.history(row)
	p.Header(r.header(r.Tracker.Summary(0)))
	if story := r.story(row.Object); story != nil {
		story.Print(p.Page, r.Lang, time.Time{})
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
		if c.MoreFields > 0 {
			p.Line(1, p.Count("fields.more", c.MoreFields))
		}
	}
	p.Heading(p.Say("blind"))
	return p.Flush()
}

// WhyJSON prints the state and the kept changes of an object as one JSON object.
func (r Report) WhyJSON(w io.Writer, q report.Question) error {
	row, err := r.resolve(keyOf(q))
	if err != nil {
		return err
	}
	return report.WriteJSON(w, struct {
		*changes.History
		State *blocking.Story `json:"state,omitempty"`
	}{r.history(row), r.story(row.Object)})
}

// history returns the history of a row. It is empty if only the scan has seen the object.
func (r Report) history(row changes.Row) *changes.History {
	return cmp.Or(r.Tracker.History(row.ID), &changes.History{Object: row.Object, Changes: []changes.Change{}})
}

// story returns the last known state of an object, or nil after its deletion or a gap in the watch.
func (r Report) story(ref changes.Ref) *blocking.Story {
	var objects blocking.Snapshot
	for _, o := range slices.Concat(r.Tracker.Current(), r.Tracker.Scanned()) {
		objects = append(objects, blocking.Wrap(o))
	}
	if o, found, _ := objects.Get(ref); found {
		return blocking.Follow(objects, o)
	}
	return nil
}

// keyOf returns the key of a question with its namespace.
func keyOf(q report.Question) string {
	if q.Namespace == "" || q.Key == "" {
		return q.Key
	}
	name := strings.LastIndexByte(q.Key, '/') + 1
	return q.Key[:name] + q.Namespace + "/" + q.Key[name:]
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
	_, group, _ := strings.Cut(strings.ToLower(kind), ".")
	if version, after, _ := strings.Cut(group, "."); resourcename.Version.MatchString(version) {
		group = after // deployments.v1.apps
	}
	return report.MeansKind(kind, ref.Kind, "") && (group == "" || group == ref.Group) && (rest == ref.Name || rest == ref.Key())
}

func (r Report) resolve(name string) (changes.Row, error) {
	rows := r.Tracker.Busiest()
	for _, o := range r.Tracker.Scanned() {
		rows = append(rows, changes.Row{Object: o.Ref})
	}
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
