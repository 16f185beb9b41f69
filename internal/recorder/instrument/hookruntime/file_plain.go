//go:build !linux && !darwin

package hookruntime

import (
	"errors"
	"os"
)

// segmentFile makes one system call per write.
type segmentFile struct{ *os.File }

func (f *segmentFile) put(lines []byte, offset, _ int64) error {
	_, err := f.WriteAt(lines, offset)
	return err
}

func (f *segmentFile) unmap() {}

func (f *segmentFile) lock() error { return errors.New("this system has no file locks") }
