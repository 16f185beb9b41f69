package posts

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text"
)

// FiguresFolder is the name of the folder that holds the figures.
const FiguresFolder = "informerscope-figures"

// recordsFolder is inside FiguresFolder. It has a file for each post.
const recordsFolder = ".posts"

// recordVersion is the format that we write. Version 0 has only Post and Figures, and no record for a copy without
// figures, unless that copy is inside the input.
const recordVersion = 1

// record lists what we wrote for a post. Only these files are ever replaced or deleted.
type record struct {
	Version int                       `json:",omitempty"`
	Post    string                    // the owner, relative to the figures; "" if a plugin made the post
	Figures map[string]*figure.Figure `json:",omitempty"` // by name
	// Source is the post that was copied, relative to the figures.
	Source string `json:",omitempty"`
	// Replaced are the files of the post's earlier figures. They stay while another file names them.
	Replaced []string `json:",omitempty"`
	// Sums identify the content of the post's copy. There are two while the copy is being replaced.
	Sums []string `json:",omitempty"`
	// IsKept marks a file that may or may not be a copy from version 0.
	IsKept bool `json:",omitempty"`
	// WasVersion0 marks a record that has replaced one of version 0, whose folder can have copies without a record.
	WasVersion0 bool `json:",omitempty"`

	exists bool
	stored []byte // what its file holds
}

func (r record) isFromVersion0() bool { return r.exists && r.Version == 0 || r.WasVersion0 || r.IsKept }

// files returns the names of the files of the post's current figures.
func (r record) files() (names []string) {
	for _, f := range r.Figures {
		names = slices.AppendSeq(names, maps.Keys(f.Sizes))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// store is a folder of figures.
type store struct {
	dir     string
	workDir string // asking for it takes system calls, and each post needs it several times
}

func newStore(parent string) store { return storeAt(filepath.Join(parent, FiguresFolder)) }

func storeAt(dir string) store {
	workDir, _ := os.Getwd() // without it, paths stay relative
	return store{dir, workDir}
}

// relative is like the function of that name.
func (s store) relative(folder, name string) string {
	return relative(s.inWorkDir(folder), s.inWorkDir(name))
}

func (s store) inWorkDir(name string) string {
	// On Windows, a path with only a drive or only a root is not absolute either.
	isRooted := filepath.VolumeName(name) != "" || strings.HasPrefix(filepath.ToSlash(name), "/")
	if isRooted {
		return name
	}
	return filepath.Join(s.workDir, name)
}

func (s store) recordFile(owner string) string {
	return filepath.Join(s.dir, recordsFolder, hash(s.relative(s.dir, owner))+".json")
}

func (s store) read(owner string) record { return readRecord(s.recordFile(owner)) }

// readRecord returns an empty record if the file is missing or damaged.
func readRecord(name string) (r record) {
	data, err := os.ReadFile(name)
	if err != nil || json.Unmarshal(data, &r) != nil {
		return record{}
	}
	maps.DeleteFunc(r.Figures, func(_ string, f *figure.Figure) bool { return f == nil || len(f.Images) == 0 })
	r.exists, r.stored = true, data
	return r
}

// recordNames returns the names of the files in the folder of records.
func (s store) recordNames() map[string]bool {
	folder := filepath.Join(s.dir, recordsFolder)
	f, err := os.Open(folder)
	if err != nil { // a new store has none
		return nil
	}
	defer f.Close()
	names, _ := f.Readdirnames(0) // it returns those that it could read
	isListed := map[string]bool{}
	for _, name := range names {
		isListed[filepath.Join(folder, name)] = true
	}
	return isListed
}

// reader returns a function like read, for many posts. It knows only the records that exist now.
func (s store) reader() func(owner string) record {
	isListed := s.recordNames()
	return func(owner string) record {
		if len(isListed) == 0 {
			return record{}
		}
		if name := s.recordFile(owner); isListed[name] {
			return readRecord(name)
		}
		return record{}
	}
}

// records returns every record, by the name of its file.
func (s store) records() map[string]record {
	all := map[string]record{}
	for name := range s.recordNames() {
		if r := readRecord(name); r.exists && strings.HasSuffix(name, ".json") {
			all[name] = r
		}
	}
	return all
}

// write saves the record in a locked store, unless its file has this content.
func (r *record) write(name string) error {
	data, _ := json.Marshal(r) // it is plain data
	if bytes.Equal(data, r.stored) {
		return nil
	}
	r.stored = data
	return replace(name, data)
}

// ownerOf returns the file that needs the figures of a record, or "" if it no longer exists.
func (s store) ownerOf(r record) string {
	owner := filepath.FromSlash(r.Post)
	if !filepath.IsAbs(owner) {
		owner = filepath.Join(s.dir, owner)
	}
	if _, err := os.Stat(owner); r.Post == "" || errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	return owner
}

// otherSource returns the post whose copy a record describes, if that still exists and is not source. Otherwise it returns "".
func (s store) otherSource(r record, source string) string {
	if r.Source == "" || r.Source == s.relative(s.dir, source) {
		return ""
	}
	other := s.ownerOf(record{Post: r.Source})
	if other == "" || isSameFile(other, source) {
		return ""
	}
	return other
}

// isComplete reports whether all files of a figure are in the folder.
func (s store) isComplete(f *figure.Figure) bool {
	for name, size := range f.Sizes {
		if info, err := os.Stat(filepath.Join(s.dir, name)); err != nil || info.Size() != int64(size) {
			return false
		}
	}
	return true
}

// lock waits until no other command changes the folder. The system releases the lock if the command dies.
func (s store) lock(ctx context.Context, log io.Writer) (unlock func(), err error) {
	const pause, triesUntilNotice = 20 * time.Millisecond, 50
	if err := os.MkdirAll(s.dir, 0o755); err != nil {
		return nil, fmt.Errorf("%w: choose another folder for the output", err)
	}
	for tries := 1; ctx.Err() == nil; tries++ {
		if unlock, isTaken := tryLock(s.dir); !isTaken {
			return unlock, nil
		}
		if tries == triesUntilNotice {
			fmt.Fprintf(log, "waiting for another command that writes to %s\n", text.Visible(s.dir))
		}
		time.Sleep(pause)
	}
	return nil, ctx.Err()
}

// write replaces a file in one step, unless it is unchanged: a write would make a development server build again.
func write(name string, data []byte) error {
	if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() && info.Size() == int64(len(data)) {
		if old, err := os.ReadFile(name); err == nil && bytes.Equal(old, data) {
			return nil
		}
	}
	return replace(name, data)
}

// replace writes a file in one step, and makes its folder if that is missing.
func replace(name string, data []byte) error {
	file := outfile.File{Name: name, Kind: outfile.Listed, Mode: outfile.Public}
	err := file.Save(context.Background(), data)
	if err == nil || isDir(filepath.Dir(name)) {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return fmt.Errorf("%w: choose another folder for the output", err)
	}
	return file.Save(context.Background(), data)
}
