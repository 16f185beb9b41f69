// Package fullcommand has the error for work that the npm package leaves to the full command.
package fullcommand

import "github.com/informerscope/informerscope/internal/cli"

// Needed returns the usage error for a command, a flag or a kind of output.
func Needed(what string) error {
	return cli.Usagef("%s needs the full informerscope command, which is built with Go: the npm package only renders and checks posts and scenarios", what)
}
