// Package outfile writes the output files of every command. An old file is replaced only by a complete new
// one, so a command that fails or is interrupted leaves it untouched. No command destroys a file that it cannot make
// again: an old file is replaced, kept under another name or refused, depending on its Kind.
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

// WriteFile replaces a file that the command has read in order to edit it. An output flag uses File.Save instead.
func WriteFile(ctx context.Context, name string, mode fs.FileMode, data []byte) error {
	return File{Name: name, Kind: Listed, Mode: mode}.Save(ctx, data)
}

// Save writes the file, unless ctx has ended.
func (f File) Save(ctx context.Context, data []byte) error {
	var b Batch
	defer b.Discard()
	if err := b.WriteFile(f, data); err != nil {
		return err
	}
	return b.Commit(ctx)
}

// Batch is the set of files that one command writes. None of them changes before Commit, except pipes and
// devices, which are written at once. The zero Batch is empty. Always call Discard.
type Batch struct {
	staged []staged
}

type staged struct {
	file              File
	temporary, target string
}

// WriteFile adds a file with the given content.
func (b *Batch) WriteFile(file File, data []byte) error {
	return b.Write(file, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// Write adds a file, and returns any error of write unchanged.
func (b *Batch) Write(file File, write func(io.Writer) error) error {
	name := file.Name
	target, old, err := inspect(name)
	if err != nil {
		return notWritten(name, err)
	}
	var f *os.File
	if isSpecial(old) {
		f, err = openSpecial(name)
	} else {
		f, err = file.create(target, ".informerscope-"+rand.Text()[:10], old)
	}
	if err != nil {
		return err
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
		b.staged = append(b.staged, staged{file, f.Name(), target})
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
		if err := s.file.replace(s.temporary, s.target); err != nil {
			return err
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
	target = name
	old, err = os.Lstat(target)
	if err == nil && old.Mode().Type() == fs.ModeSymlink {
		target = linkTarget(name)
		old, err = os.Lstat(target)
	}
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

// openSpecial appends, because /dev/stdout can stand for a file that the shell has opened with >>.
func openSpecial(name string) (*os.File, error) {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0)
	return f, notWritten(name, err)
}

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
