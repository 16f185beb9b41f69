//go:build !unix

package launch

import "os/exec"

func detach(*exec.Cmd) {} // rundll32 ends at once, and the browser is not its child
