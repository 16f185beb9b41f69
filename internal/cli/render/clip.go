//go:build !js

package render

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/text"
)

var clipSizes = map[string]clipfile.Size{"wide": clipfile.Wide, "embed": clipfile.Embed, "phone": clipfile.Phone}

// renderClip plays a stretch of a recording or a trace in the running graph.
func (f *flags) renderClip(cmd *cobra.Command, name string) error {
	job, err := f.planClip(cmd, name)
	if err != nil {
		return err
	}
	stderr := cmd.ErrOrStderr()
	if notice := job.Notice(); notice != "" {
		fmt.Fprintln(stderr, "note:", notice)
	}
	drawing, err := f.drawClip(cmd, job)
	if err != nil {
		return err
	}
	drawing.Name = strings.TrimSuffix(job.File, "."+f.Format)
	if drawing.Frames > figure.MaxUploadFrames {
		drawing.Warnings = append(drawing.Warnings, f.adviseShorterClip(job.Clip, drawing.Frames))
	}
	return f.save(cmd, drawing)
}

// adviseShorterClip says that a GIF is too long for WeChat, and at which speed it is short enough.
func (f *flags) adviseShorterClip(clip *replay.Clip, frames int) string {
	const closing = 3 * time.Second // is more than a clip plays after its last event
	room := figure.MaxUploadFrames*animation.FrameTime - closing
	speed := math.Ceil(10*float64(clip.To-clip.From)/float64(room)) / 10
	return figure.NewProblem("frames.clip", "size", frames, "limit", figure.MaxUploadFrames, "speed", speed).In(f.Lang)
}

func (f *flags) planClip(cmd *cobra.Command, name string) (*clipfile.Job, error) {
	var from, to time.Duration
	speed, err := readSpeed(f.clip.speed)
	if err == nil && f.given("clip") {
		from, to, err = readStretch(f.clip.stretch)
	}
	if err != nil {
		return nil, err
	}
	if _, isFigure := catalog.Find(name); isFigure && !exists(name) {
		return nil, cli.Usagef("%s is a figure, and a clip needs a recording or a trace: select its steps with --from and --to", name)
	}
	selector := analyze.Selector{Number: f.finding.number, Process: f.finding.process, Lang: f.Lang, Anonymise: f.Anonymise}
	shown, err := selector.Replay(cmd, name, f.Controller, f.Informer)
	if err != nil {
		return nil, err
	}
	shown.SetSpeed(speed)
	start, end := shown.Span()
	if start == end {
		return nil, cli.Usagef("no time passes in %s, so it has no clip: to draw its steps, use --from and --to instead", text.Visible(name))
	}
	if !f.given("clip") {
		from, to = shown.From, shown.To
	} else if to == openEnd {
		to = end
	}
	job, err := clipfile.New(shown.Player, from, to, f.clipOptions(shown))
	if long, ok := errors.AsType[*replay.TooLongError](err); ok {
		return nil, cli.Usagef("the clip would play for more than a minute; choose a higher --speed, or the %s that fits: --clip %s..%s",
			clipfile.Seconds(long.Fits), max(from, start.Truncate(time.Millisecond)), clipfile.Seconds(max(from, start)+long.Fits))
	}
	if err != nil {
		return nil, cli.Usagef("nothing was recorded in the clip's time: %v", err)
	}
	if !f.given("clip") {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: the finding's stretch is --clip %s..%s%s\n",
			clipfile.Seconds(job.Clip.From), clipfile.Seconds(job.Clip.To), text.Visible(shown.Flags))
	}
	return job, nil
}

func (f *flags) clipOptions(shown *analyze.Replay) clipfile.Options {
	o := clipfile.Options{Format: f.Format, Lang: f.Lang, Theme: f.Theme, Size: clipSizes[f.Layout], NoSentence: f.clip.narrate == "off"}
	if f.Format == figure.HTML && !f.given("theme") {
		o.Theme = "auto"
	}
	if shown.IsImported {
		o.Note = text.In(f.Lang, "clip.imported")
	} else if shown.IsSimulated {
		o.Note = text.In(f.Lang, "clip.simulated")
	}
	return o
}

func (f *flags) drawClip(cmd *cobra.Command, job *clipfile.Job) (*figure.Drawing, error) {
	update, finish := analyze.Progress(cmd.ErrOrStderr(), "Drawing")
	defer finish()
	if f.Format == figure.GIF || f.Format == figure.WebM {
		frames := float64(job.Clip.Length/animation.FrameTime + 1)
		if widest := int(math.Sqrt(animation.MaxPixels / frames * job.W / job.H)); f.Width > widest {
			return nil, cli.Usagef("the clip has too many pixels; choose a shorter stretch, or the width that fits: --width %d", widest)
		}
		return f.draw(cmd, figure.Source{Clip: &figure.Clip{Frames: clipFrames{job, update}, W: job.W, H: job.H}})
	}
	for cmd.Context().Err() == nil {
		file, _, percent, _ := job.Next()
		if file != "" {
			return &figure.Drawing{Files: []figure.File{{Data: []byte(file)}}}, nil
		}
		update(int64(percent), 100)
	}
	return nil, cmd.Context().Err()
}

type clipFrames struct {
	job      *clipfile.Job
	progress func(done, total int64)
}

func (c clipFrames) Next() (film.Picture, time.Duration, bool) {
	c.progress(int64(c.job.Percent()), 100)
	shapes, stays, ok := c.job.Frame()
	return film.Picture{Shapes: shapes, W: c.job.W, H: c.job.H}, stays, ok
}
