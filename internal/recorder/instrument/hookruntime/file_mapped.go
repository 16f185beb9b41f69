//go:build linux || darwin

package hookruntime

import (
	"fmt"
	"os"
	"runtime/debug"
	"syscall"
)

// segmentFile writes through a shared mapping of the file's end, which needs no system call.
type segmentFile struct {
	*os.File
	window []byte
	start  int64
}

// put writes lines at offset, within the allocated size of the file.
func (f *segmentFile) put(lines []byte, offset, allocated int64) (err error) {
	if offset+int64(len(lines)) > f.start+int64(len(f.window)) {
		f.unmap()
		f.start = offset &^ int64(os.Getpagesize()-1)
		f.window, err = syscall.Mmap(int(f.Fd()), f.start, int(allocated-f.start), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
		if err != nil { // not every file system supports it
			_, err = f.WriteAt(lines, offset)
			return err
		}
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if recover() != nil {
			err = fmt.Errorf("write %s: the disk is full or the file was truncated", f.Name())
		}
	}()
	copy(f.window[offset-f.start:], lines)
	return nil
}

func (f *segmentFile) unmap() {
	if f.window != nil {
		_ = syscall.Munmap(f.window) // fails only for an invalid range
		f.window = nil
	}
}

// lock returns ErrSegmentInUse if another open file holds the lock. Closing the file releases it.
func (f *segmentFile) lock() error {
	err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if err == syscall.EWOULDBLOCK {
		return ErrSegmentInUse
	}
	return err
}
