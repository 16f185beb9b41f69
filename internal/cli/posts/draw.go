package posts

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/internal/memory"
	"github.com/informerscope/informerscope/server/cli"
)

const progressInterval = 2 * time.Second

// maxWorkers limits the figures that are in memory at once. An interactive figure needs about 40 MB while it is drawn.
const maxWorkers = 2

// parallelGCPercent makes the garbage collector run earlier while several figures are in memory. With Go's default of
// 100, the second figure would double the peak.
const parallelGCPercent = 50

// task is one figure. Equal blocks share it.
type task struct {
	name       string
	figure     *figure.Figure // nil after an error
	isDrawn    bool           // its files are staged; otherwise the store has them
	isOptional bool           // see post.Block
	err        error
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

// isAvailable reports whether the store still has every figure that was not drawn.
func (r *result) isAvailable(s store) bool {
	for _, t := range r.tasks {
		if t.figure != nil && !t.isDrawn && !s.isComplete(t.figure) {
			return false
		}
	}
	return true
}

// pool draws a few figures at a time, and stages their files at once, so that memory does not grow with their number.
type pool struct {
	*Run
	ctx    context.Context
	staged *staging

	finished   chan drawn
	running    int
	ticks      <-chan time.Time
	at, blocks int   // for the progress
	hasFailed  bool  // nothing will be written, so only errors matter
	err        error // of staging
}

type drawn struct {
	task    *task
	drawing *figure.Drawing
	err     error
}

// drawMissing returns the figures of all blocks, and stages those that the store lacks. A broken block has its error
// in the result.
func (r *Run) drawMissing(ctx context.Context, u update, staged *staging) (*result, error) {
	memory.Watch()
	p := &pool{Run: r, ctx: ctx, staged: staged, finished: make(chan drawn), ticks: time.Tick(progressInterval)}
	for _, page := range u.pages {
		p.blocks += len(page.Blocks)
	}
	if p.blocks > 1 && os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(parallelGCPercent))
	}
	all, byName := &result{tasks: map[*post.Block]use{}}, map[string]*task{}
	for _, page := range u.pages {
		if len(page.Blocks) == 0 {
			continue
		}
		stored := u.store.read(u.owner(page)).Figures
		for place, b := range page.Blocks {
			if p.at++; ctx.Err() != nil || p.err != nil {
				break
			}
			job, err := page.Job(b, r.Defaults)
			if err != nil { // it has its place already
				all.tasks[b] = use{&task{err: err}, func(err error) error { return err }}
				p.hasFailed = p.hasFailed || !b.IsOptional
				continue
			}
			job.Name = page.figureName(job, place, r.Build)
			switch f := stored[job.Name]; {
			case byName[job.Name] != nil:
			case f != nil && !f.IsProvisional && u.store.isComplete(f):
				byName[job.Name] = &task{name: job.Name, figure: f}
			default:
				byName[job.Name] = &task{name: job.Name, isDrawn: true, isOptional: b.IsOptional}
				p.start(byName[job.Name], job)
				all.drawn++
			}
			job.Source = figure.Source{} // a block's file can be large
			all.tasks[b] = use{byName[job.Name], job.Explain}
		}
	}
	p.waitUntil(0)
	return all, errors.Join(ctx.Err(), p.err)
}

func (p *pool) start(t *task, job figure.Job) {
	p.waitUntil(min(runtime.GOMAXPROCS(0), maxWorkers) - 1)
	if p.hasFailed {
		job.Purpose = figure.Trial
	}
	p.running++
	go func() {
		drawing, err := figure.Draw(p.ctx, job, p.Host)
		p.finished <- drawn{t, drawing, err}
	}()
}

// waitUntil collects figures and shows the progress, until at most so many are running.
func (p *pool) waitUntil(running int) {
	for p.running > running {
		select {
		case <-p.ticks:
			fmt.Fprintf(p.Log, "drawing figure %d of %d\n", p.at, p.blocks)
		case d := <-p.finished:
			p.running--
			if d.task.err = d.err; d.err != nil {
				p.hasFailed = p.hasFailed || !d.task.isOptional
				continue
			}
			kept := d.drawing.Figure // without the content of its files
			d.task.figure = &kept
			if !p.hasFailed && p.err == nil {
				p.err = p.staged.add(d.drawing.Files)
			}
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
		if err == nil {
			err = os.WriteFile(filepath.Join(s.dir, f.Name), f.Data, 0o600)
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
