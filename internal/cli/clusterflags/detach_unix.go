//go:build unix

package clusterflags

import (
	"os"

	"golang.org/x/sys/unix"
)

// detachTerminal gives up the controlling terminal, so that no child process can prompt through /dev/tty.
func detachTerminal() {
	if session, err := unix.Getsid(0); err != nil || session == os.Getpid() { // a session leader would hang up its session
		return
	}
	tty, err := os.Open("/dev/tty")
	if err != nil {
		return // there is none
	}
	defer tty.Close()
	_ = unix.IoctlSetInt(int(tty.Fd()), unix.TIOCNOTTY, 0) // the time limit still applies
}
