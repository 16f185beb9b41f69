package main

import (
	"io"
	"strings"
	"syscall"
)

// errorWriter words the system's errors as Go does elsewhere. Its WebAssembly port starts them with a capital.
type errorWriter struct {
	out       io.Writer
	lowerCase *strings.Replacer
}

func newErrorWriter(out io.Writer) errorWriter {
	var pairs []string
	for code := syscall.EPERM; code <= syscall.EDQUOT; code++ {
		message := code.Error()
		pairs = append(pairs, ": "+message, ": "+strings.ToLower(message[:1])+message[1:])
	}
	return errorWriter{out, strings.NewReplacer(pairs...)}
}

func (w errorWriter) Write(line []byte) (int, error) {
	return io.WriteString(w.out, w.lowerCase.Replace(string(line)))
}
