package changes

import (
	"cmp"
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// stuckRule finds an object that has waited for its finalizers for minutes after its grace period.
//
// kubectl's output may not show how long an object has waited. The finding is then a note, unless the
// object can still be in its grace period. The finding of a Namespace includes what blocks it.
var stuckRule = Rule{Kind: KindStuck, Lesson: "finalizers@8", ofTracker: findStuckDeletions}

// KindStuck is the kind of a finding about a deletion that does not finish.
const KindStuck = "stuck-deletion"

const (
	variantFinalizer = "finalizer"
	variantUndated   = "undated"
)

const (
	minStuck    = 5 * time.Minute
	maxDeleting = 5000
	maxRecent   = 3 // deletions that a summary names
)

// deletion is an object that waits for its finalizers.
type deletion struct {
	due        time.Time // the deletionTimestamp, which includes the grace period
	graceful   bool      // it has a grace period
	finalizers []string
	manager    string   // that added the first finalizer, or ""
	conditions []string // of a Namespace: the messages that name an obstacle
	scanned    Object   // as the scan found it; its json is nil after an event
}

// Listed takes an object from a list without keeping it as a baseline, for a caller that has a cache of
// its own and sets Event.Previous.
func (t *Tracker) Listed(o Object) { t.noteDeletion(o, false) }

func (t *Tracker) noteDeletion(o Object, gone bool) {
	delete(t.deleting, o.Ref)
	d := deletion{due: timeAt(o.meta, "deletionTimestamp")}
	if gone || d.due.IsZero() || len(t.deleting) >= maxDeleting {
		return
	}
	finalizers := rawjson.Elements(rawjson.Lookup(o.meta, "finalizers"))
	if len(finalizers) > 0 {
		d.manager = o.FinalizerManager(finalizers[0])
	}
	if o.Ref.isNamespace() {
		finalizers, d.conditions = append(finalizers, namespaceFinalizers(o)...), obstacles(o)
	}
	for _, finalizer := range finalizers[:min(len(finalizers), maxPaths)] {
		d.finalizers = append(d.finalizers, name(finalizer))
	}
	d.graceful = !slices.Contains([]string{"", "0"}, rawjson.Text(o.meta, "deletionGracePeriodSeconds"))
	if len(d.finalizers) > 0 {
		t.deleting[o.Ref] = d
	}
}

// FinalizerManager returns the field manager that added a finalizer, given as JSON, or "".
func (o Object) FinalizerManager(finalizer []byte) string {
	for _, e := range entries(o.meta) {
		for m := range rawjson.Members(rawjson.Lookup(e.fields, "f:metadata", "f:finalizers")) {
			if string(m.Name()) == "v:"+string(finalizer) {
				return e.manager
			}
		}
	}
	return ""
}

func findStuckDeletions(t *Tracker) (found []Finding) {
	for ref, d := range t.deleting {
		f := Finding{Kind: KindStuck, Variant: variantFinalizer, Severity: evidence.Warning, Object: ref, Paths: d.finalizers, Count: 1, First: d.due,
			Example: []Sample{{At: d.due, Op: Deleted, Value: ref.Name}}}
		waited := t.clock.now.Sub(d.due)
		inGracePeriod := d.graceful && waited < 0
		switch {
		case waited >= minStuck:
			f.Last = d.due.Add(waited.Truncate(time.Minute)) // so that a summary changes only once a minute
		case t.timed || inGracePeriod:
			continue
		default:
			f.Variant, f.Severity = variantUndated, evidence.Note
		}
		found = append(found, f)
	}
	return t.followNamespaces(found)
}

// recentDeletions returns how many objects are past their grace period, but have waited for less than minStuck,
// and those that have waited longest. Without times, such an object has a note instead.
func (t *Tracker) recentDeletions() (n int, oldest []Ref) {
	for ref, d := range t.deleting {
		waited := t.clock.now.Sub(d.due)
		if t.timed && waited < minStuck && (waited >= 0 || !d.graceful) {
			oldest = append(oldest, ref)
		}
	}
	slices.SortFunc(oldest, func(a, b Ref) int {
		return cmp.Or(t.deleting[a].due.Compare(t.deleting[b].due), cmp.Compare(a.String(), b.String()))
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
	return w.Say("deleting", "n", explain.Count(s.Deleting), "list", list, "time", explain.Duration(int64(minStuck)))
}

// dateDeletion gives the time of a deletion that was due before start, which the times of steps cannot express.
func (w Words) dateDeletion(o *evidence.Occurrence, f Finding, start time.Time) {
	if f.Kind == KindStuck && (start.IsZero() || f.First.Before(start)) {
		o.Earlier, o.Steps[0].Result = true, w.Say("stuck-deletion.due", "since", f.First.UTC().Format(time.RFC3339))
	}
}
