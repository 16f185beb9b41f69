package runcmd

import (
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/recorder/gobuild"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

// Build returns the build command.
func Build() *cobra.Command {
	build := &cobra.Command{
		Use:   "build [flags] -- [GO BUILD ARG... | COMMAND [ARG...]]",
		Short: "Build a controller that can record itself",
		Long: `Run "go build" with instrumented copies of your own versions of client-go and controller-runtime.
Your files do not change. GOOS, GOARCH and the other Go settings apply as usual.

If the first argument is a program, such as make, ko or goreleaser, build runs that command instead
and instruments the Go builds that it starts on this machine.

The binary records only if INFORMERSCOPE_RECORD names a directory.`,
		Example: `  informerscope build -- -o manager ./cmd
  informerscope build -- make build
  INFORMERSCOPE_RECORD=rec ./manager`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := flagsFromEnvironment(cmd); err != nil {
				return err
			}
			if !startsWithProgram(args) {
				args = append([]string{"go", "build"}, args...)
			}
			return passGoError(cmd.ErrOrStderr(), runBuild(cmd, args))
		},
	}
	addLinesFlag(build)
	build.SetFlagErrorFunc(func(_ *cobra.Command, err error) error {
		return cli.Usagef("%v; put -- before the flags of go build", err)
	})
	return build
}

// startsWithProgram tells a command from the flags, packages and files of go build.
func startsWithProgram(args []string) bool {
	if len(args) == 0 || strings.HasPrefix(args[0], "-") || strings.HasSuffix(args[0], ".go") {
		return false
	}
	_, err := exec.LookPath(args[0])
	return err == nil
}

func runBuild(cmd *cobra.Command, args []string) error {
	stderr := cmd.ErrOrStderr()
	l, err := newLaunch(cmd, args, "")
	if err != nil {
		return err
	}
	defer l.close()
	status, _, err := supervise(l.command(cmd))
	switch {
	case err != nil, status != 0, l.direct != nil && l.direct.IsDryRun():
	case l.built():
		say(stderr, "to record, start the binary with %s=DIRECTORY", hookruntime.EnvRecord)
	case l.skipped != nil:
		say(stderr, "nothing was instrumented: %v", l.skipped)
		status = 1
	default:
		say(stderr, "the binary may not record: the command built no controller with the go command on PATH. A build inside a container, or one that make skips as up to date, is not instrumented.")
	}
	return errors.Join(err, status.err())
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
