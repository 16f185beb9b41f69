//go:build !linux || !amd64

package hookruntime

import "runtime"

func returnAddresses(stack *callStack) { runtime.Callers(2, stack[:]) }
