//go:build !unix && !windows && !js

package posts

// tryLock locks nothing, because this system has no file locks.
func tryLock(string) (unlock func(), isTaken bool) { return func() {}, false }
