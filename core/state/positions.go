package state

import (
	"maps"
	"slices"
)

// positions finds keys in a slice that is kept in insertion order. Each key has a serial number that
// never changes, so removing one key does not reindex the others. The zero value is empty.
type positions[K comparable] struct {
	serial  map[K]int
	serials []int // ascending, parallel to the slice
	shared  bool  // a clone uses the same map
}

func (p *positions[K]) find(key K) (index int, ok bool) {
	serial, ok := p.serial[key]
	if !ok {
		return 0, false
	}
	return slices.BinarySearch(p.serials, serial)
}

// add records that key was appended to the slice.
func (p *positions[K]) add(key K) {
	next := 0
	if n := len(p.serials); n > 0 {
		next = p.serials[n-1] + 1
	}
	p.own()
	p.serial[key], p.serials = next, append(p.serials, next)
}

// remove records that key was removed from the slice at index.
func (p *positions[K]) remove(key K, index int) {
	p.own()
	delete(p.serial, key)
	p.serials = removeAt(p.serials, index)
}

func (p *positions[K]) own() {
	if p.shared {
		p.serial, p.shared = maps.Clone(p.serial), false
	}
	if p.serial == nil {
		p.serial = map[K]int{}
	}
}

func (p *positions[K]) clone() positions[K] {
	p.shared = true
	return positions[K]{serial: p.serial, serials: slices.Clone(p.serials), shared: true}
}

// removeAt removes s[i] by moving the shorter side, so it takes constant time near either end.
func removeAt[T any](s []T, i int) []T {
	if i >= len(s)/2 {
		return slices.Delete(s, i, i+1)
	}
	copy(s[1:], s[:i])
	clear(s[:1])
	return s[1:]
}
