package posts

import (
	"context"
	"path/filepath"
)

// pruning returns the run with Prune set, for a generator that names all of its posts at once.
func (r *Run) pruning() *Run {
	pruning := *r
	pruning.Prune = true
	return &pruning
}

// disown makes a store treat the posts of a folder as deleted, except for some pages. Prune then deletes their figures.
func (r *Run) disown(ctx context.Context, s store, in *Folder, except []Page) error {
	if !isDir(s.dir) {
		return nil
	}
	unlock, err := s.lock(ctx, r.Log)
	if err != nil {
		return err
	}
	defer unlock()
	records := s.records()
	for _, page := range except {
		delete(records, s.recordFile(in.source(page)))
	}
	for name, rec := range records {
		// A copy has the URLs of its figures in its text, so no adapter decides about them.
		owner, isCopy := s.ownerOf(rec), len(rec.Sums) > 0
		if owner == "" || isCopy || !filepath.IsLocal(relative(in.dir, owner)) {
			continue
		}
		rec.Post = ""
		if err := rec.write(name); err != nil {
			return err
		}
	}
	return nil
}
