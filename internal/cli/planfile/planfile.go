// Package planfile reads a class plan from disk, and reads it again when it is saved.
package planfile

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"time"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/screen/plan"
	_ "github.com/informerscope/informerscope/internal/screen/tour" // it declares its page, which a stop can link to
)

// pollEvery is how often Watch looks at the files.
const pollEvery = 250 * time.Millisecond

// File is a plan on disk.
type File struct {
	Name string
	// stamps has the files that the last Read has opened or missed, as they were before it.
	stamps map[string]stamp
}

// stamp changes when a file is saved. It is zero for a missing file.
type stamp struct{ size, modified int64 }

func stampOf(name string) stamp {
	info, err := os.Stat(name)
	if err != nil {
		return stamp{}
	}
	return stamp{info.Size(), info.ModTime().UnixNano()}
}

// Read returns the plan, and warnings of lines that look like blocks but are none. Its blocks can read only its folder.
func (f *File) Read() (p *plan.Plan, warnings []string, err error) {
	f.stamps = map[string]stamp{f.Name: stampOf(f.Name)}
	dir := filepath.Dir(f.Name)
	source, err := figure.ReadFile(os.DirFS(dir), filepath.Base(f.Name), plan.MaxBytes)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", f.Name, err)
	}
	asPost, err := post.Read(f.Name, source, post.Any)
	if err != nil {
		return nil, nil, err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, nil, err
	}
	defer root.Close()
	p, err = plan.Read(plan.Source{Name: f.Name, Text: string(source), Folder: stamping{root.FS(), dir, f.stamps}, Lang: asPost.Lang})
	return p, asPost.Warnings(), err
}

// stamping notes each file that is opened in a folder.
type stamping struct {
	fs.FS
	dir    string
	stamps map[string]stamp
}

func (s stamping) note(name string) {
	path := filepath.Join(s.dir, name)
	if _, isKnown := s.stamps[path]; !isKnown {
		s.stamps[path] = stampOf(path)
	}
}

// Open implements fs.FS.
func (s stamping) Open(name string) (fs.File, error) {
	s.note(name)
	return s.FS.Open(name)
}

// Stat implements fs.StatFS. Without it, looking at a named pipe would open it, and block.
func (s stamping) Stat(name string) (fs.FileInfo, error) {
	s.note(name)
	return fs.Stat(s.FS, name)
}

// Watch calls saved with the results of Read after each change of the plan or its files, until ctx ends. Call Read first.
func (f *File) Watch(ctx context.Context, saved func(p *plan.Plan, warnings []string, err error)) {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	before := f.stamps
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		now := map[string]stamp{}
		for name := range f.stamps {
			now[name] = stampOf(name)
		}
		// An editor can save in several writes, or remove the file first, so a change must have lasted one round.
		if hasSettled := maps.Equal(now, before); hasSettled && !maps.Equal(now, f.stamps) {
			saved(f.Read())
		}
		before = now
	}
}
