package play

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/load"
	"github.com/informerscope/informerscope/server/cli"
)

// loadBatch is the number of steps between two checks for an interrupt.
const loadBatch = 100_000

// playLoad prints the answer of a load scenario.
func (f flags) playLoad(cmd *cobra.Command, p *teller, name, source string) error {
	if flag := f.flagForSteps(); flag != "" {
		return cli.Usagef("%s", p.say("loadplay.flag", "flag", flag, "file", name))
	}
	file, err := loadscript.Read(name, source, p.lang)
	if err != nil {
		return err
	}
	if err := f.chooseQueue(&file.Settings, p.say); err != nil {
		return err
	}
	progress := io.Discard
	if _, isTerminal := cli.Terminal(cmd.ErrOrStderr()); isTerminal && os.Getenv("TERM") != "dumb" {
		progress = cmd.ErrOrStderr()
	}
	study := load.NewStudy(file.Settings)
	if err := finishStudy(cmd.Context(), study, progress, p.say); err != nil {
		return err
	}
	p.loadAnswer(file.Title, study)
	return p.err
}

// flagForSteps returns a flag that is set and that needs a scenario with steps, or "".
func (f flags) flagForSteps() string {
	switch {
	case f.engine != "":
		return "--engine"
	case f.trace != "":
		return "--trace"
	case f.code.Func != "":
		return "--func"
	case f.code.On:
		return "--code"
	}
	return ""
}

// chooseQueue applies --queue.
func (f flags) chooseQueue(s *load.Settings, say load.Text) error {
	queue := cmp.Or(f.queue, s.Queue)
	if queue == "controller-runtime" {
		queue = load.PriorityQueue
	}
	if problem := load.FieldOf("queue").Set(s, queue); problem != nil {
		return cli.Usagef("%s", problem.Say(say, "--queue"))
	}
	if problem := s.Check(); problem != nil {
		return cli.Usagef("%s", problem.Say(say, problem.Field))
	}
	return nil
}

// finishStudy computes a study. It shows the progress on one line of a terminal, and clears that line at the end.
func finishStudy(ctx context.Context, study *load.Study, terminal io.Writer, say load.Text) error {
	const clearLine = "\r\x1b[K"
	defer fmt.Fprint(terminal, clearLine)
	for !study.Advance(loadBatch) {
		if err := ctx.Err(); err != nil {
			return err
		}
		percent := strconv.Itoa(int(100 * study.Progress()))
		fmt.Fprint(terminal, clearLine+say("loadplay.progress", "percent", percent))
	}
	return nil
}
