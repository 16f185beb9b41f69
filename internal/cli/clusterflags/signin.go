package clusterflags

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/server/execplugin"
	"github.com/informerscope/informerscope/server/upstream"
)

const (
	// quietWait is how long a plugin can run before the user is told what the command waits for.
	quietWait = 2 * time.Second
	// signalWait is how long an interrupt can take to reach the command after it has ended the plugin.
	signalWait = 100 * time.Millisecond
)

// Connect returns the cluster, after the kubeconfig's exec credential plugin has run. The plugin can prompt, and
// has no time limit. Connect returns at once if ctx ends. A kubeconfig that cannot be used is a cli.UsageError,
// and a plugin's failure is an *execplugin.Error.
func (c *Connection) Connect(ctx context.Context, stderr io.Writer) (*upstream.Cluster, error) {
	options := c.Options
	options.SignIn = func(command string, run func() error) error {
		err := signIn(ctx, stderr, command, run)
		failure, failed := errors.AsType[*execplugin.Error](err)
		if !failed || !c.Retries {
			return err
		}
		terminal.Warn(stderr, failure.Summary)
		for line := range strings.Lines(failure.Hint) {
			fmt.Fprintln(stderr, "  "+evidence.LogLine(strings.TrimSuffix(line, "\n")))
		}
		return nil
	}
	return c.load(options)
}

// signIn waits for run, which cannot be cancelled, until ctx ends.
func signIn(ctx context.Context, stderr io.Writer, command string, run func() error) error {
	restore := saveTerminal()
	done := make(chan error, 1)
	go func() { done <- run() }()
	for notice := time.After(quietWait); ; {
		select {
		case <-notice:
			if _, isTerminal := cli.Terminal(stderr); isTerminal {
				fmt.Fprintln(stderr) // the cursor can be after a prompt
			}
			terminal.Say(stderr, fmt.Sprintf("informerscope: waiting for the exec credential plugin %q; complete the login, or press Ctrl+C to stop", command))
		case err := <-done:
			if err == nil || !endsSoon(ctx) {
				return err
			}
		case <-ctx.Done():
			restore()
			return ctx.Err()
		}
	}
}

func endsSoon(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return true
	case <-time.After(signalWait):
		return false
	}
}

// saveTerminal returns a function that undoes a change to the terminal's mode. A plugin that is interrupted at
// a password prompt leaves echo off.
func saveTerminal() (restore func()) {
	fd := int(os.Stdin.Fd())
	before, err := term.GetState(fd)
	if err != nil {
		return func() {}
	}
	return func() {
		if now, err := term.GetState(fd); err == nil && *now != *before {
			_ = term.Restore(fd, before) // the command is ending anyway
		}
	}
}
