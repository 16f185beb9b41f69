package posts

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/text"
)

// deleteUnused deletes the files that the posts of an update have replaced, and removes them from these records. With
// Prune, it does so for every post, and for all files of the posts that no longer exist. A file stays if a post
// uses it, or if any file in the output names it.
func (r *Run) deleteUnused(u update, updated map[string]record) {
	hasReplaced := func(rec record) bool { return len(rec.Replaced) > 0 }
	if !r.Prune && !slices.ContainsFunc(slices.Collect(maps.Values(updated)), hasReplaced) {
		return
	}
	s, cleaned := u.store, maps.Clone(updated)
	isUsed, searched := map[string]bool{}, slices.Clone(u.searched)
	for name, rec := range s.records() {
		_, isUpdated := updated[name]
		owner := s.ownerOf(rec)
		if r.Prune && !isUpdated {
			if owner == "" {
				rec.Figures, rec.Replaced = nil, without(slices.Concat(rec.files(), rec.Replaced), nil)
			}
			cleaned[name] = rec
		}
		for _, file := range rec.files() {
			isUsed[file] = true
		}
		if owner != "" {
			searched = append(searched, filepath.Dir(owner))
		}
	}
	unused := map[string]bool{}
	for _, rec := range cleaned {
		for _, file := range rec.Replaced {
			// A record is input, so it must not lead out of the folder.
			if !isUsed[file] && filepath.Base(file) == file {
				unused[file] = true
			}
		}
	}
	isDeleted := r.deleteUnnamed(s, slices.Sorted(maps.Keys(unused)), searched)
	for name, rec := range cleaned {
		// Another post's record now covers a file that is in use.
		rec.Replaced = slices.DeleteFunc(rec.Replaced, func(file string) bool { return isDeleted[file] || !unused[file] })
		_, isUpdated := updated[name]
		switch {
		case isUpdated:
			updated[name] = rec
		case s.ownerOf(rec) == "" && len(rec.Replaced) == 0:
			os.Remove(name)
		default:
			_ = rec.write(name) // the old record is still true, apart from files that are gone
		}
	}
}

// deleteUnnamed deletes the files that nothing in some folders names, and says so. It returns the files that are gone.
func (r *Run) deleteUnnamed(s store, files, folders []string) (isDeleted map[string]bool) {
	if len(files) == 0 {
		return nil
	}
	namedBy, err := findNames(files, folders)
	if err != nil {
		r.warn(fmt.Sprintf("kept %s in %s, because not every file that could link to them was read: %v", cli.Count(len(files), "old file"), s.dir, err))
		return nil
	}
	isDeleted = map[string]bool{}
	deleted, kept := 0, map[string]int{}
	for _, file := range files {
		if user := namedBy[file]; user != "" {
			kept[user]++
			continue
		}
		err := os.Remove(filepath.Join(s.dir, file))
		isDeleted[file] = err == nil || errors.Is(err, fs.ErrNotExist)
		if err == nil {
			deleted++
		}
	}
	if deleted > 0 {
		fmt.Fprintf(r.Log, "deleted %s of old figures from %s, which nothing links to any more\n", cli.Count(deleted, "file"), text.Visible(s.dir))
	}
	for _, user := range slices.Sorted(maps.Keys(kept)) {
		fmt.Fprintf(r.Log, "kept %s of old figures, which %s links to\n", cli.Count(kept[user], "file"), text.Visible(user))
	}
	return isDeleted
}
