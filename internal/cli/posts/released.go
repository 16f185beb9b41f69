package posts

import (
	"cmp"
	"context"
	"io/fs"
	"maps"
	"os"
	"slices"

	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/site/figurehost"
	"github.com/informerscope/informerscope/scenarios"
)

// The released function render.Blocks returns these types, so they keep their names, fields and methods. Nothing in
// this module uses them: call figure.Draw instead.

// Renderer draws figures from options in text form.
type Renderer struct {
	// Run draws one file. argument is a built-in figure or lesson, a file, or "-" for stdin.
	Run    func(ctx context.Context, argument string, stdin []byte, flags map[string]string) (Output, error)
	Player func() (standalone.File, error)

	host func(context.Context) figure.Host
}

// Output is the result of Renderer.Run.
type Output struct {
	Image    []byte
	Doc      *standalone.Doc // instead of Image, for HTML
	Warnings []string
}

// Job is a block of a post.
type Job struct {
	Options     map[string]string
	BuiltIn     string // the name of a figure or a lesson; otherwise Data is set
	Data        []byte // the block's scenario, or its file
	Translation []byte // of the file, in the figure's language
}

// Drawing is a figure with the content of its files.
type Drawing struct {
	figure.Figure
	Files []standalone.File
}

// NewRenderer implements render.Blocks.
func NewRenderer(web fs.FS, fonts []string) Renderer {
	r := Renderer{host: func(ctx context.Context) figure.Host { return figurehost.New(ctx, web, fonts...) }}
	r.Player = r.host(context.Background()).Player
	r.Run = func(ctx context.Context, argument string, stdin []byte, flags map[string]string) (out Output, err error) {
		job := Job{Options: map[string]string{"format": figure.SVG}, Data: stdin}
		maps.Copy(job.Options, flags)
		if _, isFigure := catalog.Find(argument); isFigure || scenarios.Find(argument) != nil {
			job.BuiltIn = argument
		} else if argument != "-" {
			job.Options["file"] = argument
			if job.Data, err = os.ReadFile(argument); err != nil {
				return out, err
			}
		}
		drawing, err := r.draw(ctx, job, "", figure.OneFile)
		if err != nil {
			return out, err
		}
		if out = (Output{Doc: drawing.Doc, Warnings: drawing.Warnings}); drawing.Doc == nil {
			out.Image = drawing.Files[0].Data
		}
		return out, nil
	}
	return r
}

// ID returns the start of the names of the figure's files. build identifies this program.
func (j Job) ID(build string) string { return hash(build, j) }

// Draw returns the figure of a job.
func (r Renderer) Draw(ctx context.Context, job Job, id string) (*Drawing, error) {
	drawing, err := r.draw(ctx, job, id, figure.InPost)
	if err != nil {
		return &Drawing{}, err
	}
	return &Drawing{drawing.Figure, drawing.Files}, nil
}

// Try returns the error that Draw would.
func (r Renderer) Try(ctx context.Context, job Job) error {
	_, err := r.draw(ctx, job, "", figure.Trial)
	return err
}

func (r Renderer) draw(ctx context.Context, j Job, name string, purpose figure.Purpose) (*figure.Drawing, error) {
	source := figure.Source{BuiltIn: j.BuiltIn, Name: cmp.Or(j.Options["file"], figure.ScenarioName), Data: j.Data, Translation: j.Translation}
	job := figure.Job{Source: source, Name: name, Purpose: purpose}
	for _, option := range slices.Sorted(maps.Keys(j.Options)) {
		if namesSource := option == "file" || option == "figure" || option == "lesson"; namesSource {
			continue
		}
		if err := job.Options.Set(option, j.Options[option]); err != nil {
			return nil, err
		}
	}
	return figure.Draw(ctx, job, r.host(ctx))
}
