package running

import "slices"

// set is a sorted set of objects. It sorts only when it is read, so a long list costs one sort.
type set struct {
	items   []*object
	pending map[*object]bool // whether each is a member
}

func (s *set) put(o *object, isMember bool) {
	const minPending = 1024
	if s.pending == nil {
		s.pending = map[*object]bool{}
	}
	s.pending[o] = isMember
	if len(s.pending) > max(minPending, 2*len(s.items)) { // a set that nobody reads must not grow
		s.sorted()
	}
}

// sorted returns the members. The result is valid until the next put.
func (s *set) sorted() []*object {
	const few = 256 // changes for which a search is cheaper than a sort
	if len(s.pending) > few {
		s.rebuild()
	}
	for o, isMember := range s.pending {
		at, found := slices.BinarySearchFunc(s.items, o, compareObjects)
		switch {
		case isMember && found:
			s.items[at] = o
		case isMember:
			s.items = slices.Insert(s.items, at, o)
		case found && s.items[at] == o:
			s.items = slices.Delete(s.items, at, at+1)
		}
	}
	s.pending = nil
	return s.items
}

func (s *set) rebuild() {
	s.items = slices.DeleteFunc(s.items, func(o *object) bool {
		_, changes := s.pending[o]
		return changes
	})
	for o, isMember := range s.pending {
		if isMember {
			s.items = append(s.items, o)
		}
	}
	s.pending = nil
	slices.SortFunc(s.items, compareObjects)
}

// position returns the index that an object has, or would have.
func (s *set) position(o *object) int {
	at, _ := slices.BinarySearchFunc(s.sorted(), o, compareObjects)
	return at
}
