package evidence

import (
	"regexp"
	"strings"
)

var shellWord = regexp.MustCompile(`^[\w./:@+-]+$`)

// Quote makes arg one word of a POSIX shell.
func Quote(arg string) string {
	if shellWord.MatchString(arg) {
		return arg
	}
	return "'" + strings.NewReplacer("'", `'\''`, "##", "#''#").Replace(arg) + "'" // see LogLine
}

// Command returns an informerscope command line that is safe to paste into a POSIX shell.
func Command(args ...string) string {
	line := "informerscope"
	for _, arg := range args {
		line += " " + Quote(arg)
	}
	return line
}
