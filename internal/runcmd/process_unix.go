//go:build unix

package runcmd

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"

	"github.com/informerscope/informerscope/server/cli"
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
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	group := cmd.Process.Pid
	return func(s os.Signal) { _ = syscall.Kill(-group, s.(syscall.Signal)) }, killWithParent(group), nil
}

// killWithParent kills a process group if this process dies before it calls release, since SIGKILL
// cannot be forwarded. Without a shell it does nothing.
func killWithParent(group int) (release func()) {
	guard := exec.Command("/bin/sh", "-c", fmt.Sprintf("read line || kill -s KILL -- -%d", group))
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	pipe, err := guard.StdinPipe()
	if err != nil || guard.Start() != nil {
		return func() {}
	}
	return func() {
		fmt.Fprintln(pipe)
		_ = guard.Wait()
	}
}

// become replaces this process with cmd.
func become(cmd *exec.Cmd) error { return syscall.Exec(cmd.Path, cmd.Args, cmd.Environ()) }

func linkExecutable(target, name string) error { return os.Symlink(target, name) }
