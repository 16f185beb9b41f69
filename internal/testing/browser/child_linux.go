//go:build browser

package browser

import (
	"os/exec"
	"syscall"
)

// endWithTests makes the kernel kill cmd if the test binary crashes.
func endWithTests(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
