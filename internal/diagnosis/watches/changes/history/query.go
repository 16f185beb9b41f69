package history

import (
	"maps"
	"slices"
	"time"
)

// MaxNesting limits a chain of owners. That also ends a cycle of owners.
const MaxNesting = 4

// Now returns the latest time that the events have shown, or the zero time.
func (s *Store) Now() time.Time { return s.clock.now }

// Period returns the first and the last known time. Both are zero if the events had no times.
func (s *Store) Period() (start, end time.Time) {
	if s.Start.IsZero() {
		return s.Start, s.Start
	}
	if s.clock.now.Before(s.Start) {
		return s.Start, s.clock.last
	}
	return s.Start, s.clock.now
}

// IsWatched reports whether the changes of an object's kind are reported.
func (s *Store) IsWatched(ref Ref) bool { return s.watched[ref.GroupKind()] }

// Records returns all records, in the order of their first events.
func (s *Store) Records() []*Record {
	all := make([]*Record, 0, len(s.byID))
	for _, id := range slices.Sorted(maps.Keys(s.byID)) {
		all = append(all, s.byID[id])
	}
	return all
}

// ByID returns the record with an ID, or nil.
func (s *Store) ByID(id int) *Record { return s.byID[id] }

// Find returns the record of an object, or nil. It ignores the namespace for a cluster-scoped object, because a
// reference does not say whether its target has one.
func (s *Store) Find(ref Ref) *Record {
	if o := s.objects[ref]; o != nil {
		return o
	}
	ref.Namespace = ""
	return s.objects[ref]
}

// Owners returns the owners above an object, the nearest first. An owner that never changed ends the chain,
// because its own owner is unknown.
func (s *Store) Owners(ref Ref) (all []Ref) {
	for o := s.Find(ref); o != nil && o.Owner.Name != "" && len(all) < MaxNesting; {
		owner := o.Owner
		if o = s.Find(owner); o != nil {
			owner = o.Ref
		}
		all = append(all, owner)
	}
	return all
}

// TopOwner returns the last of an object's Owners, or the object itself if it has none.
func (s *Store) TopOwner(ref Ref) Ref {
	if owners := s.Owners(ref); len(owners) > 0 {
		return owners[len(owners)-1]
	}
	return ref
}
