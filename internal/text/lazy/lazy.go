// Package lazy computes a value on first use. Pure packages use it for tables that would otherwise slow down
// the start of every program.
package lazy

import (
	"sync"
	"sync/atomic"
)

// Value is the result of a function that runs at most once. It is safe for concurrent use.
type Value[T any] struct {
	get      func() T
	computed atomic.Bool
}

// New returns a Value that calls compute on first use. compute must not use that Value.
func New[T any](compute func() T) *Value[T] {
	v := &Value[T]{}
	v.get = sync.OnceValue(func() T {
		result := compute()
		v.computed.Store(true)
		return result
	})
	return v
}

// Get returns the result. If v is nil, it returns the zero value.
func (v *Value[T]) Get() (result T) {
	if v == nil {
		return result
	}
	return v.get()
}

// Peek returns the result if it is already computed, and otherwise the zero value.
func (v *Value[T]) Peek() (result T) {
	if v == nil || !v.computed.Load() {
		return result
	}
	return v.get()
}
