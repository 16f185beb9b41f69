//go:build unix

package posts

import (
	"errors"
	"os"
	"syscall"
)

// tryLock locks a folder, or reports that another command has. On a file system without locks, it locks nothing.
func tryLock(dir string) (unlock func(), isTaken bool) {
	f, err := os.Open(dir)
	if err != nil {
		return func() {}, false // the first write reports the cause
	}
	err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if errors.Is(err, syscall.EWOULDBLOCK) || errors.Is(err, syscall.EINTR) {
		f.Close()
		return nil, true
	}
	return func() { f.Close() }, false
}
