//go:build browser && !linux

package browser

import "os/exec"

// endWithTests does nothing on this system, so only a test's cleanup stops the command.
func endWithTests(*exec.Cmd) {}
