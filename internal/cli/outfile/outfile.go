// Package outfile writes the output files of every command. An old file is replaced only by a complete new
// one, so a command that fails or is interrupted leaves it untouched.
package outfile

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// The modes of a file.
const (
	// Private is for files that hold data from a cluster.
	Private fs.FileMode = 0o600
	// Public is subject to the umask. A file that exists keeps its mode.
	Public fs.FileMode = 0o666
)

// WriteFile replaces one file, unless ctx has ended.
func WriteFile(ctx context.Context, name string, mode fs.FileMode, data []byte) error {
	var b Batch
	defer b.Discard()
	if err := b.WriteFile(name, mode, data); err != nil {
		return err
	}
	return b.Commit(ctx)
}

// Batch is the set of files that one command writes. None of them changes before Commit, except pipes and
// devices, which are written at once. The zero Batch is empty. Always call Discard.
type Batch struct {
	staged []staged
}

type staged struct{ name, temporary, target string }

// WriteFile adds a file with the given content.
func (b *Batch) WriteFile(name string, mode fs.FileMode, data []byte) error {
	return b.Write(name, mode, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// Write adds a file, and returns any error of write unchanged.
func (b *Batch) Write(name string, mode fs.FileMode, write func(io.Writer) error) error {
	target, old, err := inspect(name)
	if err != nil {
		return notWritten(name, err)
	}
	var f *os.File
	if isSpecial(old) {
		f, err = os.OpenFile(name, os.O_WRONLY|os.O_TRUNC, 0)
	} else {
		f, err = createBeside(target, ".informerscope-"+rand.Text()[:10], mode, old)
	}
	if err != nil {
		return notWritten(name, err)
	}
	err = write(namedWriter{f, name})
	if err == nil && old != nil && !isSpecial(old) {
		err = notWritten(name, f.Sync()) // the new content must be on the disk before the old is gone
	}
	err = cmp.Or(err, notWritten(name, f.Close()))
	switch {
	case isSpecial(old):
	case err != nil:
		os.Remove(f.Name())
	default:
		b.staged = append(b.staged, staged{name, f.Name(), target})
	}
	return err
}

// Commit puts the files into place, unless ctx has ended.
func (b *Batch) Commit(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	for len(b.staged) > 0 {
		s := b.staged[0]
		if err := move(s.temporary, s.target); err != nil {
			return notWritten(s.name, err)
		}
		b.staged = b.staged[1:]
	}
	return nil
}

// Discard removes the files that have not been committed.
func (b *Batch) Discard() {
	for _, s := range b.staged {
		os.Remove(s.temporary)
	}
	b.staged = nil
}

// inspect returns the file that a name leads to, and its state, which is nil if it does not exist. It fails
// for a file that the user may not write, because a rename would replace that file too.
func inspect(name string) (target string, old fs.FileInfo, err error) {
	target = linkTarget(name)
	old, err = os.Lstat(target)
	if errors.Is(err, fs.ErrNotExist) {
		return target, nil, nil
	}
	if err != nil || isSpecial(old) {
		return target, old, err
	}
	f, err := os.OpenFile(target, os.O_WRONLY, 0)
	if err != nil {
		return "", nil, err
	}
	return target, old, f.Close()
}

// isSpecial reports whether a file exists and cannot be replaced, such as a pipe or a device.
func isSpecial(old fs.FileInfo) bool { return old != nil && !old.Mode().IsRegular() }

// linkTarget follows symbolic links to a file, which need not exist. It stops at a link such as
// /dev/stdout, which stands for an open file.
func linkTarget(name string) string {
	const maxLinks = 40
	for range maxLinks {
		dir, err := filepath.EvalSymlinks(filepath.Dir(name))
		target, notLink := os.Readlink(name)
		if err != nil || notLink != nil || dir == "/dev" || dir == "/dev/fd" || strings.HasPrefix(dir, "/proc/") {
			break
		}
		name = target
		if !filepath.IsAbs(target) {
			name = filepath.Join(dir, target)
		}
	}
	return name
}

// createBeside creates a new file that will replace target. If only target itself is writable, the file is in
// the system's temporary directory.
func createBeside(target, base string, mode fs.FileMode, old fs.FileInfo) (*os.File, error) {
	const flags = os.O_WRONLY | os.O_CREATE | os.O_EXCL
	f, err := os.OpenFile(filepath.Join(filepath.Dir(target), base), flags, mode)
	if errors.Is(err, fs.ErrPermission) && old != nil {
		return os.CreateTemp("", base+"-*")
	}
	if err == nil && old != nil && mode == Public {
		_ = f.Chmod(old.Mode().Perm()) // some file systems have no modes
	}
	return f, err
}

// move renames a file. A target that cannot be renamed over, such as a file that is mounted into a container,
// is overwritten instead.
func move(from, target string) error {
	notRenamed := os.Rename(from, target)
	if notRenamed == nil {
		return nil
	}
	in, err := os.Open(from)
	if err != nil {
		return notRenamed
	}
	defer in.Close()
	out, err := os.OpenFile(target, os.O_WRONLY|os.O_TRUNC, 0)
	if err != nil {
		return notRenamed
	}
	_, err = io.Copy(out, in)
	if err = cmp.Or(err, out.Close()); err == nil {
		os.Remove(from)
	}
	return err
}

// namedWriter names the output in its errors, and not the temporary file.
type namedWriter struct {
	w    io.Writer
	name string
}

func (n namedWriter) Write(p []byte) (int, error) {
	written, err := n.w.Write(p)
	return written, notWritten(n.name, err)
}

func notWritten(name string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s cannot be written: %w", name, cmp.Or(errors.Unwrap(err), err))
}
