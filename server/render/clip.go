package render

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/analyze"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/figure/animation"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/figure/figures"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/text"
)

var clipSizes = map[string]clipfile.Size{"wide": clipfile.Wide, "embed": clipfile.Embed, "phone": clipfile.Phone}

// renderClip plays a stretch of a recording or a trace in the running graph.
func (f *flags) renderClip(cmd *cobra.Command, name string) error {
	job, err := f.planClip(cmd, name)
	if err != nil {
		return err
	}
	d := &drawer{ctx: cmd.Context(), f: f, stderr: cmd.ErrOrStderr()}
	if notice := job.Notice(); notice != "" {
		fmt.Fprintln(d.stderr, "note:", notice)
	}
	data, err := f.encodeClip(d, job)
	if err == nil {
		err = d.save(cmd.OutOrStdout(), f.path(strings.TrimSuffix(job.File, "."+f.format)), data)
	}
	return d.finish(err)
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
	if _, isFigure := figures.Find(name); isFigure && !exists(name) {
		return nil, cli.Usagef("%s is a figure, and a clip needs a recording or a trace: select its steps with --from and --to", name)
	}
	selector := analyze.Selector{Number: f.finding.number, Process: f.finding.process, Lang: f.lang, Anonymise: f.anonymise}
	shown, err := selector.Replay(cmd, name, f.loop.Controller, f.loop.Informer)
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
	o := clipfile.Options{Format: f.format, Lang: f.lang, Theme: f.theme, Size: clipSizes[f.layout], NoSentence: f.clip.narrate == "off"}
	if f.format == htmlFormat && !f.given("theme") {
		o.Theme = "auto"
	}
	if shown.IsImported {
		o.Note = text.In(f.lang, "clip.imported")
	} else if shown.IsSimulated {
		o.Note = text.In(f.lang, "clip.simulated")
	}
	return o
}

func (f *flags) encodeClip(d *drawer, job *clipfile.Job) ([]byte, error) {
	update, finish := analyze.Progress(d.stderr, "Drawing")
	defer finish()
	if f.format == clipfile.GIF || f.format == clipfile.WebM {
		frames := float64(job.Clip.Length/animation.FrameTime + 1)
		if widest := int(math.Sqrt(animation.MaxPixels / frames * job.W / job.H)); f.width > widest {
			return nil, cli.Usagef("the clip has too many pixels; choose a shorter stretch, or the width that fits: --width %d", widest)
		}
		return f.encodeFrames(d.ctx, d, clipFrames{job, update})
	}
	for d.ctx.Err() == nil {
		file, _, percent, _ := job.Next()
		if file != "" {
			return []byte(file), nil
		}
		update(int64(percent), 100)
	}
	return nil, d.ctx.Err()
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

// suggestClip names --clip if the user animates a whole trace, whose steps take far longer than the recorded time.
func (f *flags) suggestClip(cmd *cobra.Command, shown *film.Film) {
	plays := f.isAnimation() || f.format == htmlFormat
	wantsSteps := f.given("from") || f.given("to") || f.block != nil || f.program != nil
	if plays && !wantsSteps && shown.Run.World == nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "note: without --clip, render shows the %s one by one. To play the recorded time in the running graph, add --clip 0s..\n",
			cli.Count(shown.Last()+1, "step"))
	}
}
