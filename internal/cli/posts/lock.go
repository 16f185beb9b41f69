//go:build !js

package posts

import (
	"os"
	"path/filepath"
	"runtime"

	"github.com/gofrs/flock"
)

// tryLock locks a folder, or reports that another command has. On a file system without locks, it locks nothing.
func tryLock(dir string) (unlock func(), isTaken bool) {
	lock := flock.New(dir, flock.SetFlag(os.O_RDONLY)) // a lock file would be published with the figures
	if runtime.GOOS == "windows" {                     // which cannot lock a folder
		lock = flock.New(filepath.Join(dir, ".lock"), flock.SetPermissions(0o644))
	}
	isLocked, err := lock.TryLock()
	if err != nil {
		return func() {}, false // if the folder cannot be used, the first write reports the cause
	}
	return func() { lock.Close() }, !isLocked
}
