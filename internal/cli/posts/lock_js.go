package posts

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"syscall/js"
	"time"
)

// tryLock locks a folder, or reports that another command has. Node has no file locks, so a file names the process.
func tryLock(dir string) (unlock func(), isTaken bool) {
	name := filepath.Join(dir, ".lock")
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		if isAbandoned(name) && os.Remove(name) != nil {
			return func() {}, false // the first write reports the cause
		}
		return nil, true
	}
	if err != nil {
		return func() {}, false
	}
	_, _ = f.WriteString(strconv.Itoa(os.Getpid())) // without it, the lock expires
	f.Close()
	return func() { os.Remove(name) }, false
}

// isAbandoned reports whether the command that made a lock has died.
func isAbandoned(name string) bool {
	const longestWrite = time.Minute // after a restart, another process can have the number
	info, err := os.Stat(name)
	if err != nil {
		return false
	}
	content, _ := os.ReadFile(name) // it is empty until its command has written it
	pid, err := strconv.Atoi(string(content))
	hasDied := err == nil && !js.Global().Get("process").Call("isAnother", pid).Bool()
	return hasDied || time.Since(info.ModTime()) > longestWrite
}
