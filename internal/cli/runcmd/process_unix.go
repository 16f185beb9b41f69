//go:build unix

package runcmd

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"

	"github.com/informerscope/informerscope/internal/cli"
)

var forwarded = []os.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGUSR1, syscall.SIGUSR2}

// start starts cmd so that it gets each signal once: controllers exit at once on a second one.
// Sending a signal fails only if the command has exited.
func start(cmd *exec.Cmd) (forward func(os.Signal), release func(), err error) {
	if _, ok := cli.Terminal(cmd.Stdin); ok {
		return func(s os.Signal) {
			if s != syscall.SIGINT && s != syscall.SIGQUIT { // the terminal sends these to the whole group
				_ = cmd.Process.Signal(s)
			}
		}, func() {}, cmd.Start()
	}
	// make and go run do not pass signals on, so the command gets a process group.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	// SIGKILL cannot be forwarded. The group's leader kills the group if this process dies without
	// sending it a line. It prints a line once it ignores the other signals.
	guard := exec.Command("/bin/sh", "-c", "trap '' INT TERM HUP QUIT USR1 USR2; echo; read line || kill -s KILL -- -$$")
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	in, inErr := guard.StdinPipe()
	out, outErr := guard.StdoutPipe()
	if err := errors.Join(inErr, outErr); err != nil {
		return nil, nil, err
	}
	if guard.Start() == nil { // an image may have no shell
		_, _ = out.Read(make([]byte, 1))
		cmd.SysProcAttr.Pgid = guard.Process.Pid
	}
	release = func() {
		fmt.Fprintln(in)
		_ = guard.Wait()
	}
	if err := cmd.Start(); err != nil {
		release()
		return nil, nil, err
	}
	group := cmp.Or(cmd.SysProcAttr.Pgid, cmd.Process.Pid)
	return func(s os.Signal) { _ = syscall.Kill(-group, s.(syscall.Signal)) }, release, nil
}

// become replaces this process with cmd.
func become(cmd *exec.Cmd) error { return syscall.Exec(cmd.Path, cmd.Args, cmd.Environ()) }

func linkExecutable(target, name string) error { return os.Symlink(target, name) }
