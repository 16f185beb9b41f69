package launch

import (
	"io"
	"os"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
)

// AddFlag adds --open to cmd.
func AddFlag(cmd *cobra.Command) {
	cmd.Flags().Bool("open", false, "open the web app in a browser (default: true in a desktop terminal, false over SSH)")
}

// CheckFlag returns a usage error if --open asks for a page that is not served.
func CheckFlag(cmd *cobra.Command, serves bool) error {
	if open, _ := cmd.Flags().GetBool("open"); open && !serves {
		return cli.Usagef("--open and --serve=false cannot be used together: remove one of them")
	}
	return nil
}

// Wanted reports whether to start a browser. Without --open, that depends on whether out is a terminal on a desktop.
func Wanted(cmd *cobra.Command, out io.Writer) bool {
	if open, _ := cmd.Flags().GetBool("open"); cmd.Flags().Changed("open") {
		return open
	}
	_, isTerminal := cli.Terminal(out)
	return isTerminal && OnDesktop(runtime.GOOS, os.Getenv)
}
