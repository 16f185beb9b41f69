// Package smallsort sorts like package slices, but more slowly and with less code. Package slices adds 10 to 35 kB to
// a WebAssembly program for each element type.
package smallsort

import "sort"

// Func is like slices.SortFunc.
func Func[E any](list []E, compare func(a, b E) int) {
	sort.Slice(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}

// StableFunc is like slices.SortStableFunc.
func StableFunc[E any](list []E, compare func(a, b E) int) {
	sort.SliceStable(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}
