package posts

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/outfile"
)

// FiguresFolder is the name of the folder that holds the figures.
const FiguresFolder = "informerscope-figures"

// recordsFolder is inside FiguresFolder. It has a file for each post, so that several commands can run at once.
const recordsFolder = ".posts"

// record lists the figures of a post. They are reused, and they are the only files that are ever deleted.
type record struct {
	Post    string                  // relative to the figures; the record ends with this file; "" if a plugin made the post
	Figures map[string]*post.Figure `json:",omitempty"` // by ID
}

// store is a folder of figures. Nothing changes before commit.
type store struct {
	dir     string
	pending []pendingFile
	isAdded map[string]bool
	records map[string]map[string]*post.Figure // the new figures of each post
	former  []record                           // those that commit replaces
}

type pendingFile struct {
	name string
	data []byte
}

func newStore(parent string) *store {
	return &store{dir: filepath.Join(parent, FiguresFolder), isAdded: map[string]bool{}, records: map[string]map[string]*post.Figure{}}
}

func (s *store) recordFile(owner string) string {
	return filepath.Join(s.dir, recordsFolder, hash(relative(s.dir, owner))+".json")
}

// readRecord returns an empty record if the file is missing or damaged.
func readRecord(name string) (r record) {
	data, err := os.ReadFile(name)
	if err != nil || json.Unmarshal(data, &r) != nil {
		return record{}
	}
	maps.DeleteFunc(r.Figures, func(_ string, f *post.Figure) bool { return f == nil || len(f.Images) == 0 })
	return r
}

// isComplete reports whether all files of a figure are in the folder.
func (s *store) isComplete(f *post.Figure) bool {
	for name, size := range f.Sizes {
		if info, err := os.Stat(filepath.Join(s.dir, name)); err != nil || info.Size() != int64(size) {
			return false
		}
	}
	return true
}

// add schedules a file, unless it is unchanged: a write would make a development server build again.
func (s *store) add(name string, data []byte) {
	if s.isAdded[name] {
		return
	}
	s.isAdded[name] = true
	if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() {
		if old, err := os.ReadFile(name); err == nil && bytes.Equal(old, data) {
			return
		}
	}
	s.pending = append(s.pending, pendingFile{name, data})
}

// setRecord schedules the record of a post.
func (s *store) setRecord(owner string, figures map[string]*post.Figure) {
	s.records[owner] = figures
}

func (s *store) addRecords() {
	for owner, figures := range s.records {
		r := record{Figures: figures}
		if s.isAdded[owner] || stamp(owner) != "" {
			r.Post = relative(s.dir, owner)
		}
		data, _ := json.Marshal(r) // it is plain data
		s.former = append(s.former, readRecord(s.recordFile(owner)))
		s.add(s.recordFile(owner), data)
	}
}

// commit writes the files in the order in which they were added, and deletes the figures that no post uses.
func (s *store) commit(ctx context.Context) error {
	s.addRecords()
	var batch outfile.Batch
	defer batch.Discard()
	for _, f := range s.pending {
		if err := os.MkdirAll(filepath.Dir(f.name), 0o755); err != nil {
			return fmt.Errorf("%w: choose another folder for the output", err)
		}
		if err := batch.WriteFile(f.name, outfile.Public, f.data); err != nil {
			return err
		}
	}
	if err := batch.Commit(ctx); err != nil {
		return err
	}
	s.sweep()
	return nil
}

// sweep ignores errors, because a file that stays does no harm.
func (s *store) sweep() {
	isUsed := map[string]bool{}
	entries, _ := os.ReadDir(filepath.Join(s.dir, recordsFolder))
	for _, entry := range entries {
		name := filepath.Join(s.dir, recordsFolder, entry.Name())
		r := readRecord(name)
		isBeingWritten := strings.HasPrefix(entry.Name(), ".")
		if !isBeingWritten && s.isGone(r.Post) {
			s.former = append(s.former, r)
			os.Remove(name)
			continue
		}
		for _, file := range r.files() {
			isUsed[file] = true
		}
	}
	for _, r := range s.former {
		for _, file := range r.files() {
			if !isUsed[file] && filepath.Base(file) == file {
				os.Remove(filepath.Join(s.dir, file))
			}
		}
	}
}

func (s *store) isGone(owner string) bool {
	if !filepath.IsAbs(owner) {
		owner = filepath.Join(s.dir, owner)
	}
	_, err := os.Stat(owner)
	return errors.Is(err, fs.ErrNotExist)
}

func (r record) files() (names []string) {
	for _, f := range r.Figures {
		names = slices.AppendSeq(names, maps.Keys(f.Sizes))
	}
	return names
}
