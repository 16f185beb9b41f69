//go:build !unix && !windows

package posts

// tryLock locks nothing, because this system has no file locks.
func tryLock(string) (unlock func(), isTaken bool) { return func() {}, false }
