package posts

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/figure/post"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

const (
	progressInterval = 2 * time.Second
	maxWorkers       = 8
)

// Run holds the settings of one command.
type Run struct {
	Renderer  Renderer
	Build     string            // the result of BuildID
	Defaults  map[string]string // options of every block
	AssetsDir string            // receives FiguresFolder; optional
	AssetsURL string            // of AssetsDir; without it, URLs are relative
	Lightbox  bool              // see post.Figure
	Log       io.Writer
}

// BuildID identifies this program and the user's fonts. version is the text of --version.
func BuildID(version string, fonts []string) string {
	version, _, _ = strings.Cut(version, ";") // the platform does not change a figure
	parts := []string{version}
	isRelease := version != "" && !strings.Contains(version, " dev") && !strings.Contains(version, "modified")
	if program, err := os.Executable(); !isRelease && err == nil {
		parts = append(parts, stamp(program))
	}
	for _, font := range fonts {
		parts = append(parts, stamp(font))
	}
	return hash(parts)
}

// task is one figure. Equal blocks share it.
type task struct {
	job     Job
	id      string
	drawing *Drawing // without Files if the store has them
	err     error
}

// result has the figures of some pages.
type result struct {
	tasks map[*post.Block]*task
	drawn int
}

func (r result) figure(b *post.Block) *post.Figure { return &r.tasks[b].drawing.Figure }

func (r result) rewrite(page Page, url string) []byte {
	return page.Rewrite(func(b *post.Block) string { return r.figure(b).Markup(url) })
}

func (r result) String() string {
	return fmt.Sprintf("%s (%d drawn, %d reused)", cli.Count(len(r.tasks), "figure"), r.drawn, len(r.tasks)-r.drawn)
}

// figures draws what the store lacks, and adds it. owner returns the file that needs the figures of a page.
// The error lists every broken block.
func (r *Run) figures(ctx context.Context, s *store, pages []Page, owner func(Page) string) (result, error) {
	all, missing := r.plan(s, pages, owner)
	if err := r.drawAll(ctx, missing); err != nil {
		return all, err
	}
	if err := r.report(pages, all); err != nil {
		return all, err
	}
	for _, t := range missing {
		for _, f := range t.drawing.Files {
			s.add(filepath.Join(s.dir, f.Name), f.Data)
		}
	}
	for _, page := range pages {
		used := map[string]*post.Figure{}
		for _, b := range page.Blocks {
			used[all.tasks[b].id] = all.figure(b)
		}
		if len(used) > 0 || stamp(s.recordFile(owner(page))) != "" {
			s.setRecord(owner(page), used)
		}
	}
	return all, nil
}

// plan returns a task for each block, and those that must be drawn.
func (r *Run) plan(s *store, pages []Page, owner func(Page) string) (all result, missing []*task) {
	all.tasks = map[*post.Block]*task{}
	byID := map[string]*task{}
	for _, page := range pages {
		stored := readRecord(s.recordFile(owner(page))).Figures
		for _, b := range page.Blocks {
			job, err := page.Job(b, r.Defaults)
			if err != nil {
				all.tasks[b] = &task{err: err}
				continue
			}
			id := job.ID(r.Build)
			switch f := stored[id]; {
			case byID[id] != nil:
			case f != nil && s.isComplete(f) && !slices.ContainsFunc(f.Warnings, isAboutMachine):
				byID[id] = &task{id: id, drawing: &Drawing{Figure: *f}}
			default:
				byID[id] = &task{id: id, job: job}
				missing = append(missing, byID[id])
			}
			all.tasks[b] = byID[id]
		}
	}
	all.drawn = len(missing)
	return all, missing
}

var lineNumber = regexp.MustCompile(`^[^:]+:\d+: `)

// isAboutMachine reports whether a warning, such as for a missing font, can go away without a change of the block.
func isAboutMachine(warning string) bool { return !lineNumber.MatchString(warning) }

// drawAll draws in parallel and shows its progress. It fails only if ctx ends.
func (r *Run) drawAll(ctx context.Context, tasks []*task) error {
	finished := make(chan struct{})
	slots := make(chan struct{}, min(runtime.GOMAXPROCS(0), maxWorkers))
	for _, t := range tasks {
		go func() {
			slots <- struct{}{}
			if ctx.Err() == nil {
				t.drawing, t.err = r.Renderer.Draw(ctx, t.job, t.id)
			}
			<-slots
			finished <- struct{}{}
		}()
	}
	ticks := time.Tick(progressInterval)
	for done := 0; done < len(tasks); {
		select {
		case <-finished:
			done++
		case <-ticks:
			fmt.Fprintf(r.Log, "drawing figure %d of %d\n", done+1, len(tasks))
		}
	}
	return ctx.Err()
}

// report prints the warnings of all blocks, and returns their errors.
func (r *Run) report(pages []Page, all result) error {
	var problems []error
	for _, page := range pages {
		for _, b := range page.Blocks {
			switch t := all.tasks[b]; {
			case t.drawing == nil: // the error has its place already
				problems = append(problems, t.err)
			case t.err != nil:
				problems = append(problems, errors.New(b.Explain(t.err.Error())))
			default:
				for _, warning := range t.drawing.Warnings {
					r.warn(errors.New(b.Explain(warning)))
				}
			}
		}
	}
	if problems == nil {
		return nil
	}
	return fmt.Errorf("%s cannot be drawn, so nothing was written:\n%w", cli.Count(len(problems), "block"), errors.Join(problems...))
}

func (r *Run) warn(problem error) { fmt.Fprintln(r.Log, "warning:", text.Visible(problem.Error())) }

// url returns the URL of the figures in a file.
func (r *Run) url(s *store, file string) string {
	if r.AssetsURL != "" {
		return figuresURL(r.AssetsURL)
	}
	return inURL.Replace(relative(filepath.Dir(file), s.dir)) + "/"
}

var inURL = strings.NewReplacer("%", "%25", "#", "%23", "?", "%3F", ":", "%3A")

func figuresURL(parent string) string {
	return strings.TrimSuffix(parent, "/") + "/" + FiguresFolder + "/"
}
