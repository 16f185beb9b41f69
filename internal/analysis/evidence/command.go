package evidence

import (
	"regexp"
	"strings"
)

var shellWord = regexp.MustCompile(`^[\w./:@+-]+$`)

// Command returns an informerscope command line that is safe to paste into a POSIX shell.
func Command(args ...string) string {
	line := "informerscope"
	for _, arg := range args {
		if !shellWord.MatchString(arg) {
			arg = "'" + strings.NewReplacer("'", `'\''`, "##", "#''#").Replace(arg) + "'" // see LogLine
		}
		line += " " + arg
	}
	return line
}
