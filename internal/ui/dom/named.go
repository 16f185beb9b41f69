package dom

import "slices"

// named is a small map that keeps its order. An element has few attributes and handlers, and a
// render creates thousands of elements, so a slice is cheaper than a map.
type named[T any] []entry[T]

type entry[T any] struct {
	name  string
	value T
}

func (n named[T]) index(name string) int {
	for i := range n {
		if n[i].name == name {
			return i
		}
	}
	return -1
}

func (n named[T]) has(name string) bool { return n.index(name) >= 0 }

func (n named[T]) get(name string) (value T, ok bool) {
	if i := n.index(name); i >= 0 {
		return n[i].value, true
	}
	return value, false
}

func (n *named[T]) set(name string, value T) {
	if i := n.index(name); i >= 0 {
		(*n)[i].value = value
		return
	}
	*n = append(*n, entry[T]{name, value})
}

func (n *named[T]) remove(name string) {
	if i := n.index(name); i >= 0 {
		*n = slices.Delete(*n, i, i+1)
	}
}

func (n named[T]) all(yield func(string, T) bool) {
	for _, e := range n {
		if !yield(e.name, e.value) {
			return
		}
	}
}
