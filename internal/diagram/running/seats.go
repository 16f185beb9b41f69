package running

// seats keeps objects in their cells while others come and go, so that a new Pod takes the place of an old one.
type seats struct {
	of   map[*object]int
	free int // the first empty cell
}

// assign frees the cells of the objects that have gone, and gives the first empty cells to the new ones.
func (s *seats) assign(all []*object) {
	before, taken := s.of, map[int]bool{}
	*s = seats{of: make(map[*object]int, len(all))}
	take := func(o *object, seat int) {
		s.of[o] = seat
		taken[seat] = true
		for taken[s.free] {
			s.free++
		}
	}
	for _, o := range all {
		if seat, stays := before[o]; stays {
			take(o, seat)
		}
	}
	for _, o := range all {
		if _, stays := before[o]; !stays {
			take(o, s.free)
		}
	}
}
