package runcmd

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

// exitStatus is the exit code of a child that has already reported its error.
type exitStatus int

func (s exitStatus) Error() string { return fmt.Sprint("exit status ", int(s)) }

// ExitStatus makes cli.Run exit with the code and print nothing.
func (s exitStatus) ExitStatus() int { return int(s) }

func (s exitStatus) err() error {
	if s == 0 {
		return nil
	}
	return s
}

// supervise runs cmd, passes signals on to it, and reports whether there were any.
func supervise(cmd *exec.Cmd) (status exitStatus, signaled bool, err error) {
	signals := make(chan os.Signal, len(forwarded))
	signal.Reset(forwarded...) // the child decides how long its shutdown takes
	for _, s := range forwarded {
		if s == os.Interrupt || !signal.Ignored(s) { // nohup still applies
			signal.Notify(signals, s)
		}
	}
	defer signal.Stop(signals)
	forward, release, err := start(cmd)
	if err != nil {
		return 0, false, err
	}
	defer release()
	done := make(chan error)
	go func() { done <- cmd.Wait() }()
	for {
		select {
		case s := <-signals:
			signaled = true
			forward(s)
		case err := <-done:
			exit, ok := errors.AsType[*exec.ExitError](err)
			if !ok {
				return 0, signaled, err
			}
			if wait := exit.Sys().(syscall.WaitStatus); wait.Signaled() {
				return exitStatus(128 + wait.Signal()), true, nil
			}
			return exitStatus(exit.ExitCode()), signaled, nil
		}
	}
}
