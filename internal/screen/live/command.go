package live

import (
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/text"
)

// commandSpan returns a command as a code span, with the flags that make it use the served cluster. It returns "" if
// the command is empty or cannot be shown as it must be typed. Without its flags, it could reach another cluster.
func (l *Live) commandSpan(command string) string {
	if command == "" || l.env.IsTerse() {
		return ""
	}
	for _, flag := range l.Info.Flags {
		command += " " + evidence.Quote(flag)
	}
	span := "`" + command + "`"
	if strings.Contains(command, "`") || text.Visible(command) != command || text.Plain(span) != command {
		return ""
	}
	return span
}
