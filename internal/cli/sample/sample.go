// Package sample gives the commands the recordings that come with the web app. They are part of every binary,
// whether or not the web app has been built.
package sample

import (
	"bytes"
	"io"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/ui/link"
)

// Open returns the built-in recording with a name, such as "sample". The user's own file or folder with that
// name takes precedence.
func Open(name string) (recording io.Reader, ok bool) {
	file := link.Shipped(name)
	if _, err := os.Lstat(name); err == nil || file == "" {
		return nil, false
	}
	data, err := fs.ReadFile(Web, file)
	return bytes.NewReader(data), err == nil
}

// Is reports whether an argument names a built-in recording.
func Is(name string) bool {
	_, ok := Open(name)
	return ok
}

// AsStdin makes a built-in recording the standard input of cmd and returns "-". It returns any other name unchanged.
func AsStdin(cmd *cobra.Command, name string) string {
	recording, ok := Open(name)
	if !ok {
		return name
	}
	cmd.SetIn(recording)
	return "-"
}
