//go:build !unix

package runcmd

import (
	"errors"
	"os"
	"os/exec"
)

var forwarded = []os.Signal{os.Interrupt}

// start forwards nothing, because the console sends Ctrl+C to all of its processes.
func start(cmd *exec.Cmd) (forward func(os.Signal), release func(), err error) {
	return func(os.Signal) {}, func() {}, cmd.Start()
}

// become runs cmd and returns its exit status.
func become(cmd *exec.Cmd) error {
	status, _, err := supervise(cmd)
	return errors.Join(err, status.err())
}

// linkExecutable copies the file, because a symbolic link needs a privilege on Windows.
func linkExecutable(target, name string) error {
	program, err := os.ReadFile(target)
	if err != nil {
		return err
	}
	return os.WriteFile(name+".exe", program, 0o700)
}
