//go:build amd64 || arm64

package hookruntime

// returnAddresses fills a zero callStack by following the frame pointers within the goroutine's
// stack. Unlike runtime.Callers it reads no tables, which makes it many times faster.
//
//go:noescape
func returnAddresses(stack *callStack)
