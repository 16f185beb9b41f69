// Package sorting sorts slices as package slices does, with the same results. Go compiles a copy of the
// sorting algorithm for each element type that package slices sees, which makes the web app's download
// larger. These functions share one copy, and are slower.
package sorting

import "sort"

// Sort is like slices.SortFunc.
func Sort[T any](s []T, compare func(a, b T) int) {
	sort.Slice(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
}

// Stable is like slices.SortStableFunc.
func Stable[T any](s []T, compare func(a, b T) int) {
	sort.SliceStable(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
}
