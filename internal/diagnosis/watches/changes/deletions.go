package changes

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
)

// maxRecent limits the deletions that a summary names.
const maxRecent = 3

// recentDeletions returns how many objects are past their grace period, but have waited for less than detect.MinStuck,
// and those that have waited longest. Without times, such an object has a note instead.
func (t *Tracker) recentDeletions(namespace string) (n int, oldest []Ref) {
	for ref, d := range t.store.Deleting {
		waited := t.store.Now().Sub(d.Due)
		inGracePeriod := d.Graceful && waited < 0
		isRecent := t.store.Timed && waited < detect.MinStuck
		if isRecent && !inGracePeriod && isIn(namespace, ref) {
			oldest = append(oldest, ref)
		}
	}
	slices.SortFunc(oldest, func(a, b Ref) int {
		return cmp.Or(t.store.Deleting[a].Due.Compare(t.store.Deleting[b].Due), cmp.Compare(a.String(), b.String()))
	})
	return len(oldest), oldest[:min(len(oldest), maxRecent)]
}

// Deleting names the objects of a summary that cannot be called stuck yet, or returns "".
func (w Words) Deleting(s *Summary) string {
	if s.Deleting == 0 {
		return ""
	}
	var names []string
	for _, ref := range s.DeletingObjects {
		names = append(names, ref.String())
	}
	list := w.list(names, w.Path, "comma")
	if more := s.Deleting - len(names); more > 0 {
		list = w.Say("notice.more", "list", list, "n", explain.Count(more))
	}
	return w.Say("deleting", "n", explain.Count(s.Deleting), "list", list, "time", explain.Duration(int64(detect.MinStuck)))
}

// dateDeletion gives the time of a deletion that was due before start, which the times of steps cannot express.
func (w Words) dateDeletion(o *evidence.Occurrence, f Finding, start time.Time) {
	if f.Kind == KindStuck && (start.IsZero() || f.First.Before(start)) {
		o.Earlier, o.Steps[0].Result = true, w.Say("stuck-deletion.due", "since", f.First.UTC().Format(time.RFC3339))
	}
}
