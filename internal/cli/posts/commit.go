package posts

import (
	"bytes"
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/informerscope/informerscope/internal/figure"
)

// commit writes an update to its locked store. If it stops at any point, every post still has its figures, and the
// records still cover every file that we wrote. It therefore writes the records first, then the figures, then the
// files that link to them, and only then deletes anything.
func (r *Run) commit(ctx context.Context, u update, all *result, staged *staging, outputs []output) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	records := u.newRecords(all, outputs)
	for name, rec := range records {
		if err := rec.write(name); err != nil {
			return err
		}
		records[name] = rec
	}
	if err := u.store.addFigures(ctx, all, staged); err != nil {
		return err
	}
	for _, o := range outputs {
		if err := o.write(); err != nil {
			return err
		}
	}
	r.deleteUnused(u, records)
	for name, rec := range records {
		rec.Sums = rec.Sums[:min(1, len(rec.Sums))]
		if err := rec.write(name); err != nil {
			return err
		}
	}
	return nil
}

func (o output) write() error {
	switch {
	case o.source == "": // only a copy has been compared with the old file
		return write(o.name, o.data)
	case o.isKept, o.old != nil && bytes.Equal(o.old, o.data):
		return nil
	}
	return replace(o.name, o.data)
}

// newRecords returns the records of an update's pages, by the name of their files.
func (u update) newRecords(all *result, outputs []output) map[string]record {
	copies := map[string]output{}
	for _, o := range outputs {
		if o.source != "" {
			copies[o.name] = o
		}
	}
	records := map[string]record{}
	for _, page := range u.pages {
		owner := u.owner(page)
		written, isCopy := copies[owner]
		name, former := u.store.recordFile(owner), written.former
		if !isCopy {
			former = readRecord(name)
		}
		if !isCopy && !former.exists && len(page.Blocks) == 0 {
			continue
		}
		if isCopy && len(former.Figures) > 0 && u.store.otherSource(former, written.source) != "" {
			// The other post has not replaced its figures, so they stay in a record of their own until Prune.
			records[filepath.Join(u.store.dir, recordsFolder, hash(former)+".json")] = record{Version: recordVersion, Figures: former.Figures}
			former.Figures = nil
		}
		rec := record{Version: recordVersion, Figures: map[string]*figure.Figure{}, IsKept: written.isKept, WasVersion0: former.isFromVersion0(), stored: former.stored}
		if isCopy || stamp(owner) != "" {
			rec.Post = u.store.relative(u.store.dir, owner)
		}
		// mdBook can list one file as several chapters.
		maps.Copy(rec.Figures, records[name].Figures)
		for _, b := range page.Blocks {
			if t := all.tasks[b]; t.figure != nil {
				rec.Figures[t.name] = t.figure
			}
		}
		rec.Replaced = without(slices.Concat(former.files(), former.Replaced), rec.files())
		if isCopy && !written.isKept {
			rec.Source, rec.Sums = u.store.relative(u.store.dir, written.source), []string{sumOf(written.data)}
			if written.old != nil {
				rec.Sums = slices.Compact(append(rec.Sums, sumOf(written.old)))
			}
		}
		records[name] = rec
	}
	return records
}

// without returns the sorted names that are not in a sorted list.
func without(names, sorted []string) []string {
	names = slices.DeleteFunc(slices.Sorted(slices.Values(names)), func(name string) bool {
		_, found := slices.BinarySearch(sorted, name)
		return found
	})
	return slices.Compact(names)
}

// addFigures moves the staged files into the store.
func (s store) addFigures(ctx context.Context, all *result, staged *staging) error {
	isAdded := map[string]bool{}
	for _, t := range all.tasks {
		if !t.isDrawn || t.figure == nil {
			continue
		}
		for name := range t.figure.Sizes {
			if isAdded[name] {
				continue
			}
			isAdded[name] = true
			data, err := staged.read(name)
			if err == nil {
				err = write(filepath.Join(s.dir, name), data)
			}
			if err != nil {
				return err
			}
			os.Remove(filepath.Join(staged.dir, name)) // the disk need not have room for two copies
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return nil
}
