package changes

import (
	"cmp"
	"container/list"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// Limits of a Tracker. Beyond them, it forgets the objects that changed least recently.
const (
	MaxObjects = 20_000
	MaxBytes   = 32 << 20 // of objects and their histories
)

// Tracker turns watch events into changes and findings. It is not safe for concurrent use.
type Tracker struct {
	objects map[Ref]*object
	byID    map[int]*object
	recent  list.List // of *object, the most recently changed first
	size    int
	lastID  int

	clock    clock
	start    time.Time
	timed    bool // the events come with times
	unlisted bool
	watched  map[Ref]bool // by kind
	families map[familyKey]*family
	piles    map[kin]*pile
	holders  map[Ref]tenure // of Leases
	deleting map[Ref]deletion
	hits     hits                         // see settle
	expired  time.Time                    // see Expire
	named    []Genuine                    // see Restrict
	genuine  map[hitKey]evidence.Severity // of named; nil allows all findings
	notices  []Notice
	listed   Snapshot

	unscanned map[string]Notice // by resource; nil if nothing is known about a scan

	changes, attributed, heartbeats, forgotten int
	managed                                    bool // some object had managedFields
}

// New returns an empty Tracker.
func New() *Tracker {
	return &Tracker{
		objects: map[Ref]*object{}, byID: map[int]*object{}, watched: map[Ref]bool{},
		families: map[familyKey]*family{}, piles: map[kin]*pile{}, holders: map[Ref]tenure{}, deleting: map[Ref]deletion{}, hits: hits{},
	}
}

// Watching says that all changes of a kind are reported, so an object without events did not change.
func (t *Tracker) Watching(kind Type) { t.watched[Ref{Group: kind.Group(), Kind: kind.Kind}] = true }

// Unlisted says that the events start without a list, so an object that does not change stays unknown.
func (t *Tracker) Unlisted() { t.unlisted = true }

// Advance says what time it is. The first call starts the period that a Summary covers.
func (t *Tracker) Advance(now time.Time) {
	now = now.UTC()
	if !t.timed {
		t.timed, t.start = true, now
	}
	t.clock.passed(now)
}

// Gap says that events of a kind were lost in a namespace, or in all if it is "". The next event of each
// object then has nothing to compare with.
func (t *Tracker) Gap(kind Type, namespace string) {
	lost := func(ref Ref) bool {
		return ref.Kind == kind.Kind && ref.Group == kind.Group() && (namespace == "" || ref.Namespace == namespace)
	}
	for ref, o := range t.objects {
		if lost(ref) {
			t.size -= o.size
			o.setState(Object{})
			t.size += o.size
		}
	}
	for ref := range t.deleting {
		if lost(ref) {
			delete(t.deleting, ref)
		}
	}
}

// isSilent reports whether objects of a kind change all the time by design.
func isSilent(ref Ref) bool {
	return ref.isLease() || ref.kind() == Ref{Group: "coordination.k8s.io", Kind: "LeaseCandidate"} ||
		ref.Kind == "Event" && (ref.Group == "" || ref.Group == "events.k8s.io")
}

// Add takes one event.
func (t *Tracker) Add(e Event) {
	e.At = e.At.UTC() // a file has no monotonic clock, so a live watch must not use it
	if !e.At.IsZero() {
		t.Advance(e.At)
	}
	if e.Type == TypeScanned {
		t.noteScanned(e.Object)
		return
	}
	next := e.Object
	if t.noteHolder(e) {
		return
	}
	if isSilent(next.Ref) && (e.Type != TypeListed || t.objects[next.Ref] != nil) {
		t.heartbeats++
		return
	}
	t.watched[next.Ref.kind()] = true
	t.managed = t.managed || rawjson.Lookup(next.meta, "managedFields") != nil
	t.noteDeletion(next, e.Type == TypeDeleted)
	o := t.touch(next)
	t.size -= o.size
	t.apply(o, e)
	t.noteEviction(o, next)
	t.limit(o)
}

// limit counts the size of an object that has changed, and drops what exceeds the limits.
func (t *Tracker) limit(o *object) {
	if len(o.changes) >= 2*keptChanges {
		t.settle(o)
		o.trim()
	}
	t.size += o.size
	for t.recent.Len() > MaxObjects || t.size > MaxBytes && t.recent.Len() > 1 {
		oldest := t.recent.Back().Value.(*object)
		if oldest.total > 0 {
			t.forgotten++
		}
		t.forget(oldest)
	}
}

func (t *Tracker) apply(o *object, e Event) {
	next := e.Object
	if o.state.json == nil && e.Previous != nil && e.Type == TypeModified {
		previous, _ := ParseObject(e.Previous, next.Type) // without it, the event is the baseline
		o.setState(previous)
	}
	known := o.state.json != nil
	replaced := known && name(o.state.meta, "uid") != name(next.meta, "uid")
	switch {
	case e.Type == TypeDeleted:
		t.recordDeletion(o, next, e.At)
		next = Object{}
	case replaced:
		t.recordDeletion(o, o.state, e.At)
		t.recordCreation(o, next, e.At)
	case known && next.Version() != "" && next.Version() == o.state.Version():
	case known:
		if c, ok := o.update(next, t.changes+1, e.At, &t.clock); ok {
			t.record(o, c)
		} else {
			t.heartbeats++
		}
	case e.Type == TypeAdded && !o.returns(next):
		t.recordCreation(o, next, e.At)
	case e.Type != TypeListed:
		c := Change{Op: FirstSeen, To: next.Version()}
		t.clock.stamp(&c, e.At, time.Time{}, nil)
		t.record(o, c)
	case !t.timed:
		t.noteListed(next)
	}
	o.setState(next)
}

func (t *Tracker) recordCreation(o *object, created Object, at time.Time) {
	c := Change{Op: Created, Writer: only(entries(created.meta)).manager, To: created.Version()}
	t.clock.stamp(&c, at, timeAt(created.meta, "creationTimestamp"), nil)
	o.created++
	t.record(o, c)
	t.noteBirth(o, created, &c)
	t.growPile(o, created, c)
}

func (t *Tracker) recordDeletion(o *object, last Object, at time.Time) {
	c := Change{Op: Deleted, To: last.Version()}
	t.clock.stamp(&c, at, time.Time{}, nil)
	o.deleted, o.deletedUID = o.deleted+1, name(last.meta, "uid")
	t.record(o, c)
	t.noteDeath(o, last, &c)
	t.shrinkPile(o)
}

func (t *Tracker) record(o *object, c Change) {
	t.changes++
	c.number = t.changes
	o.record(c, t.find(o.owner))
	if c.Writer != "" {
		t.attributed++
	}
	if !t.timed && !c.At.IsZero() && (t.start.IsZero() || c.At.Before(t.start)) {
		t.start = c.At
	}
}

// touch returns the object with state's name, and makes it the most recent one.
func (t *Tracker) touch(state Object) *object {
	o := t.objects[state.Ref]
	if o == nil {
		t.lastID++
		o = &object{id: t.lastID, ref: state.Ref, prefix: prefixOf(state), writers: map[string]int{}, fields: map[string]*field{}, size: objectSize}
		o.place = t.recent.PushFront(o)
		t.objects[o.ref], t.byID[o.id] = o, o
		t.size += o.size
	}
	o.owner, o.apiVersion, o.serves = state.owner(), state.APIVersion, cmp.Or(servedPod(state), o.serves)
	if o.owner.Name == "" && o.ref.kind() == (Ref{Kind: "Endpoints"}) && isBuiltIn(only(entries(state.meta)).manager) {
		o.owner = Ref{Kind: "Service", Namespace: o.ref.Namespace, Name: o.ref.Name} // Kubernetes sets no owner reference
	}
	t.recent.MoveToFront(o.place)
	return o
}

// forget drops an object's history. Its findings stay.
func (t *Tracker) forget(o *object) {
	t.settle(o)
	for _, f := range t.findRollouts(o) {
		f.steps = nil // they refer to the history
		t.hits.keep([]Finding{f})
	}
	t.recent.Remove(o.place)
	t.size -= o.size
	delete(t.objects, o.ref)
	delete(t.byID, o.id)
}

// Expire forgets the objects and findings that have not changed since a time.
func (t *Tracker) Expire(before time.Time) {
	t.expired = before
	for t.recent.Len() > 0 {
		o := t.recent.Back().Value.(*object)
		if len(o.changes) > 0 && !o.changes[len(o.changes)-1].At.Before(before) {
			break
		}
		t.forget(o)
	}
	for key, f := range t.hits {
		if f.Last.Before(before) {
			delete(t.hits, key)
		}
	}
	for key, p := range t.piles {
		if p.last.At.Before(before) {
			delete(t.piles, key)
		}
	}
	for key, f := range t.families {
		if f.deleted.Before(before) {
			delete(t.families, key)
		}
	}
}

// find returns the object that an owner reference names. The owner can be cluster-scoped.
func (t *Tracker) find(owner Ref) *object {
	if o := t.objects[owner]; o != nil {
		return o
	}
	owner.Namespace = ""
	return t.objects[owner]
}
