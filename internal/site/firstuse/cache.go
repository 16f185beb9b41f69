// Package firstuse builds the web app for a binary that does not include it, and caches the result.
//
// It copies the binary's own source to a temporary folder and runs build/webapp there, as
// "make wasm" does in a checkout. The result is one file, which is renamed into the cache, so an
// interrupted build or two builds at once cannot leave a partial entry.
package firstuse

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

const (
	keepUnused    = 30 * 24 * time.Hour // archives of other versions
	keepAbandoned = 6 * time.Hour       // work folders of builds that were killed
	cacheVariable = "INFORMERSCOPE_CACHE"
)

// Archive returns the built web app of the running binary, in the format of package apparchive. If it
// is not cached, Archive builds it and reports each stage to progress.
func Archive(ctx context.Context, progress io.Writer) ([]byte, error) {
	dir := os.Getenv(cacheVariable)
	if dir == "" {
		user, err := os.UserCacheDir()
		if err != nil {
			return nil, cacheError(err)
		}
		dir = filepath.Join(user, "informerscope")
	}
	dir, err := filepath.Abs(filepath.Join(dir, "webapp"))
	if err != nil {
		return nil, cacheError(err)
	}
	src := ownSource()
	key, err := src.key()
	if err != nil {
		return nil, err
	}
	return cached(dir, key, func(work string) (string, error) { return build(ctx, src, work, progress) })
}

func cacheError(err error) error {
	return fmt.Errorf("cannot write the web app to the cache: %w; set %s to a writable directory", err, cacheVariable)
}

// cached returns the archive that dir holds for key. If that is missing or damaged, cached calls
// build with an empty folder and stores the file whose path build returns.
func cached(dir, key string, build func(work string) (string, error)) ([]byte, error) {
	entry := filepath.Join(dir, "app-"+key+".zip")
	if archive, err := read(entry); err == nil {
		_ = os.Chtimes(entry, time.Time{}, time.Now()) // for prune; a read-only cache still works
		return archive, nil
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, cacheError(err)
	}
	prune(dir, "app-*.zip", keepUnused)
	prune(dir, "work-*", keepAbandoned)
	work, err := os.MkdirTemp(dir, "work-")
	if err != nil {
		return nil, cacheError(err)
	}
	defer os.RemoveAll(work)
	built, err := build(work)
	if err != nil {
		return nil, err
	}
	archive, err := read(built)
	if err != nil {
		return nil, fmt.Errorf("the web app build produced an unusable archive: %w", err)
	}
	if err := os.Rename(built, entry); err != nil {
		return nil, cacheError(err)
	}
	return archive, nil
}

func read(name string) ([]byte, error) {
	archive, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	return archive, apparchive.Verify(archive)
}

// prune removes the entries of dir that match pattern and are older than age.
func prune(dir, pattern string, age time.Duration) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		matches, _ := filepath.Match(pattern, e.Name())
		if info, err := e.Info(); matches && err == nil && time.Since(info.ModTime()) > age {
			_ = os.RemoveAll(filepath.Join(dir, e.Name())) // the next build tries again
		}
	}
}
