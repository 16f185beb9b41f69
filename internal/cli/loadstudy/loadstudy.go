// Package loadstudy runs a load scenario for a command.
package loadstudy

import (
	"context"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/text"
)

// Run returns the scenario and its finished study. queue is the value of --queue.
func Run(cmd *cobra.Command, name, source, queue, lang string) (*figure.Load, error) {
	_, isTerminal := cli.Terminal(cmd.ErrOrStderr())
	shown := progress{out: cmd.ErrOrStderr(), canRedraw: isTerminal && os.Getenv("TERM") != "dumb"}
	finished, err := finish(cmd.Context(), name, source, queue, lang, &shown)
	return finished, cli.AsUsage(err)
}

// finish computes a study, and shows its progress.
func finish(ctx context.Context, name, source, queue, lang string, shown *progress) (*figure.Load, error) {
	defer shown.clear()
	return figure.RunLoad(ctx, name, source, queue, lang, func(share float64) {
		shown.update(text.In(lang, "loadplay.progress", "percent", strconv.Itoa(int(100*share))))
	})
}
