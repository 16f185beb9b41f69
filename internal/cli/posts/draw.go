package posts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/informerscope/informerscope/core/memory"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
)

const progressInterval = 2 * time.Second

// task is one figure. Equal blocks share it.
type task struct {
	name    string
	figure  *figure.Figure // nil after an error
	isDrawn bool           // its files are staged; otherwise the store has them
	err     error
}

// use is a block with its figure.
type use struct {
	*task
	explain func(error) error
}

// result has the figures of some pages.
type result struct {
	tasks map[*post.Block]use
	drawn int
}

func (r *result) figure(b *post.Block) *figure.Figure { return r.tasks[b].figure }

func (r *result) rewrite(page Page, url string) []byte {
	return page.Rewrite(func(b *post.Block) string { return b.Markup(r.figure(b), url) })
}

func (r *result) String() string {
	return fmt.Sprintf("%s (%d drawn, %d reused)", cli.Count(len(r.tasks), "figure"), r.drawn, len(r.tasks)-r.drawn)
}

func (r *result) hasScripts() bool {
	for _, t := range r.tasks {
		if t.figure != nil && t.figure.Script != "" {
			return true
		}
	}
	return false
}

// isAvailable reports whether the store still has every figure that was not drawn.
func (r *result) isAvailable(s store) bool {
	for _, t := range r.tasks {
		if t.figure != nil && !t.isDrawn && !s.isComplete(t.figure) {
			return false
		}
	}
	return true
}

// drawMissing returns the figures of all blocks, and stages those that the store lacks. A broken block has its error
// in the result. An interactive figure needs about 40 MB while it is drawn, so only one is in memory at a time.
func (r *Run) drawMissing(ctx context.Context, u update, staged *staging) (*result, error) {
	memory.Watch()
	progress := &progress{log: r.Log, ticks: time.Tick(progressInterval)}
	for _, page := range u.pages {
		progress.blocks += len(page.Blocks)
	}
	all, byName := &result{tasks: map[*post.Block]use{}}, map[string]*task{}
	purpose := figure.InPost
	for _, page := range u.pages {
		if len(page.Blocks) == 0 {
			continue
		}
		stored := u.store.read(u.owner(page)).Figures
		for place, b := range page.Blocks {
			progress.at++
			job, err := page.Job(b, r.Defaults)
			job.Name, job.Purpose = page.figureName(job, place, r.Build), purpose
			withoutData := job // a block's file can be large
			withoutData.Source = figure.Source{}
			t, explain := byName[job.Name], withoutData.Explain
			switch f := stored[job.Name]; {
			case err != nil: // it has its place already
				t, explain = &task{err: err}, func(err error) error { return err }
			case t != nil: // an equal block came before
			case f != nil && !f.IsProvisional && u.store.isComplete(f):
				t = &task{name: job.Name, figure: f}
				byName[job.Name] = t
			default:
				if t, err = r.drawOne(ctx, job, staged, progress); err != nil {
					return nil, err
				}
				byName[job.Name] = t
				all.drawn++
			}
			if t.err != nil && !b.IsOptional { // nothing will be written, so only errors matter from here on
				purpose = figure.Trial
			}
			all.tasks[b] = use{t, explain}
		}
	}
	return all, ctx.Err()
}

// drawOne draws a figure and stages its files. It fails only if the command must stop.
func (r *Run) drawOne(ctx context.Context, job figure.Job, staged *staging, p *progress) (*task, error) {
	t := &task{name: job.Name, isDrawn: true}
	var drawing *figure.Drawing
	p.during(func() { drawing, t.err = figure.DrawGuarded(ctx, job, r.Host) })
	if t.err != nil || ctx.Err() != nil {
		return t, ctx.Err()
	}
	kept := drawing.Figure // without the content of its files
	t.figure = &kept
	return t, staged.add(drawing.Files)
}

// progress says which block is being drawn.
type progress struct {
	log        io.Writer
	ticks      <-chan time.Time
	at, blocks int
}

// during runs work, and prints a line at each tick in the meantime.
func (p *progress) during(work func()) {
	done := make(chan struct{})
	go func() {
		work()
		close(done)
	}()
	for {
		select {
		case <-done:
			return
		case <-p.ticks:
			fmt.Fprintf(p.log, "drawing figure %d of %d\n", p.at, p.blocks)
		}
	}
}

// report prints the warnings of all blocks, and returns their errors.
func (r *Run) report(pages []Page, all *result) error {
	var problems []error
	lang := ""
	for _, page := range pages {
		for _, b := range page.Blocks {
			switch t := all.tasks[b]; {
			case t.err == nil:
				for _, warning := range t.figure.Warnings {
					r.warn(b.Locate(warning))
				}
				for _, broken := range b.LinkWarnings(t.figure, cmp.Or(r.Defaults.Lang, page.Lang)) {
					r.warn(broken)
				}
			case b.IsOptional:
				r.warn(t.explain(t.err).Error())
			default:
				problems, lang = append(problems, t.explain(t.err)), page.Lang
			}
		}
	}
	if problems == nil {
		return nil
	}
	if r.Defaults.Lang != "" {
		lang = r.Defaults.Lang
	}
	return fmt.Errorf("%s\n%w", figure.NewProblem("post.broken", "n", len(problems)).In(lang), errors.Join(problems...))
}

// staging keeps new files until every block is drawn. It is not in the output, where each change would make a
// development server build again. The zero staging is empty.
type staging struct{ dir string }

func (s *staging) add(files []figure.File) (err error) {
	if s.dir == "" {
		s.dir, err = os.MkdirTemp("", "informerscope-")
	}
	for _, f := range files {
		// All figures have the same player and app.
		if name := filepath.Join(s.dir, f.Name); err == nil && stamp(name) == "" {
			err = os.WriteFile(name, f.Data, 0o600)
		}
	}
	if err != nil {
		return fmt.Errorf("%w: make room for temporary files, or set TMPDIR", err)
	}
	return nil
}

func (s *staging) read(name string) ([]byte, error) { return os.ReadFile(filepath.Join(s.dir, name)) }

func (s *staging) remove() {
	if s.dir != "" {
		os.RemoveAll(s.dir)
	}
}
