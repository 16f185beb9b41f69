package report

import (
	"encoding/json"
	"io"
)

// Command returns an informerscope command line that is safe to paste into a POSIX shell.
func Command(args ...string) string { return command(args...) }

// WriteJSON prints indented JSON that cannot control a terminal.
func WriteJSON(w io.Writer, value any) error {
	data, err := json.MarshalIndent(value, "", "  ")
	if err == nil {
		_, err = w.Write(append(escapeInvisible(data), '\n'))
	}
	return err
}
