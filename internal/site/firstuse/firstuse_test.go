package firstuse

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"github.com/informerscope/informerscope/internal/site/apparchive"
)

func smallBuild(work string) (string, error) {
	archive, _ := apparchive.Pack(fstest.MapFS{apparchive.Wasm: {Data: []byte(work)}})
	name := filepath.Join(work, "out.zip")
	return name, os.WriteFile(name, archive, 0o644)
}

func wantEntries(t *testing.T, dir string, want ...string) {
	t.Helper()
	var got []string
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		got = append(got, e.Name())
	}
	if !slices.Equal(got, want) {
		t.Errorf("the cache holds %q, want %q", got, want)
	}
}

func TestBuildsOnceUnlessTheEntryIsDamaged(t *testing.T) {
	dir, builds := t.TempDir(), 0
	for i, want := range []int{1, 1, 2, 2} {
		if i == 2 {
			os.Truncate(filepath.Join(dir, "app-k.zip"), 40)
		}
		archive, err := cached(dir, "k", func(work string) (string, error) { builds++; return smallBuild(work) })
		if err != nil || builds != want || apparchive.Verify(archive) != nil {
			t.Fatalf("use %d: %d builds, %v; want %d builds and a valid archive", i, builds, err, want)
		}
	}
}

func TestConcurrentBuildsLeaveOneValidEntry(t *testing.T) {
	dir := t.TempDir()
	var building, done sync.WaitGroup
	building.Add(4)
	for range 4 {
		done.Go(func() {
			if _, err := cached(dir, "k", func(work string) (string, error) {
				building.Done()
				building.Wait()
				return smallBuild(work)
			}); err != nil {
				t.Error(err)
			}
		})
	}
	done.Wait()
	wantEntries(t, dir, "app-k.zip")
	if _, err := read(filepath.Join(dir, "app-k.zip")); err != nil {
		t.Error(err)
	}
}

func TestFailedBuildLeavesNothingAndOldEntriesArePruned(t *testing.T) {
	dir := t.TempDir()
	for name, age := range map[string]time.Duration{"app-old.zip": 2 * keepUnused, "app-recent.zip": keepUnused / 2, "notes": 2 * keepUnused, "work-killed": 2 * keepAbandoned, "work-running": 0} {
		os.WriteFile(filepath.Join(dir, name), nil, 0o644)
		os.Chtimes(filepath.Join(dir, name), time.Time{}, time.Now().Add(-age))
	}
	_, err := cached(dir, "k", func(work string) (string, error) { smallBuild(work); return "", io.ErrShortWrite })
	if !errors.Is(err, io.ErrShortWrite) {
		t.Errorf("got %v, want the error of the build", err)
	}
	wantEntries(t, dir, "app-recent.zip", "notes", "work-running")
}

func TestErrorsNameTheCauseAndTheWayOut(t *testing.T) {
	for _, c := range []struct {
		cause, wayOut string
		env           map[string]string
	}{
		{`"go" command is not in PATH`, "install Go", map[string]string{"PATH": ""}},
		{"cannot download", "network connection and GOPROXY", map[string]string{"GOPROXY": "off", "GOMODCACHE": t.TempDir()}},
		{"cannot write", "set " + cacheVariable, map[string]string{cacheVariable: os.DevNull}},
		{"interrupted", "run this command again", nil},
	} {
		t.Run(c.cause, func(t *testing.T) {
			dir := t.TempDir()
			t.Setenv(cacheVariable, dir)
			for name, value := range c.env {
				t.Setenv(name, value)
			}
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			if c.env == nil {
				cancel()
			}
			_, err := Archive(ctx, io.Discard)
			if err == nil || !strings.Contains(err.Error(), c.cause) || !strings.Contains(err.Error(), c.wayOut) {
				t.Errorf("got %v, want %q and %q", err, c.cause, c.wayOut)
			}
			wantEntries(t, filepath.Join(dir, "webapp"))
		})
	}
}
