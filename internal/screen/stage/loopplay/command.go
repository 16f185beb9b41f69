package loopplay

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

// Respell rewrites the kind in a command if it is spelled as kubectl allows: pod, pods or pod/web-1.
func Respell(program *script.Program, command string) string {
	words := strings.Fields(command)
	if len(words) == 0 {
		return command
	}
	at, takesKind := map[string]int{"kubectl": 2, "forbid": 2, "permit": 2, "lag": 1}[words[0]]
	if !takesKind || at >= len(words) {
		return command
	}
	kind, name, _ := strings.Cut(words[at], "/")
	for _, k := range program.Kinds {
		if program.Kind(kind) == nil && (strings.EqualFold(kind, k.Name) || strings.EqualFold(kind, k.Name+"s")) {
			kind = k.Name
		}
	}
	words[at] = strings.TrimSpace(kind + " " + name)
	return strings.Join(words, " ")
}

// IsCommand reports whether a line starts like a command of the control loop.
func IsCommand(line string) bool {
	word, _, _ := strings.Cut(line, " ")
	return slices.Contains(engine.Verbs, word) || strings.HasPrefix(word, "+") || strings.HasSuffix(line, " step")
}
