package outfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// This file has the rule for an old file in the place of an output:
//
//   - A Capture, or an image that can be anyone's, is kept under another name, unless the output has its content.
//   - A file of the output's own kind is replaced.
//   - Any other file stops the command.

// ErrInTheWay is in the error for an old file that an output may not replace.
var ErrInTheWay = errors.New("choose another name, or move or delete that file")

// File is an output of a command.
type File struct {
	Name string
	// Kind is what the command writes. The zero Kind replaces no file.
	Kind Kind
	Mode fs.FileMode // Private or Public
	// Log is told where an old file is kept. The default is standard error.
	Log io.Writer
}

// Check returns an error if an old file is in the way. Writing checks too, so Check only makes a command fail before
// its long work. The names "" and "-" are not files.
func (f File) Check() error {
	if f.Name == "" || f.Name == "-" {
		return nil
	}
	_, _, err := f.judge(linkTarget(f.Name))
	return err
}

// judge returns the kind of the old file at target, and whether it must be kept.
func (f File) judge(target string) (old Kind, keeps bool, err error) {
	if f.Kind == Listed {
		return "", false, nil
	}
	info, err := os.Lstat(target)
	hasContent := err == nil && info.Mode().IsRegular() && info.Size() > 0
	if !hasContent {
		return "", false, nil
	}
	old, err = identify(target)
	switch {
	case err != nil:
		return old, false, fmt.Errorf("%s exists and cannot be read (%w): %w", f.Name, cmp.Or(errors.Unwrap(err), err), ErrInTheWay)
	case old == Capture, old == unsignedImage && f.Kind == Figure:
		return old, true, nil
	case old == f.Kind:
		return old, false, nil
	}
	return old, false, fmt.Errorf("%s exists, and is not a %s that informerscope wrote: %w", f.Name, cmp.Or(f.Kind, foreign), ErrInTheWay)
}

// create returns a new file that will replace target, or an error if the old file can neither go nor be kept.
func (f File) create(target, base string, old fs.FileInfo) (*os.File, error) {
	_, keeps, err := f.judge(target)
	if err != nil {
		return nil, err
	}
	const flags = os.O_WRONLY | os.O_CREATE | os.O_EXCL
	file, err := os.OpenFile(filepath.Join(filepath.Dir(target), base), flags, f.Mode)
	isOnlyTargetWritable := errors.Is(err, fs.ErrPermission) && old != nil
	switch {
	case isOnlyTargetWritable && keeps:
		return nil, fmt.Errorf("%s exists, and its folder is read-only, so it cannot be kept under another name: %w", f.Name, ErrInTheWay)
	case isOnlyTargetWritable:
		file, err = os.CreateTemp("", base+"-*")
	case err == nil && old != nil && f.Mode == Public:
		_ = file.Chmod(old.Mode().Perm()) // some file systems have no modes
	}
	return file, notWritten(f.Name, err)
}

// replace moves a complete file to target, and first keeps an old file that would be lost.
func (f File) replace(complete, target string) error {
	old, keeps, err := f.judge(target)
	switch {
	case err != nil: // the file has appeared while the command ran, and neither it nor the command's work may be lost
		keeps = true
	case old == unsignedImage:
		keeps = !isSignedCopy(complete, target)
	case keeps:
		keeps = !haveSameContent(complete, target)
	}
	if keeps {
		kept, err := keep(target)
		if err != nil {
			return fmt.Errorf("%s is unchanged, because it cannot be kept under another name: %w", f.Name, err)
		}
		fmt.Fprintf(cmp.Or[io.Writer](f.Log, os.Stderr), "informerscope: kept the earlier %s as %s\n", f.Name, kept)
	}
	return notWritten(f.Name, move(complete, target))
}

// keep renames a file to a free name with the time of its last change, such as shop.20260131-093000.jsonl.gz. The
// extensions stay, so that programs and ignore rules still know the file.
func keep(name string) (kept string, err error) {
	info, err := os.Stat(name)
	if err != nil {
		return "", err
	}
	stem := Uncompressed(name)
	stem = strings.TrimSuffix(stem, filepath.Ext(stem))
	dated, extensions := stem+info.ModTime().Format(".20060102-150405"), name[len(stem):]
	kept = dated + extensions
	for n := 2; ; n++ {
		// A rename would replace a file that another command has just kept, so the name is claimed first.
		claim, err := os.OpenFile(kept, os.O_WRONLY|os.O_CREATE|os.O_EXCL, Private)
		if errors.Is(err, fs.ErrExist) {
			kept = dated + "-" + strconv.Itoa(n) + extensions
			continue
		}
		if err != nil {
			return "", err
		}
		if err = cmp.Or(claim.Close(), move(name, kept)); err != nil {
			os.Remove(kept)
		}
		return kept, err
	}
}
