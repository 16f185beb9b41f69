//go:build unix

package launch

import (
	"os/exec"
	"syscall"
)

// detach keeps Ctrl+C in the terminal from reaching the browser.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }
