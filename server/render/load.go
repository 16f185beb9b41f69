package render

import (
	"cmp"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/loadstudy"
	"github.com/informerscope/informerscope/internal/load"
	"github.com/informerscope/informerscope/internal/load/answer"
	"github.com/informerscope/informerscope/internal/ui/loadfigure"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/text"
)

// flagsForSteps do not apply to a load scenario.
var flagsForSteps = strings.Fields(`step all sheet from to code func line seconds cut layout view
	informer controller key engine columns anonymise`)

func (f *flags) checkLoad(name string) error {
	if f.animate || f.format == htmlFormat {
		return cli.Usagef("%s", text.In(f.lang, "loadplay.format", "file", name))
	}
	for _, flag := range flagsForSteps {
		if f.given(flag) {
			return cli.Usagef("%s", text.In(f.lang, "loadplay.flag", "flag", "--"+flag, "file", name))
		}
	}
	return nil
}

// renderLoad draws a load scenario beside its best fix.
func (f *flags) renderLoad(cmd *cobra.Command, name, source string) error {
	if err := f.checkLoad(name); err != nil {
		return err
	}
	file, study, err := loadstudy.Run(cmd, name, source, f.queue, f.lang)
	if err != nil {
		return err
	}
	figure := f.loadFigure(study)
	d := &drawer{ctx: cmd.Context(), f: f, stderr: cmd.ErrOrStderr()}
	var data []byte
	if f.isAnimation() {
		data, err = f.encodeFrames(d.ctx, d, loadFrames{figure})
	} else {
		say := text.For(f.lang).Text
		title := cmp.Or(text.Visible(file.Title), say("load.title"))
		headline := answer.Of(say, study).Headline(say)
		data, err = d.encode(film.Picture{Shapes: figure.Shapes(), W: figure.W, H: figure.H, Title: title, Desc: headline})
	}
	if err == nil {
		err = d.save(cmd.OutOrStdout(), f.path(strings.TrimSuffix(filepath.Base(name), cli.Extension)), data)
	}
	return d.finish(err)
}

func (f *flags) loadFigure(study *load.Study) *loadfigure.Figure {
	runs := []*load.Result{study.Base}
	best := loadstudy.Best(study)
	if best != nil {
		runs = append(runs, comparableRun(study, best))
	}
	at := loadfigure.Highlight(study.Base)
	if f.isAnimation() {
		at = 0
	}
	return loadfigure.New(text.For(f.lang).Text, f.lang, study, best, loadfigure.NewPlayback(runs, at))
}

// comparableRun returns a trial's run, as long as the base run if that is possible.
func comparableRun(study *load.Study, trial *load.Trial) *load.Result {
	run := study.Rerun(trial)
	if run == nil {
		return trial.Result
	}
	for done := false; !done; {
		done = run.Advance(load.Forever, load.MaxSteps)
	}
	return run.Result()
}

type loadFrames struct{ figure *loadfigure.Figure }

func (l loadFrames) Next() (film.Picture, time.Duration, bool) {
	shapes, stays, ok := l.figure.Next()
	return film.Picture{Shapes: shapes, W: l.figure.W, H: l.figure.H}, stays, ok
}
