package runcmd

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/recorder/gobuild"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/server/cli"
)

// Build returns the build command.
func Build() *cobra.Command {
	build := &cobra.Command{
		Use:   "build -- [GO BUILD ARG...]",
		Short: "Build a controller that can record itself",
		Long: `Run "go build" with instrumented copies of your own versions of client-go and controller-runtime.
Your files do not change. GOOS, GOARCH and the other Go settings apply as usual.

The binary records only if INFORMERSCOPE_RECORD names a directory.`,
		Example: `  informerscope build -- -o manager ./cmd
  INFORMERSCOPE_RECORD=rec ./manager`,
		RunE: func(cmd *cobra.Command, args []string) error {
			stderr := cmd.ErrOrStderr()
			b, err := gobuild.Prepare(cmd.Context(), "go", append([]string{"build"}, args...), os.Environ())
			if err != nil {
				return passGoError(stderr, err)
			}
			announce(stderr, b)
			if err := b.Compile(cmd.Context(), stderr); err != nil {
				return err
			}
			child := exec.Command("go", b.Args()...)
			child.Stdin, child.Stdout, child.Stderr = cmd.InOrStdin(), cmd.OutOrStdout(), stderr
			status, _, err := supervise(child)
			if err == nil && status == 0 {
				say(stderr, "to record, start the binary with %s=DIRECTORY", hookruntime.EnvRecord)
			}
			return errors.Join(err, status.err())
		},
	}
	build.SetFlagErrorFunc(func(_ *cobra.Command, err error) error {
		return cli.Usagef("%v; put -- before the flags of go build", err)
	})
	return build
}

func announce(w io.Writer, b *gobuild.Build) {
	say(w, "instrumenting %s", strings.Join(b.Libraries, " and "))
	for _, notice := range b.Notices {
		say(w, "%s", notice)
	}
}

// passGoError prints an error of the go command as the go command would.
func passGoError(w io.Writer, err error) error {
	if goError, ok := errors.AsType[*gobuild.GoError](err); ok {
		fmt.Fprintln(w, goError.Output)
		return exitStatus(1)
	}
	return err
}
