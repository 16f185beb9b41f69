package command

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/gate"
)

// followHabits adds what users of kubectl expect of every command.
func followHabits(root *cobra.Command) {
	root.AddCommand(&cobra.Command{
		Use:   "version",
		Short: "Print the version",
		Args:  cli.Args(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintln(cmd.OutOrStdout(), root.Version)
			return err
		},
	})
	for _, cmd := range root.Commands() {
		cmd.Args, cmd.RunE = withHint(cmd.Args), withHint(cmd.RunE)
		if slices.Contains(strings.Fields(takesRecording), cmd.Name()) {
			cmd.ValidArgsFunction = withSample(cmd.ValidArgsFunction)
		}
	}
}

// withHint makes a command that fails on another command's input name that command.
func withHint(step func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	if step == nil {
		return nil
	}
	return func(cmd *cobra.Command, args []string) error {
		err := step(cmd, args)
		if err == nil || cmd.Context() == nil || cmd.Context().Err() != nil {
			return err
		}
		hint := cli.Printable(strings.ReplaceAll(hintFor(cmd, args), "informerscope ", cmd.Root().DisplayName()+" "))
		var unreadable *input.Message
		switch {
		case hint == "":
			return err
		case errors.As(err, &unreadable): // its advice is for a file of an unknown kind
			return reworded{err, hint}
		}
		return fmt.Errorf("%w\n%s", err, hint)
	}
}

// reworded is an error with another text and the same exit code.
type reworded struct {
	error
	text string
}

func (e reworded) Error() string { return e.text }
func (e reworded) Unwrap() error { return e.error }

// inputKind is a kind of argument.
type inputKind struct {
	is      func(cmd *cobra.Command, arg string) bool
	takenBy string // the commands that take it
	hint    string
}

const recordingHint = "%s is a recording. To see it, run: informerscope open %[1]s, or: informerscope analyze %[1]s"

var inputKinds = []inputKind{
	{isSample, takesRecording + " record watch", recordingHint}, // a CRD can have the name
	{isSavedFigure, "render", "%s is the saved figure of a program. To draw it, run: informerscope render %[1]s -o figure.html"},
	{isProgram, "analyze why export open render", recordingHint},
	{isRecording, "analyze why export open", recordingHint},
	{isLesson, "analyze why export open play render check explore", "%s is a lesson or a scenario. To play it, run: informerscope play %[1]s"},
	{isReplayable, "analyze why export open play render", "%s is a trace or kubectl output. To see it, run: informerscope serve --replay %[1]s, or: informerscope analyze %[1]s"},
	{isResource, "record watch", "%s is a resource. To see its changes in a cluster, run: informerscope watch %[1]s"},
}

func hintFor(cmd *cobra.Command, args []string) string {
	name := cmd.Name()
	if name == "render" && (cmd.Flags().Changed("clip") || cmd.Flags().Changed("finding")) {
		name = "analyze" // it then reads the same inputs
	}
	if dash := cmd.ArgsLenAtDash(); dash >= 0 && dash < len(args) && name != "run" && name != "build" {
		return "To record a controller while a command runs, run: " + evidence.Command(append([]string{"run", "--"}, args[dash:]...)...)
	}
	if replay, _ := cmd.Flags().GetString("replay"); sample.Is(replay) || isRecording(cmd, replay) {
		args = []string{replay}
	}
	if len(args) == 0 || cmd.ArgsLenAtDash() >= 0 {
		return ""
	}
	for _, kind := range inputKinds {
		if kind.is(cmd, args[0]) {
			if slices.Contains(strings.Fields(kind.takenBy), name) {
				return ""
			}
			return fmt.Sprintf(kind.hint, evidence.Quote(args[0]))
		}
	}
	return ""
}

// isFile is false for a pipe, which a second reader would wait on.
func isFile(path string) (exists, isDir bool) {
	info, err := os.Stat(path)
	return err == nil && (info.IsDir() || info.Mode().IsRegular()), err == nil && info.IsDir()
}

func isRecording(cmd *cobra.Command, path string) bool {
	if exists, _ := isFile(path); !exists || path == "." {
		return false
	}
	in, err := recordings.Find(cmd.Context(), path, nil)
	if err != nil {
		return false
	}
	defer in.Close()
	return in.IsRecording() && in.Processes[0].Start != ""
}

func isProgram(_ *cobra.Command, path string) bool { return program.IsRecording(path) }

func isSavedFigure(cmd *cobra.Command, path string) bool {
	_, isDir := isFile(path)
	return !isDir && isProgram(cmd, path)
}

func isSample(_ *cobra.Command, name string) bool { return sample.Is(name) }

func isLesson(_ *cobra.Command, name string) bool {
	return scenarios.Find(name) != nil || strings.HasSuffix(name, cli.Extension)
}

func isReplayable(_ *cobra.Command, path string) bool {
	if exists, isDir := isFile(path); !exists || isDir {
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	in, err := input.Open(io.LimitReader(f, 1<<20), input.MaxCLI)
	return err == nil && in.IsTrace()
}

func isResource(_ *cobra.Command, name string) bool {
	exists, _ := isFile(name)
	return !exists && slices.ContainsFunc(gate.BuiltIn, func(r gate.Resource) bool { return r.Resource == name })
}
