package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/site/flaghelp"
)

func init() { cobra.AddTemplateFunc("flagUsages", flaghelp.Usages) }

// Run runs the command without the process and returns the exit code: 0, 2 for a UsageError,
// 1 for every other error, which is printed to stderr in one line.
func Run(ctx context.Context, root *cobra.Command, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetVersionTemplate("{{.Version}}\n")
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), ".FlagUsages", " | flagUsages"))
	root.SetFlagErrorFunc(badFlag)
	root.SetArgs(append([]string{}, args...)) // nil would be the arguments of the process
	root.SetIn(stdin)
	root.SetOut(stdout)
	root.SetErr(stderr)
	root.InitDefaultCompletionCmd(args...)
	if completion, _, err := root.Find([]string{"completion"}); err == nil && completion.Name() == "completion" {
		completion.Args = Args(cobra.NoArgs) // cobra would print the help for an unknown shell, and succeed
		completion.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	}
	err := root.ExecuteContext(ctx)
	if err == nil {
		return 0
	}
	var child interface{ ExitStatus() int }
	if errors.As(err, &child) { // a child process has already reported the error
		return child.ExitStatus()
	}
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		err = errors.New("interrupted")
	}
	for line := range strings.SplitSeq(root.Name()+": "+err.Error(), "\n") {
		fmt.Fprintln(stderr, evidence.LogLine(line))
	}
	if errors.As(err, new(UsageError)) || errors.Is(err, outfile.ErrInTheWay) {
		return 2
	}
	return 1
}
