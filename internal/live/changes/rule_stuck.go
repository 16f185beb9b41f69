package changes

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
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
