// Package loadstudy runs a load scenario for a command.
package loadstudy

import (
	"cmp"
	"context"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/load"
	"github.com/informerscope/informerscope/internal/load/loadfile"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/text"
)

// batch is the number of steps between two checks for an interrupt.
const batch = 100_000

// Run returns the scenario and its finished study. queue is the value of --queue.
func Run(cmd *cobra.Command, name, source, queue, lang string) (loadfile.File, *load.Study, error) {
	file, err := loadscript.Read(name, source, lang)
	if err != nil {
		return file, nil, err
	}
	say := text.For(lang).Text
	if err := chooseQueue(&file.Settings, queue, say); err != nil {
		return file, nil, err
	}
	file.Typed["queue"] = cmp.Or(queue, file.Typed["queue"])
	_, isTerminal := cli.Terminal(cmd.ErrOrStderr())
	shown := progress{out: cmd.ErrOrStderr(), canRedraw: isTerminal && os.Getenv("TERM") != "dumb"}
	study := load.NewStudy(file.Settings)
	return file, study, finish(cmd.Context(), study, &shown, say)
}

// Best returns the first fix of a finished study that improves anything, or nil.
func Best(study *load.Study) *load.Trial {
	for _, trial := range study.Trials {
		if trial.Effect == load.Helps || trial.Effect == load.Mixed {
			return trial
		}
	}
	return nil
}

// chooseQueue applies --queue.
func chooseQueue(s *load.Settings, flag string, say load.Text) error {
	queue := cmp.Or(flag, s.Queue)
	if problem := load.FieldOf("queue").Set(s, queue); problem != nil {
		return cli.Usagef("%s", problem.Say(say, "--queue"))
	}
	if problem := s.Check(); problem != nil {
		return cli.Usagef("%s", problem.Say(say, problem.Field))
	}
	return nil
}

// finish computes a study, and shows its progress.
func finish(ctx context.Context, study *load.Study, shown *progress, say load.Text) error {
	defer shown.clear()
	for !study.Advance(batch) {
		if err := ctx.Err(); err != nil {
			return err
		}
		percent := strconv.Itoa(int(100 * study.Progress()))
		shown.update(say("loadplay.progress", "percent", percent))
	}
	return nil
}
