package history

import (
	"cmp"
	"container/list"
	"maps"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// Limits of a Store. Beyond them, it forgets the objects that changed least recently.
const (
	MaxObjects = 20_000
	MaxBytes   = 32 << 20 // of objects and their histories
)

// Observer is told before a Store drops a part of a history. Only events cause these calls, so a live watch
// and its saved file give the same results.
type Observer interface {
	BeforeLoss(o *Record, part Part)
	// BeforeFamilyLoss is called before a Family loses its oldest changes, or else as a whole.
	BeforeFamilyLoss(f *Family, whole bool)
}

// Part is a part of a Record.
type Part int

// The parts of a Record that a Store drops.
const (
	WholeRecord Part = iota
	OldChanges
	OldSamples
)

// Store turns watch events into histories. It is not safe for concurrent use.
type Store struct {
	Observer Observer // must be set before the first event
	Start    time.Time
	Timed    bool // the events come with times
	Managed  bool // some object had managedFields
	Deleting map[Ref]Deletion

	Changes    int
	Attributed int // changes with a known writer
	Heartbeats int // events that are ignored
	Forgotten  int // histories that were dropped at the limits

	objects map[Ref]*Record
	byID    map[int]*Record
	byUID   map[string]*Record
	recent  list.List // of *Record, the most recently changed first
	size    int
	lastID  int
	clock   clock
	watched map[Ref]bool   // by kind
	holders map[Ref]tenure // of Leases
	listed  Snapshot

	families      map[familyKey]*Family
	familyChanges int // an upper bound of the changes that they hold
}

// New returns an empty Store.
func New() *Store {
	return &Store{
		objects: map[Ref]*Record{}, byID: map[int]*Record{}, byUID: map[string]*Record{}, watched: map[Ref]bool{},
		families: map[familyKey]*Family{}, holders: map[Ref]tenure{}, Deleting: map[Ref]Deletion{},
	}
}

// Watching says that all changes of a kind are reported, so an object without events did not change.
func (s *Store) Watching(kind Type) { s.watched[Ref{Group: kind.Group(), Kind: kind.Kind}] = true }

// Advance says what time it is. The first call starts the period that the histories cover.
func (s *Store) Advance(now time.Time) {
	now = now.UTC()
	if !s.Timed {
		s.Timed, s.Start = true, now
	}
	s.clock.passed(now)
}

// Gap says that events of a kind were lost in a namespace, or in all if it is "". The next event of each
// object then has nothing to compare with.
func (s *Store) Gap(kind Type, namespace string) {
	lost := func(ref Ref) bool {
		return ref.Kind == kind.Kind && ref.Group == kind.Group() && (namespace == "" || ref.Namespace == namespace)
	}
	for ref, o := range s.objects {
		if lost(ref) {
			s.size -= o.size
			o.setState(Object{})
			s.size += o.size
		}
	}
	for ref := range s.Deleting {
		if lost(ref) {
			delete(s.Deleting, ref)
		}
	}
}

// isSilent reports whether objects of a kind change all the time by design.
func isSilent(ref Ref) bool {
	return ref.IsLease() || ref.GroupKind() == Ref{Group: "coordination.k8s.io", Kind: "LeaseCandidate"} ||
		ref.Kind == "Event" && (ref.Group == "" || ref.Group == "events.k8s.io")
}

// Add takes one event.
func (s *Store) Add(e Event) {
	e.At = e.At.UTC() // a file has no monotonic clock, so a live watch must not use it
	if !e.At.IsZero() {
		s.Advance(e.At)
	}
	if e.Type == TypeScanned {
		s.noteScanned(e.Object)
		return
	}
	next := e.Object
	if s.noteHolder(e) {
		return
	}
	if isSilent(next.Ref) && (e.Type != TypeListed || s.objects[next.Ref] != nil) {
		s.Heartbeats++
		return
	}
	s.watched[next.Ref.GroupKind()] = true
	s.Managed = s.Managed || rawjson.Lookup(next.meta, "managedFields") != nil
	s.noteDeletion(next, e.Type == TypeDeleted)
	o := s.touch(next)
	s.size -= o.size
	s.apply(o, e)
	s.limit(o)
}

// limit counts the size of an object that has changed, and drops what exceeds the limits.
func (s *Store) limit(o *Record) {
	if len(o.Changes) >= 2*keptChanges {
		s.Observer.BeforeLoss(o, OldChanges)
		o.trim()
	}
	s.size += o.size
	for s.recent.Len() > MaxObjects || s.size > MaxBytes && s.recent.Len() > 1 {
		oldest := s.recent.Back().Value.(*Record)
		if oldest.Total > 0 {
			s.Forgotten++
		}
		s.forget(oldest)
	}
}

func (s *Store) apply(o *Record, e Event) {
	next := e.Object
	if o.State.json == nil && e.Previous != nil && e.Type == TypeModified {
		previous, _ := ParseObject(e.Previous, next.Type) // without it, the event is the baseline
		o.setState(previous)
	}
	known := o.State.json != nil
	s.identify(o, name(next.meta, "uid"))
	replaced := known && name(o.State.meta, "uid") != o.uid
	switch {
	case e.Type == TypeDeleted:
		s.recordDeletion(o, next, e.At)
		o.setState(Object{})
		return
	case replaced:
		s.recordDeletion(o, o.State, e.At)
		s.recordCreation(o, next, e.At)
	case known && next.Version() != "" && next.Version() == o.State.Version():
	case known:
		if c, ok := o.update(next, s.Changes+1, e.At, &s.clock); ok {
			s.record(o, &c)
		} else {
			s.Heartbeats++
		}
	case e.Type == TypeAdded && !o.returns(next):
		s.recordCreation(o, next, e.At)
	case e.Type != TypeListed:
		c := Change{Op: FirstSeen, To: next.Version()}
		s.clock.stamp(&c, e.At, time.Time{}, nil)
		s.record(o, &c)
		o.opening = openingOf(next, e.At)
	case !s.Timed:
		s.noteListed(next)
	}
	o.setState(next)
	s.noteLife(o, next)
}

func (s *Store) recordCreation(o *Record, created Object, at time.Time) {
	c := Change{Op: Created, Writer: only(entries(created.meta)).manager, To: created.Version()}
	s.clock.stamp(&c, at, conventions.Time(created.meta, "creationTimestamp"), nil)
	o.Created++
	o.opening = nil
	s.record(o, &c)
	s.noteBirth(o, created, &c)
}

func (s *Store) recordDeletion(o *Record, last Object, at time.Time) {
	c := Change{Op: Deleted, To: last.Version()}
	s.clock.stamp(&c, at, time.Time{}, nil)
	o.Deleted, o.deletedUID = o.Deleted+1, name(last.meta, "uid")
	s.record(o, &c)
	s.noteLife(o, last)
	s.noteDeath(o, last, &c)
}

func (s *Store) record(o *Record, c *Change) {
	s.Changes++
	c.Number = s.Changes
	o.record(c, s.Find(o.Owner))
	if o.Total%sampleWindow == 0 {
		s.Observer.BeforeLoss(o, OldSamples)
	}
	if c.Writer != "" {
		s.Attributed++
	}
	isEarliest := !c.At.IsZero() && (s.Start.IsZero() || c.At.Before(s.Start))
	if !s.Timed && isEarliest {
		s.Start = c.At
	}
}

// touch returns the object with state's name, and makes it the most recent one.
func (s *Store) touch(state Object) *Record {
	o := s.objects[state.Ref]
	if o == nil {
		s.lastID++
		o = &Record{ID: s.lastID, Ref: state.Ref, Life: newLife(state), Writers: map[string]int{}, Fields: map[string]*Series{}, size: objectSize}
		o.place = s.recent.PushFront(o)
		s.objects[o.Ref], s.byID[o.ID] = o, o
		s.size += o.size
	}
	o.Owner, o.ownerUID = state.ownerWithUID()
	o.APIVersion, o.Serves = state.APIVersion, cmp.Or(servedPod(state), o.Serves)
	if o.Owner.Name == "" && o.Ref.GroupKind() == (Ref{Kind: "Endpoints"}) && IsBuiltIn(only(entries(state.meta)).manager) {
		o.Owner = Ref{Kind: "Service", Namespace: o.Ref.Namespace, Name: o.Ref.Name} // Kubernetes sets no owner reference
	}
	s.recent.MoveToFront(o.place)
	return o
}

// forget drops an object's history.
func (s *Store) forget(o *Record) {
	s.Observer.BeforeLoss(o, WholeRecord)
	s.recent.Remove(o.place)
	s.size -= o.size
	delete(s.objects, o.Ref)
	delete(s.byID, o.ID)
	delete(s.byUID, o.uid)
}

// Expire forgets the histories that have not changed since a time.
func (s *Store) Expire(before time.Time) {
	for s.recent.Len() > 0 {
		o := s.recent.Back().Value.(*Record)
		if len(o.Changes) > 0 && !o.Changes[len(o.Changes)-1].At.Before(before) {
			break
		}
		s.forget(o)
	}
	maps.DeleteFunc(s.families, func(_ familyKey, f *Family) bool { return f.last.At.Before(before) })
}
